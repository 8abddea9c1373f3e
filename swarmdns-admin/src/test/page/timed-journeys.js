// Journeys with scheduled and temporary changes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { api, click, confirm, dns, look, page, see, visit, ZONE } from "./harness.js";

const list = () => page.getByRole("region", { name: "Timed changes" });

test("a temporary deletion is listed, and can be extended or reverted at once", async () => {
  await api("POST", "zones", { name: "timed.example.", kind: "Native", zone: `${ZONE}\nvpn 3600 A 192.0.2.7\n` });
  await visit("zone?name=timed.example");
  await click(/^Delete vpn A /);
  await click("Schedule");
  await page.getByLabel("Revert after").fill("10m");
  await page.getByRole("button", { name: "Preview" }).click();
  await see("the change is reverted, unless it is confirmed");
  await confirm("Commit");
  await see("temporary by", list());
  await assert.rejects(dns.resolve4("vpn.timed.example"));
  await click(/^Extend change /);
  await page.getByLabel("Extend by").fill("3d");
  await confirm("Extend");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  const [{ timetable }] = (await api("GET", "zones/timed.example./timed-changes")).changes;
  assert.ok(Number(timetable.at(-1).time_millis) > Date.now() + 3 * 86_400_000);
  await click(/^Cancel change /);
  await see("192.0.2.7", page.getByRole("dialog"));
  await confirm("Revert now");
  await list().waitFor({ state: "detached" });
  assert.deepEqual(await dns.resolve4("vpn.timed.example"), ["192.0.2.7"]);
});

test("a scheduled change shows its timetable, and marks its records", async () => {
  await click(/^Delete vpn A /);
  await click("Schedule");
  await page.getByLabel("Switch at").fill("2020-06-01T22:00");
  await page.getByLabel("Lower the TTL to").fill("1m");
  await page.getByRole("button", { name: "Preview" }).click();
  await see("is in the past", page.getByRole("dialog"));
  await page.getByLabel("Switch at").fill(`${new Date().getFullYear() + 1}-06-01T22:00`);
  await look("timed-form");
  await page.getByRole("button", { name: "Preview" }).click();
  await see("the TTL is lowered to 60 s");
  await look("timed-preview");
  await confirm("Commit");
  await see(/^Scheduled for \d/);
  await see(/ for \d.*, \d\d:\d\d: /, list());
  await see("scheduled: change", page.locator(".records"));
  await look("timed-list");
  assert.deepEqual(await dns.resolve4("vpn.timed.example"), ["192.0.2.7"]);
  await click(/^Cancel change /);
  await confirm("Drop the change");
  await list().waitFor({ state: "detached" });
});
