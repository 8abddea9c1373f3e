// The access view: invitations, browser sessions, certificates, API keys, TSIG keys and grants.
// @ts-nocheck

import { convert, get, isOwner, me, send } from "./api.js";
import { administratorSection, joinTokenSection } from "./certificate-access.js";
import { changeDialog, confirmAccess, manualLink, none, section } from "./controls.js";
import { button, choice, copyable, dialog, domainName, field, h, heading, news, put, table } from "./dom.js";
import { bare, items, scope, sentence, when } from "./words.js";
import { clients } from "./zone-grants.js";

const PURPOSES = {
  EDITOR: "Edit the listed zones",
  READER: "Read the listed zones",
  acme: "Obtain certificates for the listed names (ACME)",
  dyndns: "Update the addresses of the listed names (dyndns2)",
  OWNER: "Full access (owner)",
};

const absolute = async (names) => (await convert({ names })).names;

/** The API refuses an empty list, because a script could send it by mistake. */
const limitedTo = (zones) => (zones.length > 0 ? { zones } : {});

function rights(purpose, names) {
  if (!["acme", "dyndns"].includes(purpose)) return { level: purpose, ...limitedTo(names) };
  if (names.length === 0) throw new Error("Enter at least one name for this kind of key.");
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
    choice("Purpose", "purpose", PURPOSES),
    field("Zones or names", "names", { placeholder: "all zones" }),
    field("Validity in days", "days", { type: "number", min: 1, placeholder: "unlimited" }),
  ];
  dialog("New API key", fields, "Create", async ({ name, purpose, names, days }) => {
    const made = await send("POST", "api-keys", {
      name: name.trim(),
      ...rights(purpose, await absolute(items(names))),
      expires_millis: days ? Date.now() + days * 86_400_000 : 0,
    });
    await again();
    dialog(`Secret of ${made.key.name}`, [
      copyable(made.secret),
      h("p", "Copy it now. It will not be shown again."),
      purpose === "dyndns"
        ? h("p", "The manual shows how to ", manualLink("api.md#dyndns-for-routers", "configure a router"), ".")
        : h(
            "p",
            `In your client, choose the provider PowerDNS with the API URL ${new URL(".", location.href).href.slice(0, -1)}. The manual has `,
            manualLink("api.md#clients", "examples for common clients"),
            ".",
          ),
    ]);
  });
}

function invite(again) {
  const fields = [
    field("Name or email address", "name", { required: true, help: "Shown as the author in zone histories." }),
    choice("Level", "level", {
      EDITOR: "Editor: can change zones",
      READER: "Reader: can view zones",
      OWNER: "Owner: full access to the cluster",
    }),
    field("Zones", "zones", { placeholder: "all zones", help: "Each zone includes the zones below it." }),
    field("Days of access", "days", { type: "number", min: 1, max: 365, value: 30, required: true }),
  ];
  dialog("Invite a colleague", fields, "Create link", async ({ name, level, zones, days }) => {
    if (level === "OWNER" && zones.trim()) throw new Error("An owner has access to all zones. Choose another level.");
    const { key, secret } = await send("POST", "api-keys", {
      purpose: "LINK",
      name: name.trim(),
      level,
      ...limitedTo(await absolute(items(zones))),
      expires_millis: Date.now() + days * 86_400_000,
    });
    await again();
    dialog(`Invitation for ${name.trim()}`, [
      copyable(`${location.origin}${location.pathname}#/invitation/${secret}`),
      h(
        "p",
        `Send this link privately. It works once, expires ${when(key.expires_millis)}, and will not be shown again.`,
      ),
    ]);
  });
}

function presence(key) {
  if (key.name === me.name) return "You, in this browser";
  if (key.purpose === "LINK")
    return key.invited_by ? `Invited by ${key.invited_by}, not accepted yet` : "Sign-in link, not used yet";
  return `Signed in ${when(key.created_millis)}${key.invited_by && `, invited by ${key.invited_by}`}`;
}

const showSecret = ({ name, algorithm, key }) => dialog(`Secret of ${name} (${algorithm})`, copyable(key));

export function newTsigKey(again) {
  const fields = [
    field("Name", "name", { required: true }),
    field("Algorithm", "algorithm", { value: "hmac-sha256" }),
    field("Secret in Base64", "key", { placeholder: "generate one" }),
  ];
  dialog("New TSIG key", fields, "Create", async (values) => {
    const [name] = await absolute([values.name]);
    const made = await send("POST", "tsigkeys", { ...values, name });
    await again();
    showSecret(made);
  });
}

function newGrant(again) {
  const fields = [
    choice("Operation", "verb", {
      TRANSFER: "Zone transfer",
      UPDATE: "Dynamic update",
      NOTIFY: "NOTIFY",
      QUERY: "Query of a private zone",
    }),
    field("Zones", "zones", { placeholder: "all zones" }),
    field("TSIG keys", "keys", { help: "Requests must be signed with one of these keys." }),
    field("Source networks", "networks", { help: "Requests must come from one of these networks." }),
  ];
  changeDialog({ title: "New grant", content: fields, verb: "Continue", again }, async (values) => {
    const [zones, keyNames, networks] = [values.zones, values.keys, values.networks].map(items);
    if (keyNames.length + networks.length === 0) throw new Error("Enter at least one TSIG key or source network.");
    const grant = {
      verbs: [values.verb],
      zones: zones.length > 0 ? await absolute(zones) : ["."],
      keys: keyNames,
      networks,
    };
    const consequence = `${sentence(clients(grant))} will be able to ${values.verb.toLowerCase()} ${scope(grant)}.`;
    return (await confirmAccess(consequence)) && send("POST", "grants", grant);
  });
}

export async function keys({ again }) {
  const [methods, api, { grants }, { admins }, tokens] = await Promise.all([
    get("/api/sign-in"),
    isOwner() && get("api-keys"),
    get("grants"),
    get("admins"),
    isOwner() && joinTokenSection(again),
  ]);
  const revoke = (name, path, warnings = []) =>
    isOwner() &&
    button(
      "Revoke",
      () =>
        dialog(
          `Revoke ${name}`,
          [h("p", "This takes effect immediately on all nodes."), news(warnings)],
          "Revoke",
          () => send("DELETE", path).then(again),
        ),
      "bare.danger",
      `Revoke ${name}`,
    );
  const list = (title, empty, add, columns, rows) =>
    section(title, isOwner() && add, rows.length > 0 ? table([...columns, ".actions"], rows, "stacked") : empty);
  const otherAccess = (person) =>
    admins
      .filter(({ name }) => name === person)
      .map(({ name }) => `${name} also has a certificate, and can sign in again until you revoke that too.`);
  const tsigSection = (tsig) =>
    list(
      "TSIG keys",
      none("A TSIG key signs zone transfers or dynamic updates", "transfer-key"),
      button("New TSIG key", () => newTsigKey(again)),
      ["Name.name", "Algorithm.wide"],
      tsig.map((key) => [
        domainName(bare(key.name)),
        key.algorithm,
        [
          isOwner() && button("Show secret", () => get(`tsigkeys/${key.id}`).then(showSecret), "bare"),
          revoke(key.name, `tsigkeys/${key.id}`),
        ],
      ]),
    );
  // Listing TSIG keys requires a leader, so the view does not wait for them for long.
  const tsigPanel = h("div.panel", section("TSIG keys", false, h("p.soft", "Waiting for the cluster's leader…")));
  const loading = get("tsigkeys")
    .then(tsigSection, (error) => section("TSIG keys", false, h("p.soft", `Not available: ${error.message}.`)))
    .then((content) => put(tsigPanel, content));
  await Promise.race([loading, new Promise((resolve) => setTimeout(resolve, 1000))]);
  const time = (millis) => (millis > 0 ? when(millis) : "never");
  const may = (key) => `${sentence(key.level.toLowerCase())} for ${scope(key)}`;
  return [
    h(
      "div.head",
      heading("Access"),
      isOwner() &&
        h(
          "div.push",
          button("Invite a colleague", () => invite(again), "main"),
        ),
    ),
    api &&
      list(
        "Browser sessions",
        none("An invitation gives a colleague access in the browser", "kim@example.org"),
        false,
        ["Name.name", "Access", "Expires.wide"],
        api.keys
          .filter((key) => key.purpose !== "PROGRAM")
          .toSorted((a, b) => a.created_by.localeCompare(b.created_by))
          .map((key) => [
            [key.created_by, h("p.help", presence(key))],
            may(key),
            time(key.expires_millis),
            revoke(
              `the ${key.purpose === "SESSION" ? "session" : key.invited_by ? "invitation" : "sign-in link"} of ${key.created_by}`,
              `api-keys/${key.name}`,
              otherAccess(key.created_by),
            ),
          ]),
      ),
    administratorSection(admins, again),
    api &&
      list(
        "API keys",
        none("An API key gives a program access to some zones or names", "certbot"),
        button("New API key", () => newApiKey(again)),
        ["Name.name", "Access", "Created by.wide", "Last used.wide", "Expires.wide"],
        api.keys
          .filter((key) => key.purpose === "PROGRAM")
          .map((key) => [
            key.name,
            may(key),
            key.created_by,
            time(key.used_millis),
            time(key.expires_millis),
            revoke(key.name, `api-keys/${key.name}`),
          ]),
      ),
    tsigPanel,
    list(
      "Grants",
      none("A grant allows an operation for a network or a TSIG key", "transfer example.org from 192.0.2.53"),
      button("New grant", () => newGrant(again)),
      ["Client", "Operation", "Scope"],
      grants.map(({ number, grant }) => [
        [
          grant.keys.map(bare).join(" or ") || "any client",
          grant.networks.length > 0 && ` from ${grant.networks.join(", ")}`,
        ],
        `${grant.exception ? "deny " : ""}${grant.verbs.join(", ").toLowerCase()}`,
        scope(grant),
        revoke(`grant ${number}`, `grants/${number}`),
      ]),
    ),
    tokens,
    h(
      "p.footnote.more",
      methods.openid &&
        "Each node's configuration admits the users of OpenID Connect, so they can sign in again after a revocation. ",
      "Users of a primary node's Unix socket have full access.",
    ),
  ];
}
