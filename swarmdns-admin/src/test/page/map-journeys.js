// The cluster map, with invented clusters of several sizes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { api, look, openWithStatus, see } from "./harness.js";

const REGIONS = ["europe", "america", "asia"];

/** Returns the fields of a status in which n1 leads, and n2 has relayed some queries to n1. */
async function cluster(size, second, answers) {
  const status = await api("GET", "swarm");
  const nodes = Array.from({ length: size }, (_, i) => ({
    ...status.nodes[0],
    metadata: { ...status.nodes[0].metadata, name: `n${i + 1}`, region: REGIONS[i % REGIONS.length] },
    applied_index: status.committed_index,
    vote: i === 0 ? "LEADER" : "VOTER",
  }));
  const trail = { connected: true, expected_micros: 2000, failure_rate: 0 };
  const trails = [
    { ...trail, node: "n1", answers },
    { ...trail, node: "n3", answers: 0 },
  ];
  return { ...status, nodes, trails, problems: [], asked_node: "n2", time_millis: `${1000 * second}` };
}

test("the nodes of a cluster of any size stand apart, inside the map and ordered by region", async (t) => {
  for (const size of [1, 3, 5, 20]) {
    const tab = await openWithStatus(t, "overview", await cluster(size, 0, 0));
    for (const width of [1280, 390]) {
      await tab.setViewportSize({ width, height: 900 });
      await tab
        .locator(width < 600 ? ".map.compact" : ".map:not(.compact) [data-side]")
        .first()
        .waitFor();
      const [area, ...boxes] = await tab
        .locator(".map-area, .map .node")
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
      assert.equal(boxes.length, size);
      for (const [i, box] of boxes.entries()) {
        assert.ok(box.left >= area.left && box.right <= area.right && box.top >= area.top && box.bottom <= area.bottom);
        for (const other of boxes.slice(0, i)) assert.ok(Math.hypot(box.x - other.x, box.y - other.y) >= box.height);
      }
    }
    const regions = await tab.locator(".map .detail").allTextContents();
    const names = regions.map((text) => text.split(" ")[0]);
    assert.deepEqual(names, names.toSorted());
    await tab.close();
  }
});

test("a trail appears only where queries flow, and an idle route only for a selected node", async (t) => {
  const reports = [await cluster(5, 0, 0), await cluster(5, 1, 40)];
  const events = reports.map((status) => `event: swarm\ndata: ${JSON.stringify({ status, others: [] })}\n\n`);
  const tab = await openWithStatus(t, "overview", reports[1], events.join(""));
  await see("40/s · 2 ms", tab);
  assert.deepEqual(await tab.locator(".route").evaluateAll((all) => all.map(({ dataset }) => dataset.route)), [
    "n2 n1",
  ]);
  await tab.getByRole("button", { name: /^n2 / }).click();
  await tab.locator("[data-route='n2 n3'].idle").waitFor({ state: "attached" });
  await look("map", tab);
});

test("a node is amber for its own fault, but not for that of another server", async (t) => {
  const problem = { severity: "WARNING", title: "", message: "text", remedy: "", manual: "", zone: "" };
  const problems = [
    { ...problem, code: "disk", subject: "node n1", nodes: ["n1"] },
    { ...problem, code: "rollover-delayed", subject: "server 192.0.2.53", nodes: ["n2"] },
    { ...problem, code: "primaries", subject: "node n3", nodes: ["n3"] },
    { ...problem, code: "root-key", severity: "INFO", subject: "node n3", nodes: ["n3"] },
  ];
  const tab = await openWithStatus(t, "overview", { ...(await cluster(3, 0, 0)), problems });
  await see("Has warnings", tab);
  assert.deepEqual(await tab.locator(".node.waits .node-name").allTextContents(), ["n1"]);
});
