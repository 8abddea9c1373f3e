// Journeys with DNS views and private zones.

import assert from "node:assert/strict";
import { test } from "node:test";
import { api, click, commit, confirm, look, page, see, type, visit } from "./harness.js";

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
