// The steering view: pools with the live health of their targets, and steering policies. Loaded on demand.

import { events, get, mayEdit, subscribe } from "./api.js";
import { obstacle } from "./banner.js";
import { none } from "./controls.js";
import { button, dot, h, heading, news, table, update } from "./dom.js";
import { drain, editPolicy, editPool, explain, MODES, remove, setState, undrain } from "./steering-forms.js";
import { bare, count, ttl, when } from "./words.js";

const POOLS_SHOWN = 50;

/** How often relative times, such as "just now", are updated. */
const REDRAW_MILLIS = 15_000;

const label = ({ name, zone }) => (zone ? `${name} of ${bare(zone)}` : name);
const isDown = ({ up, pending }) => !up && !pending;

function verdict(pools, drains) {
  const targets = pools.flatMap((pool) => pool.targets);
  const down = targets.filter(isDown).length;
  if (targets.length === 0) return "No pools yet";
  if (down > 0)
    return [dot("wrong"), `${down} of ${count(targets.length, "target")} ${down === 1 ? "is" : "are"} down`];
  if (drains.length > 0) return [dot("waits"), `${count(drains.length, "drain")} in effect`];
  const isWaiting = targets.some(({ pending }) => pending);
  return isWaiting ? [dot("unknown"), "Waiting for the first health checks"] : [dot(), "All targets are up"];
}

function state(target, status) {
  if (status.drained) return [dot("waits"), isDown(status) ? "drained, and down" : "drained"];
  if (target.state !== "AUTO") return [dot("waits"), `forced ${target.state.toLowerCase()}`];
  if (status.pending) return [dot("waits"), "no result yet"];
  const since = status.since_millis > 0 && h("span.soft", ` (changed ${when(status.since_millis)})`);
  return [dot(status.up ? "" : "wrong"), status.up ? "up" : "down", since];
}

/** @param alike the results of the nodes that agree */
function result(alike) {
  const [{ up, pending, last_error }] = alike;
  const [colour, word] = pending ? ["waits", "no result"] : up ? ["", "up"] : ["wrong", "down"];
  return h(
    "div",
    dot(colour),
    `${alike.map(({ node, region }) => (region ? `${region} (${node})` : node)).join(", ")}: ${word}`,
    last_error && h("span.soft", up ? `; last error: ${last_error}` : `; ${last_error}`),
  );
}

const results = (all) =>
  [...Map.groupBy(all, ({ up, pending, last_error }) => `${up} ${pending} ${last_error}`).values()].map(result);

const summary = ({ mode, min_healthy }, check) => [
  `Answers contain ${MODES[mode].toLowerCase()}.`,
  min_healthy > 1 && ` At least ${min_healthy} targets must be up.`,
  check ? ` Checked with ${check.url} every ${ttl(check.interval_millis / 1000)}.` : " No health check.",
];

class SteeringView {
  #pools = [];
  #policies = [];
  #drains = [];
  #eventCount = 0;
  #title = heading();
  #warnings = h("div");
  #drainPanel = h("div.panel");
  #poolPanels = h("div.panel");
  #policyPanel = h("div.panel");
  #filter = h("input.field", {
    type: "search",
    placeholder: "Filter",
    "aria-label": "Filter pools and policies",
    oninput: () => this.draw(),
  });

  /** Discards the responses if an event overtakes them. Any later change causes another event. */
  reload = async (reply) => {
    update(this.#warnings, news(reply?.warnings ?? []));
    const eventCount = this.#eventCount;
    const [{ pools, drains }, { policies }] = await Promise.all([get("pools"), get("steering-policies")]);
    if (eventCount === this.#eventCount) this.#show({ pools, policies, drains });
  };

  onEvent = ({ detail }) => {
    this.#eventCount++;
    this.#show(detail);
  };

  #show({ pools, policies, drains }) {
    this.#drains = drains;
    this.#pools = pools;
    this.#policies = policies;
    this.draw();
  }

  draw() {
    const text = this.#filter.value.trim().toLowerCase();
    const matches = (...words) => words.join(" ").toLowerCase().includes(text);
    const pools = this.#pools.filter(({ pool }) => matches(label(pool), ...pool.targets.map(({ address }) => address)));
    // Pools keep their places when their health changes, unless a failed pool would not be shown.
    if (pools.length > POOLS_SHOWN) pools.sort((a, b) => b.targets.some(isDown) - a.targets.some(isDown));
    this.#filter.hidden = !text && this.#pools.length < 5;
    update(
      this.#title,
      obstacle.isUnknown ? "The state of the targets is unknown" : verdict(this.#pools, this.#drains),
    );
    this.#drainPanel.hidden = this.#drains.length === 0;
    update(this.#drainPanel, this.#drainTable());
    this.#poolPanels.classList.toggle("outdated", Boolean(obstacle.isUnknown));
    update(
      this.#poolPanels,
      this.#pools.length === 0 &&
        h("p.empty", "A pool is a set of servers with a health check. POOL and STEER records answer with its targets."),
      pools.slice(0, POOLS_SHOWN).map((info) => this.#pool(info)),
      pools.length > POOLS_SHOWN &&
        h("p.soft", `Use the filter to see ${count(pools.length - POOLS_SHOWN, "more pool")}.`),
    );
    update(this.#policyPanel, this.#policyTable(this.#policies.filter((policy) => matches(label(policy)))));
  }

  /** A button can outlive the definition that it was drawn for, so it looks up the current one. */
  #actions(kind, spec, edit, all) {
    const current = () => all().find((each) => label(each) === label(spec));
    return (
      mayEdit() && [
        button("Edit", () => edit(current(), this.reload), "bare", `Edit ${kind} ${label(spec)}`),
        button("Delete", () => remove(kind, spec, this.reload), "bare.danger", `Delete ${kind} ${label(spec)}`),
      ]
    );
  }

  #drainButton(name, pool, description) {
    return mayEdit() && button("Drain", () => drain(name, pool.zone, this.reload), "bare", `Drain ${description}`);
  }

  #drainTable() {
    const rows = this.#drains.map((each) => {
      const name = label({ name: each.pool ? `pool ${each.pool}` : each.address, zone: each.zone });
      return [
        [name, each.node && h("span.soft", ` only at ${each.node}`)],
        each.reason,
        `${when(each.since_millis)} by ${each.author}`,
        each.until_millis > 0 ? `until ${new Date(Number(each.until_millis)).toLocaleString()}` : "until it is ended",
        mayEdit() && button("End drain", () => undrain(each, this.reload), "bare", `End drain of ${name}`),
      ];
    });
    return h(
      "section.panel",
      h("h2", "Drains"),
      table(["Drained.name", "Reason", "Started", "Duration", ".actions"], rows, "stacked"),
    );
  }

  #pool({ pool, targets, effective_check }) {
    const rows = pool.targets.map((target, i) => [
      [h("code", target.address), (target.weight ?? 1) !== 1 && h("span.soft.weight", ` weight ${target.weight}`)],
      target.weight ?? 1,
      state(target, targets[i]),
      targets[i].results.length > 0 ? results(targets[i].results) : targets[i].last_error,
      mayEdit() && [
        this.#drainButton(target.address, pool, `${target.address} of ${label(pool)}`),
        button(
          "Set state",
          () => setState(pool, target, this.reload),
          "bare",
          `Set state of ${target.address} in ${label(pool)}`,
        ),
      ],
    ]);
    const actions = this.#actions("pool", pool, editPool, () => this.#pools.map((info) => info.pool));
    return h(
      "section.panel.pool",
      h(
        "div.title",
        h("h2", `Pool ${label(pool)}`),
        h("div.push", this.#drainButton(pool.name, pool, `pool ${label(pool)}`), actions),
      ),
      h("p.help", summary(pool, effective_check)),
      targets.every(isDown) &&
        news(["All targets are down. They are served anyway, unless a policy provides another pool."], "wrong"),
      table(["Target", "Weight.num.wide", "State", "Health checks by region", ".actions"], rows, "stacked"),
    );
  }

  #policyTable(policies) {
    const rule = (match, pools) => h("div", h("code", match), ` → ${pools.join(", ")}`);
    const rows = policies.map((policy) => [
      label(policy),
      [policy.rules.map(({ match, pools }) => rule(match, pools)), rule("default", policy.default_pools)],
      this.#actions("policy", policy, editPolicy, () => this.#policies),
    ]);
    return h(
      "section.panel",
      h(
        "div.title",
        h("h2", "Steering policies"),
        mayEdit() && button("New policy", () => editPolicy(undefined, this.reload)),
      ),
      rows.length > 0
        ? table(["Name.name", "Rules, in order", ".actions"], rows, "stacked")
        : none("A policy chooses pools by the location of the client", "continent=EU europe,america"),
    );
  }

  content() {
    const actions = h(
      "div.push",
      button("Explain an answer", explain),
      mayEdit() && button("New pool", () => editPool(undefined, this.reload), "main"),
    );
    return [
      h("div.head", this.#title, actions),
      h("div.tools", this.#filter),
      this.#warnings,
      this.#drainPanel,
      this.#poolPanels,
      this.#policyPanel,
    ];
  }
}

export async function steering({ signal }) {
  const view = new SteeringView();
  subscribe("steering", signal);
  events.addEventListener("steering", view.onEvent, { signal });
  events.addEventListener("availability", () => view.draw(), { signal });
  const timer = setInterval(() => (signal.aborted ? clearInterval(timer) : view.draw()), REDRAW_MILLIS);
  await view.reload();
  return view.content();
}
