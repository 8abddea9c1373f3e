// The charts of the overview: one for the cluster, or one for each zone of a user who is limited to some zones.

import { query } from "./api.js";
import { legend, Plot } from "./chart.js";
import { h, zoneName } from "./dom.js";
import { lastChangedZones } from "./overview-changes.js";
import { loadTraffic, startOf } from "./traffic-period.js";
import { count, moment } from "./words.js";

/** @import { ChangeMark, Traffic } from "./api-types.js" */

const PLOT_PIXELS = 156;
const ZONES_MAX = 5;

/** @param {Traffic} traffic */
function caption(traffic) {
  const missing = traffic.coverage.missing_nodes.join(", ");
  const text = `${count(traffic.queries, "query", "queries")} since ${moment(startOf(traffic))}`;
  return h("span.help", text, missing && `, without those of ${missing}`);
}

export class ClusterTraffic {
  plot = new Plot(PLOT_PIXELS);
  /** @type {Traffic | undefined} */
  #traffic;
  /** @type {ChangeMark[]} */
  #changes = [];

  /** @param {ChangeMark[]} changes */
  mark(changes) {
    this.#changes = changes;
    if (this.#traffic) this.plot.show({ ...this.#traffic, changes });
  }

  /**
   * Redraws the plot, and returns its caption.
   * @param {(traffic: Traffic) => void} loaded
   */
  async load(loaded) {
    const traffic = await loadTraffic(undefined, "1d");
    this.#traffic = traffic;
    this.mark(this.#changes);
    loaded(traffic);
    return [h("span", caption(traffic), h("span.help", "; dots mark changes")), legend(traffic)];
  }
}

export async function ownTraffic() {
  const zones = await lastChangedZones();
  if (!zones) return h("p.help", "For the traffic of a zone, open it and click Traffic.");
  const parts = zones.slice(0, ZONES_MAX).map(async (zone) => {
    const traffic = await loadTraffic(zone.origin, "1d");
    const link = h("a.zone-link", { href: `#/zone${query({ name: zone.origin, tab: "traffic" })}` }, zoneName(zone));
    return [
      h("div.caption", h("p", link, " ", caption(traffic)), legend(traffic)),
      new Plot(PLOT_PIXELS).show(traffic),
    ];
  });
  return [
    await Promise.all(parts),
    zones.length > ZONES_MAX && h("p.help", "For another zone, open it and click Traffic."),
  ];
}
