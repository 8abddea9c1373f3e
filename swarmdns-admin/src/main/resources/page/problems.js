// The cluster's problems, each with its remedy and a link to the view that it concerns.

import { query } from "./api.js";
import { manualLink } from "./controls.js";
import { dot, h, panel, zoneName } from "./dom.js";
import { sentence, when, zoneSentence } from "./words.js";

/** @import { Problem } from "./api-types.js" */

/** @type {Record<string, [view: string, label: string]>} by the problem's page in the manual */
const VIEWS = {
  "backup.md": ["backups", "Backups"],
  "steering.md": ["steering", "Steering"],
  "views.md": ["views", "Views"],
};

/**
 * Finds a command or an option. A command ends at punctuation, at the next sentence, or at a word that continues the
 * current sentence.
 */
const COMMAND =
  /(swarm(?:ctl|dnsd)(?: (?![A-Z][a-z]|(?:again|and|for|if|on|or|shows|to|when|with) )[^\s,;]*[^\s,;.](?:\.(?= --))?)+|(?<= )--[a-z-]+)/;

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

/** Gossip names the zone of a problem only in its subject. @param {Problem} problem */
export const zoneOf = ({ zone, subject }) => zone || subject.match(/^zone (\S+)$/)?.[1] || "";

/** @param {Problem} problem */
export const shapeOf = (problem) => (isFailure(problem) ? "wrong" : problem.severity === "INFO" ? "unknown" : "waits");

/**
 * A message does not name the node that reports it, which matters if the node itself is the subject.
 * @param {Problem} problem
 */
function messageOf(problem) {
  const { message, nodes, subject } = problem;
  const isLocal = nodes.length === 1 && !/^(zone|server) /.test(subject);
  return zoneSentence(isLocal ? `At ${nodes[0]}: ${message}` : message, zoneOf(problem));
}

/**
 * Returns the message and the remedy as sentences, with their commands in a monospaced font. Omits the final dot of a
 * name before a colon or a comma.
 * @param {Problem} problem
 */
export function problemSentences(problem) {
  const text = [messageOf(problem), sentence(problem.remedy)]
    .filter(Boolean)
    .map((each) => each.replace(/\.?$/, "."))
    .join(" ")
    .replace(/"[^"]*"|\.([:,] )/g, (all, punctuation) => punctuation ?? all);
  return text.split(COMMAND).map((part, i) => (i % 2 === 1 ? h("code", part) : part));
}

/** @param {Problem} problem */
export function problemTitle(problem) {
  const title = `${problem.severity === "INFO" ? "Notice: " : ""}${problem.title || problem.code}`;
  const [type, ...names] = problem.subject.split(" ");
  if (zoneOf(problem)) return [`${title} (`, zoneName({ origin: zoneOf(problem) }), ")"];
  return ["node", "server"].includes(type) ? `${title} (${names.join(" ")})` : title;
}

/**
 * @param {Problem} problem
 * @param {string} label
 */
export const manualOf = ({ manual, manual_section }, label) =>
  manual && manualLink(manual_section ? `${manual}#${manual_section}` : manual, label);

/** @param {Problem} problem */
function viewLink(problem) {
  const zone = zoneOf(problem);
  if (zone) return h("a.button", { href: `#/zone${query({ name: zone })}` }, "Show zone");
  const [view, label] = VIEWS[problem.manual] ?? [];
  return view && !location.hash.startsWith(`#/${view}`) && h("a.button", { href: `#/${view}` }, label);
}

/**
 * @param {Problem[]} problems
 * @param {string} [selected] the ID of the problem that a link has led to
 */
export function problemPanel(problems, selected) {
  const row = (/** @type {Problem} */ problem) => {
    const { nodes, since_millis } = problem;
    return h(
      "li",
      dot(shapeOf(problem)),
      h(
        "div.remedy",
        { id: encodeURIComponent(problemId(problem)), tabindex: -1, autofocus: problemId(problem) === selected },
        h("b", problemTitle(problem)),
        h("p", problemSentences(problem)),
        h(
          "p.help",
          `First reported ${when(since_millis)}${nodes.length > 0 ? ` by ${nodes.join(", ")}` : ""}. `,
          manualOf(problem, "Read the manual"),
        ),
      ),
      viewLink(problem),
    );
  };
  return problems.length > 0 && panel("Problems", h("ul.items", problems.map(row)));
}
