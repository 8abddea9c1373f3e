// Journeys about the steps that wait for a person.

import assert from "node:assert/strict";
import { test } from "node:test";
import { api, browser, click, confirm, look, NODE, page, see, visit } from "./harness.js";

const region = (at, name) => at.getByRole("region", { name, exact: true });

async function createSigned(name, ttl) {
  const zone = `$TTL ${ttl}\n@ SOA ns.example.net. admin.example.net. 1 7200 3600 1209600 1\n@ NS ns.example.net.\n`;
  await api("POST", "zones", { name, kind: "Native", zone });
  await api("POST", `zones/${name}/signing`, { policy: "quick" });
}

test("the DS step names the TTL that it waits for", async () => {
  await api("PUT", "signing-policies/quick", { policy: { key_ttl_seconds: 1, spread_seconds: 1 } });
  await createSigned("slow.example.", 86400);
  await visit("zone?name=slow.example.&tab=dnssec");
  await see(/waits for the TTL of slow.example. \w+ \(86400 s\) plus the propagation delay \(1 s\)/);
  await api("DELETE", "zones/slow.example.");
});

test("a DS record for the registrar is listed until it is confirmed, and is no problem", async (t) => {
  await createSigned("quick.example.", 1);
  await visit("overview");
  await see("Add a DS record to the parent zone", region(page, "Pending steps"));
  assert.equal(await region(page, "Problems").getByText("DS record").count(), 0);
  await look("pending-steps");

  const { secret } = await api("POST", "api-keys", { name: "quick", level: "READER", zones: ["quick.example."] });
  const limited = await browser.newPage();
  t.after(() => limited.close());
  await limited.goto(`${NODE}/logo.svg`);
  await limited.evaluate((value) => localStorage.setItem("swarmdns-session", value), secret);
  await limited.goto(`${NODE}/#/overview`);
  await see("quick.example", region(limited, "Pending steps"));

  await page.getByRole("link", { name: "Details: Pending steps" }).click();
  await see("Pending: add a DS record to the parent zone.");
  assert.equal(await page.locator("tbody tr:not(.remark)").count(), 1);
  await visit("overview");
  await region(page, "Pending steps").getByRole("link", { name: "quick.example" }).click();
  await page.getByRole("button", { name: "Confirm DS change" }).waitFor();
  assert.deepEqual(await page.locator("main button.main:visible").allTextContents(), ["Confirm DS change"]);
  await click("Confirm DS change");
  await confirm("Confirm DS change");
  await page.locator("dialog").first().waitFor({ state: "detached" });
  await visit("overview");
  await region(page, "Problems").waitFor();
  await region(page, "Pending steps").waitFor({ state: "hidden" });
  await api("DELETE", "api-keys/quick");
  await api("DELETE", "zones/quick.example.");
});
