// Journeys in the other views: search, backups, keys, signing in, and the cluster.

import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { test } from "node:test";
import {
  api,
  browser,
  click,
  confirm,
  confirmAccess,
  context,
  faults,
  LINK,
  look,
  NODE,
  page,
  provider,
  saved,
  see,
  type,
  visit,
} from "./harness.js";

test("an address is found on a phone screen in dark mode", async () => {
  await page.setViewportSize({ width: 375, height: 760 });
  await page.keyboard.type("/192.0.2.25");
  await page.getByRole("link", { name: "mail.example.org" }).click();
  await see("History");
  await page.emulateMedia({ colorScheme: "dark" });
  await look("phone");
  await visit("zone?name=example.org");
  assert.ok(
    (await page.locator(".records tbody tr").first().boundingBox()).y < 380,
    "the records start in the upper half",
  );
  await click("More");
  await page.getByRole("button", { name: "Export" }).waitFor();
  await click("Menu");
  await page.getByRole("link", { name: "Audit" }).click();
  await page.getByRole("heading", { name: "Audit log" }).waitFor();
  await page.getByRole("navigation").waitFor({ state: "hidden" });
  for (const [place, text] of [
    ["overview", "restorable since"],
    ["zone?name=example.org", "blog"],
    ["zones", "customer-0.test"],
    ["swarm", "Routes"],
    ["keys", "API keys"],
    ["zone?name=example.org&tab=settings", "Privacy"],
    ["views", "10.0.0.0/8"],
    ["audit", "API key setup"],
    ["backups", "Latest backups"],
  ]) {
    await visit(place);
    await see(text);
    if ((await page.evaluate(() => document.documentElement.scrollWidth)) > 375)
      faults.push(`${place} scrolls horizontally`);
  }
  await page.setViewportSize({ width: 1280, height: 1040 });
});

test("a failing vault is repaired, a backup is created, a grant is added, and an API key is created and revoked", async () => {
  const vault = page.locator("tr", { hasText: "Accepts no backups" });
  await vault.waitFor();
  await look("backups-failing");
  await mkdir(await vault.locator("td").first().textContent());
  await vault.waitFor({ state: "detached", timeout: 60_000 });
  await click("Back up now");
  await see("The last full backup was made just now");
  await visit("keys");
  await click("New grant");
  await type("Source networks", "192.0.2.0/24");
  await confirmAccess();
  await saved();
  await click("New API key");
  await type(/^Name/, "lego");
  await page.getByLabel("Purpose").selectOption("acme");
  await type("Zones or names", "*.example.org");
  await confirm("Create");
  const headers = { "X-API-Key": await page.locator("dialog code").textContent() };
  await confirm("Close");
  await see("TXT records of _acme-challenge.example.org");
  await look("keys");
  assert.equal((await fetch(`${NODE}/api`, { headers })).status, 200);
  await click("Revoke lego");
  await confirm("Revoke");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.equal((await fetch(`${NODE}/api`, { headers })).status, 401);
});

test("an administrator's certificate is listed, and revoked with a key that may manage the cluster", async () => {
  await visit("keys");
  await click("Revoke the certificate of lee");
  await type("API key that may manage the cluster", process.env.CLUSTER_KEY);
  await confirm("Revoke");
  await page.getByRole("cell", { name: "lee", exact: true }).waitFor({ state: "detached" });
  await saved();
  assert.ok((await api("GET", "admins")).admins.every(({ name }) => name !== "lee"));
});

test("a key that may manage the cluster sees and revokes the unused join tokens", async (t) => {
  const headers = { "X-API-Key": process.env.CLUSTER_KEY };
  const body = JSON.stringify({ role: "WITNESS", node: "n9", valid_seconds: 600 });
  const created = await fetch(`${NODE}/api/v1/servers/localhost/tokens`, { method: "POST", headers, body });
  assert.equal(created.status, 201, await created.text());
  const tab = await browser.newPage();
  t.after(() => tab.close());
  await tab.addInitScript((key) => sessionStorage.setItem("swarmdns-session", key), process.env.CLUSTER_KEY);
  await tab.goto(`${NODE}/#/keys`);
  const row = tab.locator("tr", { hasText: "Joins n9 with the role witness" });
  await row.getByRole("button").click();
  await tab.getByRole("dialog").getByRole("button", { name: "Revoke" }).click();
  await row.waitFor({ state: "detached" });
});

test("the cluster view leads to the production checklist", async () => {
  await visit("swarm");
  await page.getByRole("link", { name: "Production checklist" }).click();
  await page.getByRole("heading", { name: "Root key" }).waitFor();
  await page.getByRole("listitem").filter({ hasText: "TLS certificate" }).getByText("Not applicable").waitFor();
  await look("checklist");
});

test("a page of another origin cannot use the session", async () => {
  const other = await context.newPage();
  await other.goto(provider.issuer);
  const url = `${NODE}/api/v1/servers/localhost/zones`;
  const [sent] = await Promise.all([
    other.waitForResponse(url),
    other.evaluate(
      (to) => fetch(to, { method: "POST", mode: "no-cors", credentials: "include", body: "{}" }).then(() => {}),
      url,
    ),
  ]);
  assert.equal(sent.status(), 401);
  await assert.rejects(other.evaluate((to) => fetch(to, { headers: { "X-API-Key": "any" } }), url));
  await other.setContent(`<iframe src="${NODE}"></iframe>`);
  assert.notEqual(await other.frames()[1].title(), "SwarmDNS");
  assert.deepEqual(await context.cookies(), []);
  await other.close();
});

test("OpenID Connect signs in only authorized users with a valid ID token", async () => {
  const guest = await (await browser.newContext()).newPage();
  await guest.goto(LINK);
  await see("This sign-in link was already used", guest);
  await look("sign-in", guest);
  const boss = { email: "boss@example.org", email_verified: true };
  for (const [claims, outcome] of [
    [{ ...boss, forged: true }, "Invalid signature"],
    [{ ...boss, aud: "other" }, "aud"],
    [{ ...boss, nonce: "old" }, "nonce"],
    [{ ...boss, exp: 1 }, "Expired"],
    [{ ...boss, email_verified: false }, "is listed in openid.owners"],
    [{ ...boss, email: "kim@example.org", groups: ["ops"] }, "Gossip and pheromone routing"],
  ]) {
    provider.claims = claims;
    await guest.getByRole("button", { name: "Sign in with OpenID Connect" }).click();
    await see(outcome, guest);
  }
  await guest.getByRole("link", { name: "Zones", exact: true }).click();
  await see("customer-0.test", guest);
  assert.equal(await guest.getByRole("button", { name: "New zone" }).count(), 0);
  await guest.getByRole("button", { name: "Sign out kim@example.org" }).click();
  await see("Sign in to SwarmDNS", guest);
});
