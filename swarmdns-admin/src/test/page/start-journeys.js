// The first journeys: signing in, and creating the zones that the later journeys use.

import assert from "node:assert/strict";
import { test } from "node:test";
import { api, browser, click, dns, faults, KEY, LINK, look, NODE, page, see, visit, ZONE } from "./harness.js";

/** Opens a tab in a browser profile that does not share the session of the main page. */
async function openTab(profile, url) {
  const tab = await profile.newPage();
  tab.on("pageerror", (error) => faults.push(error.stack));
  await tab.goto(url);
  return tab;
}

const press = (tab, name) => tab.getByRole("button", { name }).last().click();
const firstZone = (name) => page.locator("tbody tr:first-child").getByText(name).waitFor();

test("the first zone is created in the browser, and all tabs sign in and out together", async () => {
  const profile = await browser.newContext();
  const first = await openTab(profile, NODE);
  await first.getByLabel("API key").fill(KEY);
  await press(first, "Sign in");
  await see("nothing can be restored", first);
  const second = await openTab(profile, `${NODE}/#/zones`);
  await see("There are no zones yet", second);
  await press(second, "New zone");
  // The conversion of the name is delayed until the reply for the name servers has arrived.
  const isNameOnly = (request) => request.postData()?.includes('"name_servers":[]');
  const delayed = [];
  await second.route("**/*", (route) => (isNameOnly(route.request()) ? delayed.push(route) : route.continue()));
  const requested = second.waitForRequest(isNameOnly);
  await second.getByLabel("Name", { exact: true }).fill("münchen.example");
  await requested;
  await second.getByLabel("Name servers").fill("ns1.münchen.example, ns2.example.net");
  await second.getByLabel("IP addresses of ns1.xn--mnchen-3ya.example").fill("192.0.2.53 2001:db8::53");
  await delayed[0].continue();
  await (await requested).response();
  await look("new-zone", second);
  await press(second, "Create");
  await second.getByRole("heading", { name: "münchen.example" }).waitFor();
  assert.deepEqual(await dns.resolve6("ns1.xn--mnchen-3ya.example"), ["2001:db8::53"]);
  assert.equal(await second.evaluate("localStorage.length"), 0, "an API key is not stored permanently");
  await press(second, "Sign out");
  await see("Sign in to SwarmDNS", first);
  await profile.close();
});

test("a link signs the user in, and the first view loads less than 130 kB besides the fonts", async (t) => {
  const names = [
    "shop.example",
    "example.com",
    "2.0.192.in-addr.arpa",
    ...Array.from({ length: 120 }, (_, i) => `customer-${i}.test`),
  ];
  await api("POST", "changesets", {
    zones: names.map((origin) => ({ origin, create: { text: ZONE.replaceAll("192.0.2", "198.51.100") } })),
  });
  await api("POST", "zones", { name: "branch.example.", kind: "Slave", masters: ["127.0.0.1:1"] });
  await page.goto(LINK);
  for (const text of ["more created", / since \d\d:\d\d$/, "nothing can be restored"]) await see(text);
  const [millis, bytes] = await page.evaluate(() => [
    performance.now(),
    performance
      .getEntries()
      .filter(({ name }) => !name.endsWith(".woff2"))
      .reduce((sum, each) => sum + (each.transferSize ?? 0), 0),
  ]);
  t.diagnostic(`first view, without the fonts: ${bytes} bytes, ${Math.round(millis)} ms`);
  assert.ok(bytes < 130_000);
  const fonts = await page.evaluate(async () =>
    [...(await document.fonts.ready)].filter(({ status }) => status === "loaded").map(({ family }) => family),
  );
  assert.ok(fonts.includes("Inter"), `${fonts}`);
  assert.ok(!page.url().includes("swk"));
  await visit("zones");
  await see("branch.example");
  await look("zones");
  await click("Next 100");
  await see("customer-99.test");
  await see("shop.example");
  await api("DELETE", "zones/branch.example.");
});

test("all zones are sorted and searched, and DNSSEC records are not counted", { timeout: 120_000 }, async () => {
  await api("PUT", "zones/xn--mnchen-3ya.example.", { dnssec: true });
  await click("Records");
  await page.locator("[aria-sort=descending]").waitFor();
  await click("Records");
  await firstZone("münchen.example");
  await page.getByRole("searchbox").fill("ünch");
  await page.getByRole("link", { name: "customer-0.test" }).waitFor({ state: "detached" });
  const row = page.locator("tbody tr", { hasText: "münchen.example xn--mnchen-3ya.example" }).first();
  // Signing is asynchronous, and the list does not follow changes of zones.
  while ((await row.getByText("Signed", { exact: true }).count()) === 0) {
    await page.reload();
    await row.waitFor();
  }
  assert.equal(await row.locator(".num").first().textContent(), "5");
});

test("an invited colleague sees only the chosen zones and the banner, until revoked", async () => {
  await visit("keys");
  await click("Invite a colleague");
  await page.getByLabel("Name or email address").fill("Kim");
  await page.getByLabel("Zones", { exact: true }).fill("shop.example");
  await click("Create link");
  const link = await page.locator("dialog code").textContent();
  await click("Close");
  await see("not accepted yet");

  const profile = await browser.newContext();
  const kim = await openTab(profile, link);
  await press(kim, "Accept invitation");
  await see(/quer(y|ies) since/, kim);
  await see("shop.example created", kim);
  assert.deepEqual([...new Set(await kim.locator("main a").allTextContents())], ["shop.example"]);
  assert.equal(await kim.locator(".map").count(), 0);
  await look("overview-limited", kim);
  await kim.getByRole("link", { name: "Zones" }).click();
  await see("Live", kim);
  assert.deepEqual(await kim.locator("tbody a").allTextContents(), ["shop.example"]);

  // The test cluster keeps its quorum, so a second tab receives the event of a node that has lost it.
  const tab = await openTab(profile, link);
  await press(tab, "Accept invitation");
  await see("This invitation was already used", tab);
  const data = JSON.stringify({ problem: "Zones cannot be changed", advice: "Contact an operator.", groups: [] });
  await tab.route("**/events", (route) => route.fulfill({ body: `event: obstacle\ndata: ${data}\n\n` }));
  await tab.getByRole("link", { name: "Keep the current session" }).click();
  await see("Zones cannot be changed. Contact an operator.", tab);
  await tab.getByRole("link", { name: "Zones" }).click();
  await see("Read-only", tab);
  assert.equal(await tab.locator("h1").textContent(), "Zones");
  await look("banner", tab);

  await page.reload();
  await click("Revoke the session of Kim (invited)");
  await press(page, /^Revoke$/);
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await kim.reload();
  await see("Your session has ended", kim);
  await profile.close();
  await visit("zones");
});
