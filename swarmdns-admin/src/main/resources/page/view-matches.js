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
  return list.slice(0, SHOWN_MAX).map(matchText).join(", ") + more || "no clients";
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
