// Journeys on a phone screen: a zone's history and settings, the audit log, and the set-up of backups.

import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { test } from "node:test";
import { covers } from "../../main/resources/page/zone-selection.js";
import {
  api,
  browser,
  click,
  confirm,
  confirmAccess,
  dns,
  look,
  NODE,
  page,
  saved,
  see,
  showTab,
  type,
  visit,
  ZONE,
} from "./harness.js";

const { BACKUP_KEY, CLUSTER_KEY } = process.env;
const section = (name) => page.getByRole("region", { name });
const auditedSettings = async (origin) =>
  (await api("GET", `audit?limit=50&origin=${origin}`)).entries.flatMap(({ settings }) => settings.slice(0, 1));

test("a selection covers the zones below it, but neither private zones nor other views", () => {
  assert.ok(covers({ zones: ["org."] }, { origin: "a.org." }));
  assert.ok(covers({ zones: ["..lab"] }, { origin: "a.org..lab" }));
  assert.ok(covers({ zones: [], exception: true }, { origin: "a.org.", private: true }));
  assert.ok(!covers({ zones: ["a.org."] }, { origin: "aa.org." }));
  assert.ok(!covers({ zones: ["org."] }, { origin: "a.org.", private: true }));
  assert.ok(!covers({ zones: [] }, { origin: "a.org..lab" }));
});

test("the history counts only authored RRsets, and never covers Commit", async () => {
  await page.setViewportSize({ width: 375, height: 760 });
  await api("POST", "zones", { name: "daily.example.", kind: "Native", zone: ZONE, dnssec: true });
  const operations = [..."abcdefghi"].map((owner) => ({ add: { owner, type: "A", records: ["192.0.2.1"] } }));
  await api("POST", "changesets", { zones: [{ origin: "daily.example.", operations: { operations } }] });
  await visit("zone?name=daily.example");
  await click(/^Delete old A /);
  await showTab("History");
  await see(/^9 RRsets changed/);
  await page.getByRole("button", { name: /^Commit/ }).waitFor();
  const isOnTop = await page.locator(".draft").evaluate((bar) => {
    const { x, y, width, height } = bar.getBoundingClientRect();
    scrollBy(0, document.querySelector(".history tbody tr").getBoundingClientRect().y - y - height / 2 + 5);
    return bar.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
  assert.ok(isOnTop);
  assert.ok((await page.locator(".draft").boundingBox()).height < 150, "the bar leaves room on a phone");
  await click("Commit");
  await see("Live on all nodes");
});

test("a zone becomes private, gets a query grant after a confirmation, and becomes public", async () => {
  await showTab("Settings");
  await click("Make private");
  await see("automatic PTR records in public reverse zones");
  await confirm("Make private");
  await saved();
  await assert.rejects(dns.resolve4("www.daily.example"));
  await click("Allow queries");
  await type("Source networks", "0.0.0.0/0");
  await confirm("Continue");
  await see("Clients in 0.0.0.0/0 will be able to query daily.example.");
  await page.keyboard.press("Escape");
  await page.locator("form.pending").waitFor({ state: "detached" });
  await type("Source networks", "127.0.0.0/8");
  await confirmAccess();
  await saved();
  await see("127.0.0.0/8", section("Query grants"));
  assert.equal(await page.getByText("0.0.0.0/0").count(), 0);
  await click("Make public");
  await confirm("Make public");
  await saved();
  await see("Everyone can query this zone");
  await showTab("History");
  await see("Changed without a new serial", page.locator(".history tr", { hasText: "made public" }));
  await showTab("Settings");
});

test("updates are allowed for one name", async () => {
  await api("PUT", "keys/daily", {});
  await click("Allow updates");
  await page.getByLabel("TSIG key").selectOption("daily");
  await type("Only these names", "_acme-challenge.www");
  await type("Only these record types", "txt");
  await confirmAccess();
  await saved();
  await see("TXT records of _acme-challenge.www.daily.example", section("Dynamic updates"));

  await look("zone-settings");
});

test("a secondary server gets a transfer grant, and is removed with its last zone", async (t) => {
  const server = createSocket("udp4").bind(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const address = `127.0.0.1:${server.address().port}`;
  await api("PUT", `secondaries/${address}`, { zones: ["2.0.192.in-addr.arpa."] });
  await click("Add server");
  await type("IP address", address);
  await confirmAccess();
  await saved();
  await section("Zone transfers").getByRole("button", { name: "Revoke" }).click();
  await confirm("Revoke");
  await see("No grant allows transfers");
  for (const zone of ["daily.example", "2.0.192.in-addr.arpa"]) {
    await visit(`zone?name=${zone}&tab=settings`);
    await page.getByRole("heading", { name: zone }).waitFor();
    await click(`Remove ${address}`);
    await confirm("Remove");
    await page.locator("dialog").first().waitFor({ state: "detached" });
    await see("None.", section("Secondary servers"));
  }
});

test("a ZSK rollover publishes a new key", async () => {
  await api("PUT", "signing-policies/split", { policy: { two_keys: true } });
  await api("POST", "zones/2.0.192.in-addr.arpa./signing", { policy: "split" });
  await visit("zone?name=2.0.192.in-addr.arpa.&tab=dnssec");
  await click("Roll over keys");
  await confirm("Start rollover");
  await saved();
  await section("Keys").locator("tbody tr").nth(2).waitFor();
  await click("Roll over keys");
  await confirm("Start rollover");
  await see("No rollover was started");
  await confirm("Cancel");
});

test("a reverse zone follows a forward zone, and the audit log lists the change", async () => {
  await showTab("Settings");
  await click("Choose zones");
  await type("Forward zones", "daily.example");
  await confirm("Save");
  await confirm("Confirm");
  await saved();
  await see("PTR records follow the addresses in daily.example");
  await click("Audit log");
  await see("2.0.192.in-addr.arpa automatic PTR records configured");
  const own = await auditedSettings("2.0.192.in-addr.arpa.");
  assert.ok(own.some((text) => text.includes("127.0.0.1:")));
  for (const text of own) await see(text);
  const inherited = (await auditedSettings("sub.daily.example.")).filter((text) => !own.includes(text));
  assert.ok(inherited.length > 0);
  for (const text of inherited) assert.equal(await page.getByText(text, { exact: true }).count(), 0);
  await look("audit");
  await type(/^Zone$/, "sub.daily.example");
  await click("Filter");
  for (const text of inherited) await see(text);
  await type("Author", "nobody");
  await click("Filter");
  await see("No matching entries");
});

test("a reader sees the settings, but no button that changes them", async () => {
  const { secret } = await api("POST", "api-keys", { name: "reader", level: "READER" });
  const reader = await browser.newPage();
  await reader.addInitScript((key) => sessionStorage.setItem("swarmdns-session", key), secret);
  await reader.goto(`${NODE}/#/zone?name=daily.example&tab=settings`);
  await see("127.0.0.0/8", reader);
  const buttons = reader.locator(".story button:enabled");
  assert.deepEqual(await buttons.allTextContents(), ["Audit log"]);
  await reader.close();
  await api("DELETE", "zones/daily.example.");
});

test("backups are set up with a key that may manage the cluster, and a private key is never sent", async () => {
  await visit("backups");
  await click("Set up backups");
  await type(/^Name/, "alice");
  await type("API key that may manage the cluster", CLUSTER_KEY);
  await page.getByLabel("Public key file").setInputFiles(`${BACKUP_KEY}.key`);
  await confirm("Continue");
  await see("nothing was sent");

  await page.getByLabel("Public key file").setInputFiles(`${BACKUP_KEY}.pub`);
  await confirmAccess();
  await saved();
  await see("alice", section("Recipients"));
  await page.setViewportSize({ width: 1280, height: 1040 });
});
