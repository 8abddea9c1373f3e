// Converts the match list of a view to text and back.

import { bare } from "./words.js";

/** @import { ViewMatch } from "./api-types.js" */

/** @param {ViewMatch} match */
export function matchText({ network, key, negated }) {
  const conditions = [network, key && `key ${bare(key)}`].filter(Boolean).join(" ") || "any";
  return negated ? `not ${conditions}` : conditions;
}

/** A view can list thousands of networks. */
const SHOWN_MAX = 20;

/** @param {ViewMatch[]} list */
export function matchSummary(list) {
  const more = list.length > SHOWN_MAX ? ` and ${list.length - SHOWN_MAX} more` : "";
  const shown = list.slice(0, SHOWN_MAX);
  const firstIncluded = shown.findIndex(({ negated }) => !negated);
  const included = shown.slice(firstIncluded);
  // The first matching element decides, so only exclusions at the start apply to all other elements.
  if (more || firstIncluded < 1 || included.some(({ negated }) => negated))
    return shown.map(matchText).join("; ") + more || "no clients";
  const excluded = shown.slice(0, firstIncluded).map((match) => matchText({ ...match, negated: false }));
  return `${included.map(matchText).join(", ")}, except ${excluded.join(", ")}`;
}

/** @param {string} text */
function parseMatch(text) {
  const condition = text.replace(/^(not\s+|!\s*)/i, "");
  const parts = condition.match(/^(?:any|key\s+(\S+)|([\da-f.:/]+)(?:\s+key\s+(\S+))?)$/i);
  if (!parts) throw new Error(`Cannot read "${text}". Enter a network, "key NAME", both, or "any" on each line.`);
  const [, keyAlone = "", network = "", key = keyAlone] = parts;
  return { network, key, negated: condition !== text };
}

/**
 * Only line breaks separate the elements, because "not A, B" would be ambiguous.
 * @param {string} text
 */
export const parseMatches = (text) =>
  text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean)
    .map(parseMatch);
