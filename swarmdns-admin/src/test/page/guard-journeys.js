// Journeys with the change guards and the zone check.

import assert from "node:assert/strict";
import { test } from "node:test";
import { api, click, confirm, dns, look, page, replace, see, showTab, type, visit, ZONE } from "./harness.js";

test("the deletion of a busy name in a protected zone needs an override", async () => {
  await api("POST", "zones", { name: "safe.example.", kind: "Native", zone: ZONE });
  await dns.resolve4("blog.safe.example");
  await visit("zone?name=safe.example");
  await showTab("Settings");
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
  await see("The guard in-use refuses this change.");
  await click("Commit");
  await see("needed by blog.safe.example. CNAME", page.getByRole("dialog"));
  await page.getByLabel("Override in-use").check();
  await confirm("Commit anyway");
  await see("does not exist", page.locator(".records"));
  await look("findings");
  await visit("zones?only=troubled");
  await see("blog.safe.example.: the target");
  await visit("zone?name=safe.example");
  await showTab("Settings");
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
  await see("Has problems", page.locator("tr", { hasText: "marked.example" }).first());
  await visit("zone?name=marked.example");
  await see("does not exist", page.locator(".records tr", { hasText: "20 gone" }));
});

test("the draft and the previews show the findings that a change would add, in any zone", async () => {
  const dialog = page.getByRole("dialog");
  const inShop = "shop.client.example.: the target mail.marked.example. does not exist";
  await api("POST", "zones", {
    name: "client.example.",
    kind: "Native",
    zone: `${ZONE}shop CNAME mail.marked.example.\n`,
  });
  await click(/^Delete mail A /);
  await see(inShop, page.locator(".draft"));
  await click(/^Delete www A /);
  await click(/^Delete www AAAA /);
  await see("3 warnings", page.locator(".draft"));
  await see("After the commit: MX target www", page.locator(".records tr", { hasText: "10 www" }));
  const old = page.locator(".records tr", { hasText: "20 gone" });
  assert.equal(await old.getByText("After the commit").count(), 0);
  await look("draft-findings");
  await click("Discard");
  await page.getByText("After the commit").first().waitFor({ state: "detached" });

  await replace("marked.example.", "gone.marked.example.", "A", "192.0.2.9");
  await showTab("History");
  await see("gone A");
  await click(/^Undo serial/);
  await see("lists.marked.example.: MX target gone.marked.example.", dialog);
  await page.keyboard.press("Escape");

  await showTab("Records");
  await click("Import");
  await dialog.getByLabel("Or paste its contents").fill(ZONE.replace(/^mail .*\n/m, ""));
  await dialog.getByLabel(/^Replace/).check();
  await dialog.locator("button.main").click();
  await see(inShop, dialog);
  await page.keyboard.press("Escape");

  await api("POST", "zones", { name: "sub.marked.example.", kind: "Native", zone: ZONE });
  await replace("client.example.", "wiki.client.example.", "CNAME", "www.sub.marked.example.");
  await visit("zone?name=sub.marked.example");
  await showTab("Settings");
  await click("Delete zone");
  await see("wiki.client.example.: the target www.sub.marked.example. does not exist", dialog);
  await confirm("Delete zone");
  await page.waitForURL(/#\/zones$/);
  for (const zone of ["client.example.", "marked.example."]) await api("DELETE", `zones/${zone}`);
});

test("a new zone that hides answers of its parent needs an override", async () => {
  await api("POST", "zones", { name: "parent.example.", kind: "Native", zone: ZONE });
  await visit("zones");
  await click("New zone");
  await type(/^Name$/, "mail.parent.example");
  await type("Name servers", "ns1.example.net");
  await confirm("Create");
  await see("would hide answers of its parent zone");
  await dns.resolve4("mail.parent.example");
  await page.getByLabel("Override outage").check();
  await look("new-zone-override");
  await confirm("Create anyway");
  await page.getByRole("heading", { name: "mail.parent.example" }).waitFor();
  await page.keyboard.press("Escape");
  await visit("zones");
  for (const zone of ["mail.parent.example.", "parent.example."]) await api("DELETE", `zones/${zone}`);
});
