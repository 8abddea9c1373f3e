// Formats numbers, times and names for display.
// @ts-nocheck

const UNITS = [
  [86400, "day", "d"],
  [3600, "hour", "h"],
  [60, "minute", "min"],
  [1, "second", "s"],
];

export const number = (value) => Math.round(Number(value)).toLocaleString("en");

export const rate = (value) =>
  value > 0 && value < 0.1 ? "<0.1" : value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 1 : 0 });

export const count = (value, one, many = `${one}s`) => `${number(value)} ${Number(value) === 1 ? one : many}`;

export const bare = (name) => name.replace(/(.)\.$/, "$1");

/** Splits the ID of a zone. In a view, the ID is the origin followed by a dot and the view: example.org..office */
export function splitZone(id) {
  const [, origin = id, view = ""] = id.match(/^(.*(?<!\\)\.)\.([\w-]+)$/) ?? [];
  return { origin, view };
}

/** Returns the ID of a zone in the given view, if any. An ID that already names a view is unchanged. */
export const inView = (id, view) => (view && !splitZone(id).view ? `${id}.${view}` : id);

/** Decodes Punycode (RFC 3492 §6.2), for which browsers have no function. The result for invalid input is arbitrary. */
function decodePunycode(text) {
  const delimiter = text.lastIndexOf("-");
  const output = [...text.slice(0, Math.max(delimiter, 0))];
  let [codePoint, position, bias, damping] = [128, 0, 72, 700];
  let [delta, weight, k] = [0, 1, 36];
  for (const letter of text.slice(delimiter + 1)) {
    const digit = "abcdefghijklmnopqrstuvwxyz0123456789".indexOf(letter);
    const threshold = Math.min(Math.max(k - bias, 1), 26);
    delta += digit * weight;
    weight *= 36 - threshold;
    k += 36;
    if (digit >= threshold) continue;
    const length = output.length + 1;
    codePoint += Math.floor((position + delta) / length);
    position = (position + delta) % length;
    output.splice(position++, 0, String.fromCodePoint(codePoint));
    delta = Math.floor(delta / damping);
    delta += Math.floor(delta / length);
    for (bias = 0; delta > 455; bias += 36) delta = Math.floor(delta / 35);
    bias += Math.floor((36 * delta) / (delta + 38));
    [delta, weight, k, damping] = [0, 1, 36, 2];
  }
  return output.join("");
}

/**
 * Returns the Unicode form of an IDNA name. A label that does not encode back to itself stays in ASCII. Different
 * names can look the same in Unicode, so show the ASCII form too, as `domainName` in dom.js does.
 */
export const unicodeName = (name) =>
  name.replace(/(?<=^|\.)xn--[a-z0-9-]+(?=\.|$)/g, (label) => {
    try {
      const decoded = decodePunycode(label.slice(4));
      return new URL(`http://${decoded}`).hostname === label ? decoded : label;
    } catch {
      return label;
    }
  });

/** Splits a list that the user has typed. */
export const items = (text) => text.split(/[\s,;]+/).filter(Boolean);

export const moment = (millis) =>
  new Date(Number(millis)).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });

/** Returns the value of a datetime-local field, with seconds. */
export const localInput = (millis) =>
  new Date(millis - new Date(millis).getTimezoneOffset() * 60_000).toISOString().slice(0, "yyyy-mm-ddThh:mm:ss".length);

/** Converts the UTC times in a node's message. Quoted record data and the options of commands stay as they are. */
export const localTimes = (message) =>
  message.replace(/"[^"]*"|--\S+ \S+|(\d{4}-\d\d-\d\dT\d\d:\d\d[\d:.]*Z)/g, (text, time) =>
    time ? moment(Date.parse(time)) : text,
  );

/** The node's advice names commands of swarmctl. These have a button on the page. */
const BUTTONS = [
  [/run: swarmctl change confirm \S+ (\w+)/, "click Confirm at change $1"],
  [/run: swarmctl change cancel \S+ (\w+)/, "click Cancel at change $1"],
  [/, for example with: swarmctl change cancel .*/, ", in the list above the records"],
  [/Review it with swarmctl change list/, "Review it on the zone's page"],
  [/use swarmctl record add( ZONE NAME TYPE DATA)?$/, "click Add record"],
  [/hide them with: swarmctl record delete .*/, "delete them in that view"],
  [/create it with:? swarmctl view create.*/, "create it under Views"],
  [/create it with:? swarmctl pool create.*/, "create it under Steering"],
  [
    /Set the state to auto with swarmctl pool force( POOL TARGET auto)?/,
    "Click Set state under Steering, and let the health check decide",
  ],
  [/run swarmctl explain( NAME)? with/, "click Explain an answer under Steering, and enter"],
  [/run swarmctl backup now$/, "click Back up now, under Backups"],
  [/see swarmctl zone history \S+/, "see the zone's history"],
];

/** Quoted record data stays as it is. */
const withButton = (advice, [command, click]) =>
  advice.replace(new RegExp(`"[^"]*"|${command.source}`, "gi"), (text) =>
    text.startsWith('"') ? text : text.replace(new RegExp(command, "i"), click),
  );

const withButtons = (advice) => BUTTONS.reduce(withButton, advice);

/** Prepares a node's message for display. The name of a node or a domain at its start keeps its case. */
export function sentence(message) {
  const text = localTimes(withButtons(message));
  return text.replace(/^[a-z](?!\S*(?:\d|\.\S))/, (first) => first.toUpperCase());
}

/**
 * Prepares a message about a zone, and spells out the zone's ID in any view. Quoted data and commands stay as they are.
 * @param {string} zone the zone's ID; empty if the message concerns no zone
 */
export const zoneSentence = (message, zone) =>
  sentence(message).replace(/"[^"]*"|'\S*'|swarmctl [^;]*|(\S+\.)\.([\w-]+)/g, (text, origin, view) =>
    origin === splitZone(zone).origin ? `${bare(origin)} in view ${view}` : text,
  );

/** Prepares a sentence of the audit log, and spells out the IDs of zones in views. */
export const settingText = (text) =>
  localTimes(text).replace(/"[^"]*"|(\S*[^\s.])\.\.([\w-]+)/g, (all, origin, view) =>
    origin ? `${origin} in view ${view}` : all,
  );

/** @param zone the ID or the origin of a zone */
export function relative(owner, zone) {
  const { origin } = splitZone(zone);
  if (owner === origin) return "@";
  return owner.endsWith(`.${origin}`) ? owner.slice(0, -origin.length - 1) : owner;
}

export function when(millis) {
  const seconds = (Number(millis) - Date.now()) / 1000;
  if (Math.abs(seconds) < 45) return seconds > 5 ? "in a moment" : "just now";
  if (Math.abs(seconds) > 14 * 86400)
    return `on ${new Date(Number(millis)).toLocaleDateString("en-GB", { dateStyle: "long" })}`;
  const [size, unit] = UNITS.find(([each]) => Math.abs(seconds) >= each);
  return new Intl.RelativeTimeFormat("en").format(Math.round(seconds / size), unit);
}

/** Returns a sentence that states when a step is due, or when it was due if it is overdue. */
export function due(millis) {
  const seconds = (Number(millis) - Date.now()) / 1000;
  if (Math.abs(seconds) < 45) return "This step is due now.";
  return `This step ${seconds > 0 ? "is" : "was"} due ${when(millis)}.`;
}

export function ttl(seconds) {
  if (seconds === undefined) return "";
  const [size, , unit] = UNITS.find(([each]) => seconds >= each && seconds % each === 0) ?? UNITS.at(-1);
  return `${seconds / size} ${unit}`;
}

/**
 * Describes the zones, names and record types that an API key, a grant or a secondary server covers.
 * @param {Record<string, any>} selection
 */
export function scope({ zones = [], names = [], trees = [], types = [], key_name, key_tree, include_private }) {
  const records = [...names.map(bare), ...trees.map((tree) => `${bare(tree)} and below`)];
  if (key_name || key_tree) records.push(`the TSIG key's name${key_tree ? " and below" : ""}`);
  const named = zones.map((zone) =>
    (zone === "." ? "all zones" : bare(zone)).replace(/^\.\.(?=.)/, "all zones in view "),
  );
  const inView = records.length > 0 && zones.some((zone) => splitZone(zone).view) ? ` in ${named.join(", ")}` : "";
  const listed = (records.length > 0 ? records : named).join(", ") || "all zones";
  const places = `${listed}${inView}${include_private ? ", including private zones" : ""}`;
  return types.length > 0 ? `${types.join(", ")} records of ${places}` : places;
}

/** @param {{ line?: number, message: string, advice?: string }} problem */
export const problemText = ({ line, message, advice }) =>
  localTimes(`${line ? `line ${line}: ` : ""}${message}${advice ? `; ${withButtons(advice)}` : ""}`);

export const warnings = (summary) => summary.diagnostics.map(problemText);
