// A journey through traffic steering: pools with live health, a policy, and a steered record.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { test } from "node:test";
import { api, click, commit, confirm, look, page, see, type, visit, ZONE } from "./harness.js";

async function submit(verb) {
  await confirm(verb);
  await page.locator("dialog form.pending").waitFor({ state: "detached" });
  assert.deepEqual(await page.locator("dialog[open] .problem").allTextContents(), []);
}

test("a pool's health is shown live, and a steered record follows a forced state", async (t) => {
  let status = 200;
  const target = createServer((_, response) => response.writeHead(status).end()).listen(0, "127.0.0.1");
  t.after(() => target.close());
  await once(target, "listening");
  await api("POST", "changesets", { zones: [{ origin: "steered.test", create: { text: ZONE } }] });

  await visit("steering");
  await click("New pool");
  await type(/^Name/, "eu");
  await type("Targets", "127.0.0.1");
  await type(/^Health check/, `http://www.example.org:${target.address().port}/health`);
  await page.getByText("Options of the health check").click();
  await type("Interval", "1");
  await type("Successes until up", "1");
  await look("pool-form");
  await submit("Create");
  await api("PUT", "pools/us", { pool: { targets: [{ address: "198.51.100.1" }, { address: "198.51.100.2" }] } });
  await click("New policy");
  await type(/^Name/, "shop");
  await type(/^Rules/, "continent=EU eu,us\nregion=<b>fra</b> us");
  await type("Default pools", "us");
  await submit("Create");
  await see("region=<b>fra</b> → us");
  await see("All targets are up");

  status = 500;
  await see("1 of 3 targets is down");
  await see(/europe \(n\d\).*: down; .*500/);
  await click("Edit pool us");
  await type("Targets", "198.51.100.1\n198.51.100.3 10");
  await submit("Save");
  await click("Set state of 198.51.100.1 in us");
  await page.getByRole("dialog").getByLabel("State").selectOption("DOWN");
  await submit("Save");
  await see("forced down");
  await click("Drain pool eu");
  await type(/^Reason/, "new <b>disks</b>");
  await type(/^Duration/, "30");
  await submit("Drain");
  await see("drained, and down");
  await see("new <b>disks</b>");
  await look("steering");
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize({ width: 390, height: 760 });
  await page.screenshot({ path: "target/page/steering-phone.png", fullPage: true });
  await see("weight 10");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await page.setViewportSize({ width: 1280, height: 1040 });
  await click("End drain of pool eu");
  await submit("End drain");
  assert.deepEqual((await api("GET", "pools")).drains, []);

  await visit("zone?name=steered.test");
  await click("Add record");
  await type(/^Name \(/, "shop");
  await page.getByLabel(/^Type/).selectOption("STEER");
  await type("Steering policy", "shop");
  await commit();
  await see("Default answer: 198.51.100.3 managed by the cluster");
  await see("30 s", page.locator(".records"));

  await page.route(/events\?steering/, (route) => route.abort());
  await visit("steering");
  await see("The state of the targets is unknown");
  await page.unrouteAll();
  await see("2 of 3 targets are down");
  await click("Explain an answer");
  await type(/^Name/, "shop.steered.test");
  await type("Client address", "203.0.113.9");
  await confirm("Explain");
  await see("Rule 1 applies");
  await look("explain");
  await confirm("Cancel");
  await api("DELETE", "zones/steered.test.");
  await click("Delete policy shop");
  await submit("Delete");
  await click("Delete pool eu");
  await submit("Delete");
  await see("1 of 2 targets is down");

  const url = `https://www.example.org:${target.address().port}/`;
  const check = { url, server_name: "lb.example.org", expect_status: [204], expect_text: "ok", insecure: true };
  const targets = [{ address: "192.0.2.1", check_address: "127.0.0.1" }];
  const { pool } = await api("PUT", "pools/tls", { pool: { targets, check: { ...check, follow_redirects: true } } });
  await click("Edit pool tls");
  await submit("Save");
  assert.deepEqual((await api("GET", "pools/tls")).pool, pool, "the form preserves the options of a check");
  await api("DELETE", "pools/tls");
});
