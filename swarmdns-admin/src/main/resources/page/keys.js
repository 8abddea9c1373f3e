// Who may do what?

import { get, isOwner, send } from "./api.js";
import { button, choice, copyable, dialog, field, h, heading, panel, table } from "./dom.js";
import * as typed from "./typed.js";
import { bare, scope, when } from "./words.js";

const PURPOSES = {
  EDITOR: "edit these zones",
  READER: "read these zones",
  acme: "get certificates for these names",
  dyndns: "set the addresses of these names",
  OWNER: "do everything",
};

function rights(purpose, names) {
  if (!["acme", "dyndns"].includes(purpose)) return { level: purpose, zones: names };
  if (names.length === 0) throw new Error("For which names?");
  return purpose === "acme"
    ? {
        level: "EDITOR",
        types: ["TXT"],
        names: names.map((name) => `_acme-challenge.${name.replace(/^(\*|_acme-challenge)\./, "")}`),
      }
    : { level: "EDITOR", types: ["A", "AAAA"], names };
}

function newApiKey(again) {
  const fields = [
    field("Name", "name", { required: true }),
    choice("It may", "purpose", PURPOSES),
    field("Zones or names; none: every zone", "names"),
    field("Days until it ends; none: never", "days", { type: "number", min: 1 }),
  ];
  dialog("New API key", fields, "Create", async ({ name, purpose, names, days }) => {
    const made = await send("POST", "api-keys", {
      name: name.trim(),
      ...rights(purpose, typed.list(names).map(typed.name)),
      expires_millis: days ? Date.now() + days * 86_400_000 : 0,
    });
    await again();
    dialog(`The secret of ${made.key.name}`, [copyable(made.secret), h("p", "It is shown this one time.")]);
  });
}

const showSecret = ({ name, algorithm, key }) => dialog(`The secret of ${name} (${algorithm})`, copyable(key));

function newTsigKey(again) {
  const fields = [
    field("Name", "name", { required: true }),
    field("Algorithm", "algorithm", { value: "hmac-sha256" }),
    field("Secret; none: one is made", "key"),
  ];
  dialog("New TSIG key", fields, "Create", async (values) => {
    const made = await send("POST", "tsigkeys", { ...values, name: typed.name(values.name) });
    await again();
    showSecret(made);
  });
}

function newGrant(again) {
  const fields = [
    choice("To", "verb", { TRANSFER: "transfer", UPDATE: "update", NOTIFY: "notify" }),
    field("Zones; none: every zone", "zones"),
    field("With one of these TSIG keys", "keys"),
    field("And from one of these networks", "networks"),
  ];
  dialog("New grant", fields, "Grant", async (values) => {
    const [zones, keyNames, networks] = [values.zones, values.keys, values.networks].map(typed.list);
    if (keyNames.length + networks.length === 0) throw new Error("For whom? Name a key or a network.");
    const { advice } = await send("POST", "grants", {
      verbs: [values.verb],
      zones: zones.map(typed.name),
      keys: keyNames,
      networks,
    });
    await again();
    if (advice) dialog("Granted", h("p", advice));
  });
}

export async function keys({ again }) {
  const [api, tsig, { grants }] = await Promise.all([isOwner() && get("api-keys"), get("tsigkeys"), get("grants")]);
  const revoke = (name, path) =>
    isOwner() &&
    button(
      "Revoke",
      () =>
        dialog(`Revoke ${name}`, h("p", "That counts at once, at every node."), "Revoke", () =>
          send("DELETE", path).then(again),
        ),
      "bare",
      `Revoke ${name}`,
    );
  const section = (title, columns, rows) =>
    panel(title, rows.length > 0 ? table([...columns, ".actions"], rows) : h("p.soft", "None."));
  const time = (millis) => (millis > 0 ? when(millis) : "never");
  const may = (key) => `${key.level.toLowerCase()} of ${scope(key)}`;
  const having = (purpose) => api.keys.filter((key) => key.purpose === purpose);
  return [
    h(
      "div.head",
      heading("Keys and rights"),
      isOwner() &&
        h(
          "div.push",
          button("New grant", () => newGrant(again)),
          button("New TSIG key", () => newTsigKey(again)),
          button("New API key", () => newApiKey(again), "main"),
        ),
    ),
    api &&
      section(
        "API keys",
        ["Name.name", "Is", "Made by.wide", "Last used.wide", "Ends.wide"],
        having("PROGRAM").map((key) => [
          key.name,
          may(key),
          key.created_by,
          time(key.used_millis),
          time(key.expires_millis),
          revoke(key.name, `api-keys/${key.name}`),
        ]),
      ),
    section(
      "TSIG keys",
      ["Name.name", "Algorithm.wide"],
      tsig.map((key) => [
        key.name,
        key.algorithm,
        [
          isOwner() && button("Show secret", () => get(`tsigkeys/${key.id}`).then(showSecret), "bare"),
          revoke(key.name, `tsigkeys/${key.id}`),
        ],
      ]),
    ),
    section(
      "What others may do by DNS",
      ["Who", "May", "What"],
      grants.map(({ number, grant }) => [
        [
          grant.keys.map(bare).join(" or ") || "anybody",
          grant.networks.length > 0 && ` from ${grant.networks.join(", ")}`,
        ],
        `${grant.exception ? "not " : ""}${grant.verbs.join(", ").toLowerCase()}`,
        scope(grant),
        revoke(`grant ${number}`, `grants/${number}`),
      ]),
    ),
    api &&
      section(
        "Signed in to this page",
        ["Who.name", "Is", "Ends.wide"],
        having("SESSION").map((key) => [
          key.created_by,
          may(key),
          time(key.expires_millis),
          revoke(`the session of ${key.created_by}`, `api-keys/${key.name}`),
        ]),
      ),
  ];
}
