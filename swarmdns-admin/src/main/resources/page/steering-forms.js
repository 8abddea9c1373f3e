// The dialogs of the steering view.

import { convert, get, me, query, seesAll, send } from "./api.js";
import { choice, dialog, field, h, news, put, STAY_OPEN } from "./dom.js";
import { bare, items, when } from "./words.js";

export const MODES = {
  ALL: "All healthy targets",
  WEIGHTED: "One healthy target, at random by weight",
  HASHED: "One healthy target, by the client's network",
};

const COLLECTIONS = { pool: "pools", policy: "steering-policies" };

const path = (kind, { name, zone }, rest = "") =>
  `${COLLECTIONS[kind]}/${encodeURIComponent(name)}${rest}${query({ zone })}`;

const lines = (text) =>
  text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);

const absolute = async (name) => (await convert({ names: [name] })).names[0];

/** Sets the value of a field or a choice. */
function filled(element, value) {
  element.querySelector(".field").value = value;
  return element;
}

const area = (label, name, attributes, rows) =>
  filled(field(label, name, { rows: 4, ...attributes }, "textarea"), rows.join("\n"));

const checkbox = (label, name, checked) => h("label.ask", h("input", { type: "checkbox", name, checked }), ` ${label}`);

/** @param value 0 or undefined for the node's default */
const numeric = (label, name, value, step = 1) =>
  field(label, name, { type: "number", min: step, step, placeholder: "default", value: value || undefined });

/**
 * Opens the dialog that creates or replaces a pool or a policy. The node rejects the change if someone else has
 * changed the old definition meanwhile.
 * @param read converts the values of the fields to the new definition
 */
function edit(kind, old, fields, read, done) {
  const identity = h(
    "div.pair",
    field("Name", "name", { required: true }),
    field("Owning zone", "zone", {
      placeholder: "none: usable in all zones",
      required: !seesAll(),
      value: me.zones[0],
    }),
  );
  const title = old ? `Edit ${kind} ${old.name}` : `New ${kind}`;
  dialog(
    title,
    [
      !old && identity,
      fields,
      old && checkbox("Allow the records to gain or lose IPv4 or IPv6 (--change-types)", "change_types"),
    ],
    old ? "Save" : "Create",
    async (values) => {
      const id = old ?? { name: values.name.trim(), zone: values.zone.trim() && (await absolute(values.zone)) };
      const reply = await send("PUT", path(kind, id), {
        [kind]: read(values),
        mode: old ? "REPLACE_ONLY" : "CREATE_ONLY",
        expected: old,
        change_types: Boolean(values.change_types),
      });
      await done(reply);
    },
  );
}

function checkFields(check = {}) {
  const help = "tcp://:PORT, tls://NAME:PORT, http(s)://HOST/PATH or dns:///NAME. The connection goes to the target.";
  return [
    field("Health check", "url", { value: check.url, placeholder: "none", help }),
    h(
      "details",
      h("summary", "Options of the health check"),
      h(
        "div.pair",
        numeric("Interval in seconds", "interval", check.interval_millis / 1000, 0.001),
        numeric("Timeout in seconds", "timeout", check.timeout_millis / 1000, 0.001),
        numeric("Successes until up", "rise", check.rise),
        numeric("Failures until down", "fall", check.fall),
        field("Expected status codes", "status", { value: check.expect_status?.join(" "), placeholder: "200 to 299" }),
        field("Expected text", "text", { value: check.expect_text }),
        field("User-Agent", "agent", { value: check.user_agent, placeholder: "default" }),
        field("TLS server name (SNI)", "sni", { value: check.server_name, placeholder: "the URL's host" }),
      ),
      checkbox("Accept any certificate", "insecure", check.insecure),
      checkbox("Follow redirects on the same target", "redirects", check.follow_redirects),
    ),
  ];
}

const readCheck = (values) => ({
  url: values.url.trim(),
  interval_millis: Math.round(values.interval * 1000),
  timeout_millis: Math.round(values.timeout * 1000),
  rise: Number(values.rise),
  fall: Number(values.fall),
  expect_status: items(values.status),
  expect_text: values.text,
  user_agent: values.agent.trim(),
  server_name: values.sni.trim(),
  insecure: Boolean(values.insecure),
  follow_redirects: Boolean(values.redirects),
});

/** A target keeps its forced state and its check address. */
function readTarget(line, old) {
  const [, address, weight] = line.match(/^([^\s=]+)(?:[\s=]+(\d+))?$/) ?? [];
  if (!address) throw new Error(`"${line}" is not a target. Enter an address or a host name, and optionally a weight.`);
  const known = old?.targets.find((target) => bare(target.address) === bare(address).toLowerCase());
  return { ...known, address, weight };
}

export function editPool(old, done) {
  const help = "One address or host name per line, optionally followed by a weight.";
  const targets = old?.targets.map(({ address, weight = 1 }) => (weight === 1 ? address : `${address} ${weight}`));
  const fields = [
    area("Targets", "targets", { required: true, placeholder: "192.0.2.1 90\n192.0.2.2 10", help }, targets ?? []),
    h(
      "div.pair",
      filled(choice("Answers contain", "mode", MODES), old?.mode ?? "ALL"),
      numeric("Minimum of healthy targets", "minimum", old?.min_healthy),
    ),
    checkFields(old?.check),
  ];
  const read = (values) => ({
    targets: lines(values.targets).map((line) => readTarget(line, old)),
    mode: values.mode,
    min_healthy: Number(values.minimum),
    check: values.url.trim() ? readCheck(values) : undefined,
  });
  edit("pool", old, fields, read, done);
}

function readRule(line) {
  const [, match, pools] = line.match(/^(\S+)\s+(.+)$/) ?? [];
  if (!match) throw new Error(`The rule "${line}" names no pool. Enter a condition, a space and the pools.`);
  return { match, pools: items(pools) };
}

export function editPolicy(old, done) {
  const help =
    "One rule per line: a condition, then the pools in order of preference. The first matching rule applies. " +
    "Conditions test network, continent, country, subdivision or the node's region; join several with +.";
  const rules = old?.rules.map(({ match, pools }) => `${match} ${pools.join(",")}`);
  const fields = [
    area("Rules", "rules", { placeholder: "continent=EU eu,us\nnetwork=203.0.113.0/24 us", help }, rules ?? []),
    field("Default pools", "pools", { required: true, value: old?.default_pools.join(","), placeholder: "us,eu" }),
  ];
  const read = (values) => ({ rules: lines(values.rules).map(readRule), default_pools: items(values.pools) });
  edit("policy", old, fields, read, done);
}

export function remove(kind, spec, done) {
  const text = h("p", `A ${kind} can be deleted only while nothing uses it.`);
  dialog(`Delete ${kind} ${spec.name}`, text, "Delete", () => send("DELETE", path(kind, spec)).then(done));
}

export function setState(pool, target, done) {
  const states = { AUTO: "Decided by the health check", DOWN: "Forced down", UP: "Forced up" };
  const fields = filled(choice("State", "state", states), target.state);
  dialog(`${target.address} in pool ${pool.name}`, fields, "Save", ({ state }) =>
    send("POST", path("pool", pool, "/state"), { target: target.address, state }).then(done),
  );
}

/** @param name the name of a pool, or an address */
export function drain(name, zone, done) {
  const help = "An address is drained in every pool. Resolvers keep their answers for the TTL.";
  const fields = [
    field("Reason", "reason", { required: true, maxlength: 200, help }),
    field("Duration in minutes", "minutes", { type: "number", min: 1, placeholder: "until it is ended" }),
  ];
  dialog(`Drain ${name}`, fields, "Drain", ({ reason, minutes }) =>
    send("POST", `drain${query({ zone })}`, { targets: [name], reason, duration_seconds: minutes * 60 }).then(done),
  );
}

export function undrain({ pool, address, zone, node, reason }, done) {
  dialog(`End the drain of ${pool || address}`, h("p", `The reason was: ${reason}`), "End drain", () =>
    send("POST", `undrain${query({ zone })}`, { targets: [pool || address], this_node: Boolean(node) }).then(done),
  );
}

const aliasState = ({ target, addresses, error, error_since_millis }) => [
  h("p", `ALIAS of ${bare(target)}, with ${addresses.join(", ") || "no addresses"}.`),
  error && news([`The lookup began to fail ${when(error_since_millis)}: ${error}`], "wrong"),
];

const explanation = ({ alias, zone, view, skipped, owner, record, location, rule, match, scope, pools, warnings }) => [
  h("p", `Zone ${bare(zone)} answers in ${view ? `view ${view}` : "the default view"}.`),
  skipped.map((reason) => h("p", reason)),
  owner
    ? [
        h("p", h("code", `${bare(owner)} ${record}`)),
        h("p", `Rule ${rule} applies: ${match}. ${location && `Client location: ${location}. `}ECS scope: /${scope}.`),
      ]
    : h("p", "The name is not steered."),
  alias && aliasState(alias),
  news(warnings),
  pools.map(({ name, reason, targets }) => [
    h("p", h("b", `Pool ${name}`), `: ${reason}`),
    targets.map(({ address, chosen, reason }) =>
      h(chosen ? "div" : "div.soft", h("code", address), `: ${chosen ? "chosen" : "not chosen"}; ${reason}`),
    ),
  ]),
];

export function explain() {
  const outcome = h("div", { role: "status" });
  const fields = h(
    "div.pair",
    field("Name", "name", { required: true, placeholder: "shop.example.org" }),
    choice("Type", "type", { A: "A", AAAA: "AAAA", CNAME: "CNAME" }),
    field("Client address", "client", { placeholder: "203.0.113.9" }),
    field("Region of the node", "region", { placeholder: "this node's region" }),
  );
  dialog("Explain an answer", [fields, outcome], "Explain", async ({ name, type, client, region }) => {
    put(outcome);
    const asked = { name: await absolute(name), type, client: client.trim(), region: region.trim() };
    put(outcome, explanation(await get(`explain${query(asked)}`)));
    return STAY_OPEN;
  });
}
