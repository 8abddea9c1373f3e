// Journeys with DNS views and private zones.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  api,
  click,
  commit,
  confirm,
  confirmAccess,
  look,
  page,
  replace,
  saved,
  see,
  showTab,
  type,
  visit,
} from "./harness.js";

test("a private zone in a view is created, edited and found through the list of views", async () => {
  await api("PUT", "networks/10.0.0.0/8", { view: "office" });
  await visit("zones");
  await click("New zone");
  await type(/^Name$/, "Corp.example..office");
  await type("Name servers", "ns1.example.net");
  await page.getByLabel("Answer queries from").selectOption("true");
  await confirm("Create");
  await page.getByRole("heading", { name: "corp.example view office private" }).waitFor();

  await click("Add record");
  await type("Name (@ for the zone itself)", "wiki");
  await type("IPv4 address", "10.0.0.80");
  await commit();
  await page.getByRole("cell", { name: "wiki", exact: true }).waitFor();
  const { rrsets } = await api("GET", "zones/corp.example..office?rrset_type=A");
  assert.deepEqual(
    rrsets.map(({ name }) => name),
    ["wiki.corp.example."],
  );
  await look("zone-in-view");

  await visit("views");
  await see("10.0.0.0/8");
  await look("views");
  await page.getByRole("link", { name: "1 zone" }).click();
  await see("Zones in view office");
  await page.getByRole("link", { name: "corp.example view office private" }).click();
  await see("10.0.0.80");
  await api("DELETE", "zones/corp.example..office");
  await visit("zones");
});

test("a view is created with a warning, reordered, given an overlay and deleted", async () => {
  await visit("views");
  await click("New view");
  await type(/^Name$/, "lab");
  await type("Clients", "not");
  await confirm("Continue");
  await see('Cannot read "not"');
  await type("Clients", "not 10.1.2.0/24\n10.1.0.0/16");
  await confirmAccess();
  await see("Saved with warnings");
  await saved();
  await click("Edit lab");
  await page.getByLabel("Position").selectOption("Before office");
  await confirmAccess();
  await saved();
  await see("10.1.0.0/16, except 10.1.2.0/24", page.locator("tbody tr").first());

  await click("Add zone to lab");
  await confirm("Next");
  await type("Base zone", "shop.example");
  await confirm("Create");
  await page.getByRole("heading", { name: "shop.example view lab overlay" }).waitFor();
  await showTab("DNSSEC");
  await see("An overlay uses the keys of its base zone.");
  await showTab("Records");

  await replace("shop.example", "till.shop.example.", "A", "192.0.2.7");
  await replace("shop.example", "till.shop.example.", "AAAA", "2001:db8::7");
  await replace("shop.example..lab", "till.shop.example.", "A", "10.1.0.7");
  await click(/^Delete till AAAA/);
  await commit();
  const tags = page.locator(".records .tag.tilde");
  assert.deepEqual(await tags.allTextContents(), ["override", "hidden in this view"]);
  assert.equal((await api("GET", "zones/shop.example..lab/records?owner=till")).rrsets.length, 1);
  await look("overlay");
  for (const [name, inherited] of Object.entries({ A: "192.0.2.7", AAAA: "2001:db8::7" })) {
    await click(`Reset till ${name}`);
    await see(inherited, page.getByRole("dialog"));
    await confirm("Reset");
    await saved();
    await see(inherited, page.locator(".records"));
  }
  assert.equal(await tags.count(), 0);

  await api("DELETE", "zones/shop.example..lab");
  await visit("views");
  await click("Delete lab");
  await confirm("Delete view");
  await saved();
  assert.deepEqual(await page.locator("tbody .name").allTextContents(), ["office", "Default view"]);
  await visit("zones");
});
