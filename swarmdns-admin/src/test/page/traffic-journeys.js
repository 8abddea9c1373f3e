// Journeys with the query statistics.

import assert from "node:assert/strict";
import { test } from "node:test";
import { api, click, confirm, dns, look, page, see, showTab, visit, ZONE } from "./harness.js";

test("the traffic of a zone leads to the deletion of a name that is still queried", async () => {
  await api("POST", "zones", { name: "busy.example.", kind: "Native", zone: ZONE });
  await api("PATCH", "zones/busy.example", {
    rrsets: [{ name: "old.busy.example.", type: "A", changetype: "DELETE" }],
  });
  await dns.resolve4("blog.busy.example");
  await assert.rejects(dns.resolve4("old.busy.example"));

  await visit("traffic");
  await see("Busiest zones");
  await page.getByRole("link", { name: "busy.example" }).click();
  await page.getByRole("tab", { name: "Traffic", selected: true }).waitFor();
  await click("Show the change");
  await see("192.0.2.8");
  await confirm("Close");
  const chart = page.getByRole("img", { name: "Queries over time" });
  // The zone is new, so the chart has only a few intervals, and one of them has its changes.
  const mark = page.getByRole("status").getByText("● Serial");
  for (let i = 0; i < 10 && (await mark.count()) === 0; i++) await chart.press("ArrowLeft");
  await mark.first().waitFor();
  await page.getByText("Show as a table").click();
  await page.getByRole("columnheader", { name: "NXDOMAIN" }).waitFor();
  await look("traffic");
});

test("a long period is fitted to the minutes that have data", async () => {
  const refined = page.waitForResponse(/stats\?since=\d+m$/);
  await click("Month");
  assert.equal((await (await refined).json()).step_seconds, 60);
  await page.getByRole("button", { name: "Month", pressed: true }).waitFor();
  await page.getByText("Show as a table").click();
  assert.ok((await page.locator(".chart tbody tr").count()) < 10);
});

test("the record table is sorted and filtered by usage", async () => {
  await showTab("Records");
  await page.getByLabel("Filter by usage").selectOption("90d");
  await see("The observation is shorter than the period");
  // The queried alias blog needs both addresses of www.
  assert.deepEqual(await page.locator(".records td.name").allTextContents(), ["@", "*.dev", "mail"]);
  await page.getByLabel("Filter by usage").selectOption("");
  await click("Queries");
  await page.locator(".records tbody tr:last-child", { hasText: "192.0.2.80" }).waitFor();
  await api("DELETE", "zones/busy.example");
  await visit("zones");
});
