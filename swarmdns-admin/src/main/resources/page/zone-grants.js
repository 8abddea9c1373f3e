// The grants that apply to one zone, for queries, zone transfers and dynamic updates.

import { convert, get, isOwner, send } from "./api.js";
import { changeDialog, confirmAccess, removeButton, section } from "./controls.js";
import { button, choice, field, h, news, table } from "./dom.js";
import { bare, items, scope, sentence, splitZone } from "./words.js";
import { covers } from "./zone-selection.js";

/** @import { Diagnostic, Zone } from "./api-types.js" */
/** @import { Redraw } from "./controls.js" */

/**
 * @typedef {{ keys: string[], networks: string[] }} Requester
 * @typedef {Requester & { verbs: string[], zones: string[], include_private: boolean, exception: boolean }} Grant
 * @typedef {{ number: number, grant: Grant, advice: string }} GrantInfo the number is 0 for zone metadata
 */

const OPERATIONS = [
  { verb: "QUERY", title: "Query grants", noun: "queries" },
  { verb: "TRANSFER", title: "Zone transfers", noun: "transfers" },
  { verb: "UPDATE", title: "Dynamic updates", noun: "updates" },
];

/** @param {Requester} requester */
export function clients({ keys, networks }) {
  const source = ["", "0.0.0.0/0,::/0"].includes(networks.join()) ? "all clients" : `clients in ${networks.join(", ")}`;
  return keys.length > 0 ? `${source} with the key ${keys.map(bare).join(" or ")}` : source;
}

/**
 * Refers to this view's button in place of the equivalent command.
 * @param {Zone} zone
 * @param {{ diagnostics: Diagnostic[] }} reply
 */
function withPageAdvice(zone, { diagnostics }) {
  const message = `this grant has no effect on ${zone.origin} yet, because the zone is not private`;
  const ofPage = { message, advice: 'click "Make private" under Privacy' };
  return { warnings: diagnostics.map((each) => (each.code === "grant-without-effect" ? ofPage : each)) };
}

export async function tsigKeyField() {
  /** @type {{ keys: { name: string }[] }} */
  const { keys } = await get("keys");
  return choice("TSIG key", "key", { "": "None", ...Object.fromEntries(keys.map(({ name }) => [name, bare(name)])) });
}

/**
 * @param {Zone} zone
 * @param {string} [text] names that are relative to the zone, or end with its origin
 * @returns {Promise<string[]>}
 */
async function absoluteNames(zone, text = "") {
  const { origin } = splitZone(zone.origin);
  const absolute = async (/** @type {string} */ typed) => {
    if (typed === "@") return origin;
    const [name] = (await convert({ names: [typed] })).names;
    return typed.endsWith(".") || origin === "." || `.${name}`.endsWith(`.${origin}`) ? name : name + origin;
  };
  return Promise.all(items(text).map(absolute));
}

/**
 * @param {Zone} zone
 * @param {{ verb: string, noun: string }} operation
 * @param {Redraw} again
 */
async function addGrant(zone, { verb, noun }, again) {
  const content = [
    field("Source networks", "networks", { placeholder: "any address", help: "Such as 192.0.2.53, 10.0.0.0/8." }),
    await tsigKeyField(),
    h("p.help", "With both a network and a key, a request must match both."),
    verb === "UPDATE" && [
      field("Only these names", "names", {
        placeholder: "all names",
        help: "Such as _acme-challenge.www, or @ for the apex.",
      }),
      field("Only these record types", "types", { placeholder: "all types" }),
    ],
  ];
  changeDialog({ title: `Allow ${noun}: ${bare(zone.origin)}`, content, verb: "Continue", again }, async (values) => {
    const grant = {
      verbs: [verb],
      zones: [zone.origin],
      networks: items(values.networks),
      keys: items(values.key),
      names: await absoluteNames(zone, values.names),
      types: items(values.types?.toUpperCase() ?? ""),
    };
    if (grant.keys.length + grant.networks.length === 0) throw new Error("Enter a source network or choose a key.");
    const isConfirmed = await confirmAccess(
      `${sentence(clients(grant))} will be able to ${verb.toLowerCase()} ${scope(grant)}.`,
      verb !== "QUERY" && grant.names.length === 0 && "The grant also covers the public zones below this zone.",
      verb === "UPDATE" && !values.key && "Without a TSIG key, a forged source address is enough to change records.",
    );
    return isConfirmed && withPageAdvice(zone, await send("POST", "grants", grant));
  });
}

/**
 * @param {GrantInfo} info
 * @param {Redraw} again
 */
function row({ number, grant, advice }, again) {
  const name = `${grant.exception ? "exception" : "grant"} ${number}`;
  const effect = `${grant.exception ? "denies" : "allows"} ${grant.verbs.join(" and ").toLowerCase()}`;
  const content = [
    h("p", `${sentence(name)} ${effect} for ${clients(grant)}. It will be revoked for ${scope(grant)}.`),
    grant.exception && news(["Revoking an exception widens access, because other grants then apply to these clients."]),
  ];
  const revoke = () =>
    changeDialog({ title: `Revoke ${name}`, content, verb: "Revoke", again }, () => send("DELETE", `grants/${number}`));
  return [
    [grant.exception && h("b", "Denied: "), sentence(clients(grant)), advice && news([advice])],
    number > 0 ? `${sentence(name)} for ${scope(grant)}` : "Zone metadata, set through the API",
    isOwner() && number > 0 && removeButton("Revoke", name, revoke),
  ];
}

/**
 * @param {Zone} zone
 * @param {Redraw} again
 */
export async function grantSections(zone, again) {
  /** @type {{ grants: GrantInfo[], metadata_grants: GrantInfo[], metadata_grants_omitted: number }} */
  const { grants, metadata_grants, metadata_grants_omitted } = await get("grants");
  return OPERATIONS.map((operation) => {
    // A public zone lists the query grants that would apply, so that it can become private without an outage.
    const isQuery = operation.verb === "QUERY";
    const rows = grants
      .filter(({ grant }) => covers(grant, { ...zone, private: zone.private || isQuery }))
      .concat(metadata_grants.filter(({ grant }) => grant.zones.includes(zone.origin)))
      .filter(({ grant }) => grant.verbs.includes(operation.verb))
      .map((info) => row(info, again));
    const isDormant = isQuery && !zone.private;
    return section(
      operation.title,
      isOwner() && button(`Allow ${operation.noun}`, () => addGrant(zone, operation, again)),
      isDormant && h("p.soft", "Query grants take effect when the zone becomes private."),
      rows.length > 0
        ? table(["Clients", "Source.soft", ".actions"], rows, "stacked")
        : !isDormant && h("p.soft", `No grant allows ${operation.noun}.`),
      !isQuery && metadata_grants_omitted > 0 && news(["The zone's metadata may allow clients that are not listed."]),
    );
  });
}
