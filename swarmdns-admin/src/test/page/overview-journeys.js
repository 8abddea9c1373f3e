// Journeys that start at the overview. They end by killing a node.

import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { test } from "node:test";
import {
  api,
  browser,
  click,
  confirm,
  context,
  dns,
  KEY,
  look,
  NODE,
  openWithStatus,
  page,
  replace,
  see,
  VICTIM,
  visit,
} from "./harness.js";

const card = (name) => page.getByRole("region", { name, exact: true });

/** Stands for one name with the addresses of several nodes: it connects to the first node that accepts. */
async function sharedName(t, urls) {
  const forward = (client, [url, ...others]) => {
    const node = connect(new URL(url).port, new URL(url).hostname, () => {
      others.length = 0;
      client.pipe(node).pipe(client);
    });
    node.on("error", () => (others.length > 0 ? forward(client, others) : client.destroy()));
    client.on("error", () => node.destroy());
  };
  const server = createServer((client) => forward(client, urls)).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  return `http://127.0.0.1:${server.address().port}`;
}

async function openAt(url, secret) {
  const tab = await browser.newPage();
  await tab.goto(`${url}/logo.svg`);
  await tab.evaluate((value) => localStorage.setItem("swarmdns-session", value), secret);
  await tab.goto(`${url}/#/zone?name=example.org`);
  return tab;
}

test("the overview has its figures and changes, and leads from a problem to its remedy", async () => {
  await replace("shop.example", "old.shop.example.", "MX", "10 gone.shop.example.");
  await visit("overview");
  await see(/needs? attention/);
  await see(/zones are answered, and can be changed\. Any one node may fail\./);
  await see(/^\d+$/, card("Queries per second"));
  await see(/ since \d\d:\d\d$/, card("Refused or failed"));
  await see("3 of 3", card("Nodes"));
  await see("restorable since", card("QuantumBackup"));
  await see(/shop\.example old MX added: 10 gone\.shop\.example\. API key deploy/, card("Changes"));
  await see(/queries since /, card("Traffic"));
  await look("overview");
  // On a busy machine, warnings of the nodes can take the listed places.
  const listed = card("Problems").locator("li", { hasText: "gone.shop.example" }).getByRole("link", { name: "Show" });
  await listed
    .or(card("Problems").getByRole("link", { name: "the zones with problems" }))
    .first()
    .click();
  await page.waitForURL(/#\/zone/);
  if (page.url().includes("only=troubled")) await page.getByRole("link", { name: "shop.example", exact: true }).click();
  await page.getByRole("tab", { name: "Records" }).waitFor();
  await page.getByText("1 finding").click();
  await see(/does not exist.*; \w+/, page.locator(".findings"));
});

test("the overview and the audit log show no records of a change whose history is denied", async (t) => {
  await page.route(/\/history\?/, (route) => route.fulfill({ status: 403, json: { error: "denied" } }));
  t.after(() => page.unrouteAll());
  await visit("overview");
  await see(/shop\.example changed API key deploy/, card("Changes"));
  assert.doesNotMatch(await card("Changes").textContent(), /gone\.shop/);
  await Promise.all([page.waitForResponse(/\/history\?/), visit("audit?zone=shop.example")]);
  assert.doesNotMatch(await page.locator(".audit").textContent(), /gone\.shop/);
});

test("the overview shows a long problem completely, with its remedy", async (t) => {
  const problem = { code: "disk", severity: "WARNING", subject: "cluster", title: "Disk", nodes: [], zone: "" };
  const message = `${"the disk is nearly full, and ".repeat(12)}changes will stop`;
  const tab = await openWithStatus(t, "overview", { problems: [{ ...problem, message, remedy: "Free some space" }] });
  const text = tab.getByText("changes will stop");
  assert.match(await text.textContent(), /changes will stop\. Free some space\./);
  assert.ok(await text.evaluate((element) => element.scrollHeight <= element.clientHeight));
});

test("a selected problem keeps the focus when its text changes", async (t) => {
  const problem = { code: "disk", severity: "WARNING", subject: "cluster", title: "Disk", nodes: [], zone: "" };
  const problems = (message) => [{ ...problem, message, remedy: "", manual: "", since_millis: 1 }];
  const tab = await openWithStatus(t, "swarm?problem=disk%20cluster", {
    problems: problems("the disk is nearly full"),
  });
  await see("the disk is nearly full", tab.locator(".remedy:focus"));
  const status = { ...(await api("GET", "swarm")), problems: problems("the disk is full") };
  await tab.evaluate(`import("./api.js").then(({ events }) =>
    events.dispatchEvent(new CustomEvent("swarm", { detail: ${JSON.stringify({ status, others: [] })} })))`);
  await see("the disk is full", tab.locator(".remedy:focus"));
});

test("the overview of a large cluster names the checks that it omits", async (t) => {
  const manyZones = await openWithStatus(t, "overview", { zones: "10001" });
  await see("So many zones are checked only on request", manyZones);
  const manyRecords = await openWithStatus(t, "overview", { records: "100001" });
  await see("So many records are checked only on request", manyRecords);
});

test("a view that could not be loaded appears when its node responds again", async (t) => {
  const tab = await context.newPage();
  t.after(() => tab.close());
  await tab.route(/\/localhost\/(events|view-definitions)$/, (route) => route.abort());
  await tab.goto(`${NODE}/#/views`);
  await see("This view could not be loaded", tab);
  await see("It retries every 2 s", tab);
  await tab.unrouteAll();
  await tab.getByRole("heading", { name: "Views" }).waitFor();
});

test("a problem links to its zone, and marks the zone's view", async (t) => {
  const problem = { code: "ZONE", severity: "WARNING", title: "", remedy: "", manual: "", nodes: [], since_millis: 1 };
  const zone = "shop.example..office";
  const tab = await openWithStatus(t, "swarm", {
    problems: [{ ...problem, zone, subject: `zone ${zone}`, message: "the zone has expired" }],
  });
  await see("shop.example view office", tab);
  await tab.getByRole("link", { name: "Show zone" }).click();
  await tab.waitForURL(`${NODE}/#/zone?name=${zone}`);
});

test("choosing a moment on the timeline gives the restore command", async () => {
  await visit("backups");
  await see("Last read in full");
  await see(/\d backups?, since /);
  await page.getByLabel("Moment to restore").fill("2020-01-01T00:00");
  await see("No backup is that old");
  await page.getByLabel("Moment on the timeline").press("End");
  await see(/^swarmctl backup restore --zone ZONE --key KEY_FILE --until \d{4}-\S+:\d\dZ$/);
  await look("backups");
});

test("each vault shows its last full read, its lost backups and its own drill", async (t) => {
  const read_millis = `${Date.now() - 2.5 * 3_600_000}`;
  const vaults = [
    { name: "n1", state: { read_millis, lost: [], cause: "" } },
    { name: "n2" },
    { name: "s3://b/", external: true, state: { read_millis, lost: ["a", "b"], cause: "an object is damaged" } },
  ];
  const results = [
    { vault: "/mnt/dns", zones: "3", failure: "" },
    { vault: "s3://b/", zones: "0", failure: "an epoch key is damaged" },
  ];
  const failure = "cannot restore from s3://b/ alone: an epoch key is damaged";
  const drill = { time_millis: read_millis, node: "n1", zones: "3", differing: [], failure, vaults: results };
  const all = await page.evaluate(async () => (await import("./api.js")).get("backups"));
  await page.route(/\/backups$/, (route) => route.fulfill({ json: { ...all, vaults, drill } }));
  t.after(() => page.unrouteAll());
  await visit("overview");
  await visit("backups");
  const row = (hasText) => page.locator("tr", { hasText }).waitFor();
  await row(/^n1.*Good.*hours ago/);
  await row(/^n2.*Not verified yet.*never/);
  await row(/^s3:.*Cannot restore 2 backups: an object is damaged/);
  await row(/^s3:.*An epoch key is damaged/);
  await row(/^\/mnt\/dns.*3 zones restored/);
  await look("backups-damaged");
});

test("the summary of the backups remains if their history cannot be read", async (t) => {
  await page.route(/backup-history/, (route) => route.abort());
  t.after(() => page.unrouteAll());
  await visit("overview");
  await see("The restorable period is unknown", card("QuantumBackup"));
  await see(/[Dd]rill/, card("QuantumBackup"));
});

test("the cluster view lists the leader, the voters and the holders of each placement group", async (t) => {
  const status = await api("GET", "swarm");
  assert.deepEqual(status.led_groups, status.leader === status.asked_node ? [0] : []);
  const nodes = [{ node: "n1", ready: true, votes: true }, { node: "n2", ready: true, votes: true }, { node: "n3" }];
  const groups = [1, 2].map((group) => ({ group, zones: "1200", nodes }));
  await context.route(/\/groups$/, (route) => route.fulfill({ json: { groups } }));
  t.after(() => context.unrouteAll());
  const fields = { groups_without_leader: [2] };
  const report = { status: { ...status, ...fields }, others: [{ ...status, asked_node: "n2", led_groups: [1] }] };
  const tab = await openWithStatus(t, "swarm", fields, `event: swarm\ndata: ${JSON.stringify(report)}\n\n`);
  await tab.getByRole("row", { name: "1 1,200 n2 n1, n2 n1, n2, n3 (not ready)" }).waitFor();
  await tab.getByRole("row", { name: "2 1,200 None n1, n2" }).waitFor();
});

test("an audit entry leads to its change in the zone's history", async () => {
  await visit("audit?zone=shop.example");
  await see("old MX added: 10 gone.shop.example.");
  await page.getByRole("link", { name: "serial" }).first().click();
  await see("MX 10 gone.shop.example.", page.getByRole("dialog"));
  await confirm("Close");
  await see("old MX added");
});

test("the traffic view shows each node and the live queries", async (t) => {
  const asking = setInterval(() => dns.resolve4("mail.shop.example").catch(() => {}), 100);
  t.after(() => clearInterval(asking));
  await visit("traffic");
  await see("n3", page.locator(".panel", { hasText: "Nodes" }));
  await click("Live queries");
  await see("mail.shop.example", page.locator(".live"));
  await look("live-queries");
});

test("the map shows a killed node, and the page survives it", async (t) => {
  const asking = setInterval(() => dns.resolve4("www.example.org").catch(() => {}), 5);
  t.after(() => clearInterval(asking));
  const victim = (await api("GET", "swarm")).nodes.find(({ metadata }) => metadata.name === "n3").metadata.web_url;
  const session = await page.evaluate("localStorage.getItem('swarmdns-session')");
  const direct = await openAt(victim, KEY);
  const shared = await openAt(await sharedName(t, [victim, NODE]), session);
  t.after(() => Promise.all([direct.close(), shared.close()]));
  await shared.getByRole("button", { name: "Delete later A 192.0.2.6" }).click();
  await direct.getByRole("link", { name: "Cluster" }).click();
  await direct.getByRole("link", { name: "n1", exact: true }).waitFor();
  await visit("swarm");
  await see("3 nodes; all zones can be changed");
  await see(/[1-9]\d+ queries per second/);
  await look("swarm-whole");

  process.kill(Number(VICTIM), "SIGKILL");
  const killed = performance.now();
  await see("n3 is unreachable; all zones can be changed");
  t.diagnostic(`shown after ${Math.round(performance.now() - killed)} ms`);
  await page.locator("tr.down", { hasText: "n3" }).waitFor();
  await page.locator(".gossip.silent").waitFor({ state: "attached" });
  await see("Broken: n3 is unreachable");
  await page.getByRole("link", { name: "Cluster 1 down" }).waitFor();
  await look("swarm");
  await visit("overview");
  await page.getByRole("heading", { name: "n3 is unreachable" }).waitFor();
  await see(/are still answered, and can be changed\. Another node failure is not tolerated/);
  await see("2 of 3", card("Nodes"));
  await look("overview-broken");
  await card("Problems")
    .locator("li", { hasText: "A node is unreachable" })
    .getByRole("link", { name: "Show" })
    .click();
  await see(/start the node/i, page.locator(".remedy:focus"));
  assert.equal(await page.locator(".remedy:focus code").textContent(), "swarmctl node remove n3");
  const [manual] = await Promise.all([
    context.waitForEvent("page"),
    page.locator(".remedy:focus").getByRole("link", { name: "Read the manual" }).click(),
  ]);
  await manual.waitForURL(`${NODE}/manual/docs/cluster.md#remove-replace-or-move-a-node`);
  await look("manual", manual);
  await manual.close();

  const link = direct.getByRole("alert").getByRole("link", { name: "n1" });
  assert.equal(await link.getAttribute("href"), `${NODE}/#/swarm`);
  await look("node-lost", direct);

  shared.on("dialog", (warning) => warning.accept());
  await shared.reload();
  await see("1 deleted", shared);
  await shared.getByRole("button", { name: "Commit" }).click();
  await shared.getByText("1 deleted").waitFor({ state: "detached" });
  const { rrsets } = await api("GET", "zones/example.org./records?owner=later");
  assert.deepEqual(rrsets[0].records, ["192.0.2.7"]);
});
