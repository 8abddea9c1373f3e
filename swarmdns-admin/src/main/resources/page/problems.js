// The cluster's problems, each with its remedy and a link to the view that it concerns.

import { query } from "./api.js";
import { manualLink } from "./controls.js";
import { copyable, h, zoneName } from "./dom.js";
import { sentence, when, zoneSentence } from "./words.js";

/** @import { Problem } from "./api-types.js" */

/** @type {Record<string, [view: string, label: string]>} by the problem's page in the manual */
const VIEWS = {
  "backup.md": ["backups", "Backups"],
  "steering.md": ["steering", "Steering"],
  "views.md": ["views", "Views"],
};

/** A node reports these problems, but their cause is another server or a client. */
const OUTSIDE_CODES = [
  "alias",
  "catalog",
  "flood",
  "no-holder",
  "primaries",
  "refused",
  "secondaries",
  "secondaries-ahead",
  "tls-certificate",
];

/**
 * Returns whether a problem is a fault of the node itself. The node may also report problems of zones and other servers.
 * @param {Problem} problem
 * @param {string} name
 */
export function isFaultOf({ code, severity, subject, nodes }, name) {
  if (severity === "INFO" || OUTSIDE_CODES.includes(code)) return false;
  const [type, ...names] = subject.split(/,? /);
  return type === "node" ? names.includes(name) : ["task", "group"].includes(type) && nodes.includes(name);
}

/** @param {Problem} problem */
export const isFailure = ({ severity }) => severity === "CRITICAL";

/** @param {Problem} problem */
export const concernsBackups = ({ manual }) => manual === "backup.md";

/** @param {Problem} problem */
export const problemId = ({ code, subject }) => `${code} ${subject}`;

/**
 * A message does not name the node that reports it.
 * @param {Problem} problem
 */
export const messageOf = ({ message, nodes, zone }) =>
  zoneSentence(nodes.length === 1 ? `At ${nodes[0]}: ${message}` : message, zone);

/**
 * Returns nothing if the message already contains the remedy.
 * @param {Problem} problem
 */
export function remedyOf({ message, remedy }) {
  const letters = (/** @type {string} */ text) => text.toLowerCase().replace(/\W/g, "");
  return letters(message).includes(letters(remedy)) ? "" : `${sentence(remedy)}.`;
}

/** @param {Problem} problem */
function viewLink({ zone, manual }) {
  if (zone) return h("a.link", { href: `#/zone${query({ name: zone })}` }, "Open ", zoneName({ origin: zone }));
  const [view, label] = VIEWS[manual] ?? [];
  return view && h("a.link", { href: `#/${view}` }, `Open ${label}`);
}

/** @param {Problem} problem */
export function problemDetails(problem) {
  const { title, remedy, nodes, since_millis, manual } = problem;
  const command = sentence(remedy).match(/run:? (swarm(?:ctl|dnsd) [^;,]*)$/)?.[1];
  const source = nodes.length > 1 ? ` on ${nodes.join(", ")}` : "";
  return h(
    "div.remedy",
    { tabindex: -1 },
    title && h("b", title),
    h("p", `${messageOf(problem)}.`),
    remedyOf(problem) && h("p", remedyOf(problem)),
    command && copyable(command),
    h(
      "p.help",
      `First reported ${when(since_millis)}${source}. `,
      h("span.links", viewLink(problem), manual && manualLink(manual, "Read the manual")),
    ),
  );
}
