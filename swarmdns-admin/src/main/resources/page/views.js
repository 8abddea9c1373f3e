// The list of DNS views, with the clients that each view matches.

import { get, query } from "./api.js";
import { copyable, h, heading, news, table } from "./dom.js";
import { bare, count } from "./words.js";

function describe({ network, key, negated }) {
  const conditions = [network, key && `key ${bare(key)}`].filter(Boolean).join(" with ") || "any";
  return negated ? `not ${conditions}` : conditions;
}

/** A view can list thousands of networks. */
const SHOWN_MAX = 20;

function matches(list) {
  const more = list.length > SHOWN_MAX ? ` and ${count(list.length - SHOWN_MAX, "other")}` : "";
  return list.slice(0, SHOWN_MAX).map(describe).join(", ") + more;
}

const row = ({ view, zones, warnings }) => [
  view.name,
  [
    matches(view.clients) || "no clients",
    view.local_addresses.length > 0 && h("p.help", `Local addresses: ${matches(view.local_addresses)}`),
    news(warnings),
  ],
  [
    h("a", { href: `#/zones${query({ view: view.name })}` }, count(zones, "zone")),
    view.references.length > 0 && h("p.help", `Also serves ${view.references.map(bare).join(", ")}`),
    view.no_inherit && h("p.help", "Does not inherit the zones of the default view"),
  ],
];

export async function views() {
  const all = (await get("view-definitions")).views;
  const content =
    all.length > 0
      ? [
          h("p.soft", "A client is in the first view that matches. All other clients are in the default view."),
          table(["View.name", "Clients", "Zones"], all.map(row), "stacked"),
        ]
      : [
          h("p", "There are no views, so all clients see the same zones. To create a view, run:"),
          copyable("swarmctl view create office --from 10.0.0.0/8"),
        ];
  return [h("div.head", heading("Views")), content];
}
