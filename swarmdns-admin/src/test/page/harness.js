// The browser, the API client and the steps that all journeys share.

import assert from "node:assert/strict";
import { Resolver } from "node:dns/promises";
import { after } from "node:test";
import axe from "axe-core";
import { chromium } from "playwright-core";
import { startProvider } from "./provider.js";

const { PROVIDER_PORT, CHROMIUM } = process.env;
export const { URL: NODE, KEY, LINK, VICTIM } = process.env;
export const ZONE = `$TTL 1h
@ SOA ns1.example.net. hostmaster 2026122001 7200 900 1209600 300
@ NS ns1.example.net.
@ NS ns2.example.net.
@ TXT "v=spf1 mx -all"
blog CNAME www
mail A 192.0.2.25
old A 192.0.2.8
www 5m A 192.0.2.80
www 5m AAAA 2001:db8::80
*.dev A 192.0.2.8
`;

export const provider = startProvider(PROVIDER_PORT);
export const browser = await chromium.launch({
  executablePath: CHROMIUM,
  args: ["--no-proxy-server", "--disable-background-networking"],
});
export const context = await browser.newContext({
  viewport: { width: 1280, height: 1040 },
  permissions: ["clipboard-read", "clipboard-write"],
});
context.setDefaultTimeout(20_000);
export const page = await context.newPage();
export const faults = [];
page.on("pageerror", (error) => faults.push(error.stack));
page.on("console", (line) => /Content Security|Trusted/.test(line.text()) && faults.push(line.text()));
after(() => browser.close());

export const dns = new Resolver();
dns.setServers([`${new URL(NODE).hostname}:5300`]);

export async function api(method, path, body) {
  const response = await fetch(`${NODE}/api/v1/servers/localhost/${path}`, {
    method,
    headers: { "X-API-Key": KEY },
    body: JSON.stringify(body),
  });
  const text = await response.text();
  assert.ok(response.ok, text);
  return text && JSON.parse(text);
}

export const replace = (zone, name, type, content, more) =>
  api("PATCH", `zones/${zone}`, {
    rrsets: [{ name, type, ttl: 60, changetype: "REPLACE", records: [{ content }], ...more }],
  });
export const click = (name) => page.getByRole("button", { name }).first().click();
export const confirm = (name) => page.getByRole("dialog").getByRole("button", { name, exact: true }).click();
export const showTab = (name) => page.getByRole("tab", { name }).click();
export const type = (label, text) => page.getByLabel(label).first().fill(text);
export const see = (text, at = page) => at.getByText(text).filter({ visible: true }).first().waitFor();

/** Opens a view, and waits for it. The page shows the previous view until the next one is loaded. */
export async function visit(place) {
  const url = `${NODE}/#/${place}`;
  if (page.url() !== url) {
    await page.evaluate(() => document.querySelector("body[data-view] main > *")?.setAttribute("data-previous", ""));
  }
  await page.goto(url);
  await page.locator("[data-previous]").waitFor({ state: "detached" });
}

/** Runs in the browser. The stream stays open and sends comments, so that the page never considers the node lost. */
function replaceEventStream(events) {
  const original = fetch;
  const start = (stream) => {
    stream.enqueue(new TextEncoder().encode(events));
    setInterval(() => stream.enqueue(new TextEncoder().encode(":\n\n")), 500);
  };
  globalThis.fetch = async (url, options) =>
    url.endsWith("/events") ? new Response(new ReadableStream({ start })) : original(url, options);
}

/**
 * Opens a view in a new tab, with some fields of the cluster's status replaced.
 * @param {string} [events] the event stream; by default, the tab receives no later status
 */
export async function openWithStatus(t, place, fields, events = "") {
  const json = { ...(await api("GET", "swarm")), ...fields };
  const tab = await context.newPage();
  t.after(() => tab.close());
  tab.on("pageerror", (error) => faults.push(error.stack));
  await tab.addInitScript(replaceEventStream, events);
  await tab.route(/\/localhost\/swarm$/, (route) => route.fulfill({ json }));
  await tab.goto(`${NODE}/#/${place}`);
  return tab;
}

export async function commit() {
  await page.keyboard.press("Control+Enter");
  await see("Live on all nodes after");
}

export async function confirmAccess() {
  await confirm("Continue");
  await confirm("Confirm");
}

/** Waits until a dialog has saved its change, and closes any warnings. */
export async function saved() {
  await page.locator("dialog button.main").first().waitFor({ state: "detached" });
  if (await page.getByRole("dialog", { name: "Saved with warnings" }).isVisible()) await confirm("Close");
}

/** Saves a screenshot, and checks accessibility with axe-core in both the dark and the light colour scheme. */
export async function look(name, at = page) {
  await at.screenshot({ path: `target/page/${name}.png` });
  if (await at.evaluate(() => !globalThis.axe)) await at.evaluate(axe.source);
  // Only the colours differ between the schemes.
  const runOnly = { dark: ["color-contrast", "link-in-text-block"], light: undefined };
  for (const colorScheme of ["dark", "light"]) {
    await at.emulateMedia({ colorScheme });
    const options = { runOnly: runOnly[colorScheme], resultTypes: ["violations"] };
    const { violations } = await at.evaluate(
      `axe.run(${JSON.stringify(options)}).then(({ violations }) => ({ violations }))`,
    );
    faults.push(
      ...violations.map(
        ({ id, nodes }) => `${name}, ${colorScheme}, ${id}: ${nodes[0].html} ${nodes[0].failureSummary}`,
      ),
    );
  }
}
