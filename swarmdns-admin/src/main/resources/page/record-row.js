// Renders one row of the record table, including its uncommitted changes.
// @ts-nocheck

import { button, domainName, h, put } from "./dom.js";
import { DNSSEC_TYPES } from "./record-list.js";
import { bare, count, rate, relative, ttl, unicodeName, when } from "./words.js";

const FOLDED_CHARACTERS = 100;

/** The name in the NS and SOA records of a zone that an API client has left without these records. */
const PLACEHOLDER = "placeholder.swarmdns.invalid.";

/** The long values that the user has unfolded. They stay unfolded when the table is redrawn. */
const unfolded = new Set();

const STATE_LABELS = { added: "added", changed: "changed", gone: "deleted" };

export function state({ was, now }) {
  if (was === now) return "";
  if (!was) return "added";
  return now ? "changed" : "gone";
}

const typeMark = (type) => h("span.type-mark", type);

function folded(data) {
  if (data.length < FOLDED_CHARACTERS * 1.4) return data;
  const text = h("span");
  const toggle = button("", () => show(!unfolded.has(data)), "bare");
  const show = (isUnfolded) => {
    unfolded[isUnfolded ? "add" : "delete"](data);
    put(text, isUnfolded ? `${data} ` : `${data.slice(0, FOLDED_CHARACTERS)}… `);
    put(toggle, isUnfolded ? "Show less" : "Show all");
  };
  show(unfolded.has(data));
  return [text, toggle];
}

/** Returns the program that maintains a record, as far as the record reveals it. */
function managerOf({ owner, type, data, rrset }) {
  if (rrset.managed_for) return "the cluster";
  if (type === "TXT" && `.${owner}`.includes("._acme-challenge.")) return "an ACME client";
  if (type === "TXT" && data.includes("heritage=external-dns")) return "ExternalDNS";
  if (rrset.by_update) return "dynamic updates";
  return DNSSEC_TYPES.includes(type) && "a DNSSEC signer";
}

const managerHint = ({ rrset }, manager) =>
  rrset.managed_for
    ? `This record follows the zone ${bare(rrset.managed_for)}, so change it there.`
    : `This change may be overwritten by ${manager}.`;

/** Shows the records that the cluster derives from a POOL, STEER, LUA or ALIAS record. */
function served({ type, disabled, rrset }) {
  if (disabled || !["ALIAS", "LUA", "POOL", "STEER"].includes(type)) return false;
  if (rrset.served.length === 0) return h("div.hint", "No addresses are served yet.");
  const label = ["LUA", "STEER"].includes(type) ? "Default answer" : "Current addresses";
  return h("div.comment", `${label}: ${rrset.served.join(", ")} `, h("span.tag", "managed by the cluster"));
}

/** Queries are counted for a whole RRset, so only its first row shows them. */
const isFirstServed = ({ data, rrset }) => rrset.entries.find(({ disabled }) => !disabled)?.data === data;

function usageOf({ usage }) {
  if (!usage) return false;
  if (usage.last_query_millis > 0) {
    const last = when(Math.min(usage.last_query_millis, Date.now()));
    return h(
      "span",
      { title: `Last query ${last}` },
      usage.queries_per_minute >= 1 ? `${rate(usage.queries_per_minute)}/min` : last,
    );
  }
  if (usage.required) return "required";
  return ["none", usage.added_millis > 0 && h("div", `added ${when(usage.added_millis)}`)];
}

/** The other records of an RRset would still answer its queries. */
function inUseHint({ usage, entries }) {
  const isBusy = entries.length === 1 && usage?.queries_per_minute >= 1;
  return (
    isBusy && h("div.hint", `This record receives ${count(usage.queries_per_minute, "query", "queries")} per minute.`)
  );
}

function overrideTag(text, rrset, origin, reset) {
  const label = `Reset ${relative(rrset.owner, origin)} ${rrset.type}`;
  return [" ", h("span.tag.tilde", text), reset && button("Reset", () => reset(rrset), "bare", label)];
}

/** Renders an RRset that an overlay hides. */
export function hiddenRow(rrset, origin, reset) {
  return h(
    "tr",
    h("td.name", domainName(relative(rrset.owner, origin))),
    h("td.type", typeMark(rrset.type)),
    h("td.ttl"),
    h("td.data", overrideTag("hidden in this view", rrset, origin, reset)),
    h("td.usage"),
    h("td.actions"),
  );
}

/** @param actions the callbacks `edit`, `set` and `reset`; undefined if the zone is read-only */
export function recordRow(row, origin, hints, actions) {
  const { was, now } = row;
  const record = now ?? was;
  const both = (text, render = (value) => value) => [
    was && now && text(was) !== text(now) && h("del", render(text(was))),
    render(text(record)),
  ];
  const label = `${relative(record.owner, origin)} ${record.type} ${record.data}`;
  const manager = was && managerOf(was);
  const unicode = record.data
    .split(" ")
    .filter((word) => unicodeName(word) !== word)
    .map(unicodeName);
  const remarks = [...unicode, record.comment].filter(Boolean);
  const otherwise = () => actions.set({ ...now, data: now.other, other: undefined });
  return h(
    `tr.${state(row)}`,
    { "data-id": row.id, ondblclick: () => now && actions?.edit() },
    h(
      "td.name",
      both(({ owner }) => relative(owner, origin), domainName),
      state(row) && [" ", h("span.comment", STATE_LABELS[state(row)])],
    ),
    h(
      "td.type",
      both(({ type }) => type, typeMark),
    ),
    h(
      "td.ttl.soft",
      both((each) => ttl(each.ttl)),
    ),
    h(
      record.disabled ? "td.data.soft" : "td.data",
      now && now.data !== was?.data ? both(({ data }) => data) : folded(record.data),
      record.disabled && [" ", h("span.tag", "disabled")],
      manager && [" ", h("span.tag", `managed by ${manager}`)],
      was?.rrset.overridden && overrideTag("override", was.rrset, origin, actions?.reset),
      was === now && served(was),
      was?.comment && now && was.comment !== now.comment && h("del.comment", was.comment),
      remarks.length > 0 && h("div.comment", remarks.join(" · ")),
      manager && state(row) && h("div.hint", managerHint(was, manager)),
      state(row) === "gone" && inUseHint(was.rrset),
      now?.data.startsWith(PLACEHOLDER) && h("div.hint", "This is a placeholder. Replace it with a real name server."),
      now?.other && h("div.comment", "Read as an absolute name. ", button(`Use ${now.other}`, otherwise, "bare")),
      now?.warnings?.map((text) => h("div.hint", text)),
      hints,
    ),
    h("td.num.soft.usage", was && !was.disabled && isFirstServed(was) && usageOf(was.rrset)),
    h(
      "td.actions",
      actions && [
        now && button("Edit", actions.edit, "bare", `Edit ${label}`),
        state(row)
          ? button("Revert", () => actions.set(was), "bare", `Revert ${label}`)
          : record.type !== "SOA" && button("Delete", () => actions.set(undefined), "bare.soft", `Delete ${label}`),
      ],
    ),
  );
}
