// Journeys with the change guards and the zone check.

import assert from "node:assert/strict";
import { test } from "node:test";
import { api, click, confirm, dns, look, page, see, showTab, visit, ZONE } from "./harness.js";

test("the deletion of a busy name in a protected zone needs an override", async () => {
  await api("POST", "zones", { name: "safe.example.", kind: "Native", zone: ZONE });
  await dns.resolve4("blog.safe.example");
  await visit("zone?name=safe.example");
  await showTab("Protection");
  await page.getByRole("switch", { name: "Protect this zone" }).click();
  await see("queries have been observed only since");
  await confirm("Close");
  await click("Lock records");
  await page.getByRole("dialog").getByLabel("Name").fill("mail");
  await confirm("Lock");
  await see("is locked");
  await showTab("Records");
  await click(/^Delete www A /);
  await see("blog.safe.example. CNAME points to it");
  await look("guard-preview");
  await click("Commit");
  await page.getByLabel("Override in-use").check();
  await look("guard-override");
  await confirm("Commit anyway");
  await showTab("History");
  await see("[overrides in-use]");
  await showTab("Records");
  await assert.rejects(dns.resolve4("www.safe.example"));
});

test("a dangling record is shown in its row and in the zone list", async () => {
  await click(/^Delete www AAAA /);
  await click("Commit");
  await see("needed by blog.safe.example. CNAME", page.getByRole("dialog"));
  await page.getByLabel("Override in-use").check();
  await confirm("Commit anyway");
  await see("does not exist", page.locator(".records"));
  await look("findings");
  await visit("zones?only=troubled");
  await see("blog.safe.example.: the target");
  await visit("zone?name=safe.example");
  await showTab("More");
  await click("Delete zone");
  await page.getByLabel("Override in-use").check();
  await page.getByLabel("Override locked").check();
  await confirm("Delete zone");
  await page.waitForURL(/#\/zones$/);
});

test("a finding stands beside its own record, and marks the zone in the list", async () => {
  const zone = `${ZONE}\nlists 60 MX 10 www\nlists 60 MX 20 gone\n`;
  await api("POST", "zones", { name: "marked.example.", kind: "Native", zone });
  await visit("zones?q=marked");
  await see("with problems", page.locator("tr", { hasText: "marked.example" }).first());
  await visit("zone?name=marked.example");
  await see("does not exist", page.locator(".records tr", { hasText: "20 gone" }));
  await visit("zones");
  await api("DELETE", "zones/marked.example.");
});
