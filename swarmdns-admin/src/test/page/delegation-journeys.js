// A journey through a delegation that the cluster maintains.

import assert from "node:assert/strict";
import { test } from "node:test";
import { api, click, confirm, look, page, saved, see, showTab, visit, ZONE } from "./harness.js";

test("a child zone is delegated after a preview, and its parent marks the records", async () => {
  await api("POST", "zones", { name: "parent.example.", kind: "Native", zone: ZONE });
  await api("POST", "zones", { name: "team.parent.example.", kind: "Native", nameservers: ["ns.provider.example."] });
  await visit("zone?name=team.parent.example");
  await showTab("Settings");
  await see("are maintained by hand");
  await click(/^Delegate$/);
  await see(/^\+ team\.parent\.example\. \d+ IN NS ns\.provider\.example\.$/);
  await look("delegation");
  await confirm("Delegate");
  await saved();

  await page.getByRole("region", { name: "Delegation" }).getByRole("link", { name: "parent.example" }).click();
  await see("managed by the cluster");

  await visit("zone?name=team.parent.example");
  await showTab("Settings");
  await click("Stop managing");
  await confirm("Stop managing");
  await saved();
  await see("are maintained by hand");
  const { rrsets } = await api("GET", "zones/parent.example./records?owner=team.parent.example.");
  assert.deepEqual(
    rrsets.map(({ type, managed_for }) => [type, managed_for]),
    [["NS", ""]],
  );
  await api("DELETE", "zones/team.parent.example.");
  await api("DELETE", "zones/parent.example.");
});
