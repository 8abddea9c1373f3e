// The dialog for creating a zone.
// @ts-nocheck

import { convert, get, query, seesAll, send, zonePath } from "./api.js";
import { warningsOf } from "./controls.js";
import { choice, dialog, field, h, news, patiently, put, STAY_OPEN } from "./dom.js";
import { effectFields, overrides } from "./guards.js";
import { bare, inView, items, splitZone, unicodeName } from "./words.js";

/** Suggests the cluster's default name servers, or else those of the given zone. */
async function suggestion(model) {
  const defaults = seesAll() ? (await get("zone-defaults")).name_servers : [];
  if (defaults.length > 0) return { servers: defaults, origin: "These are the cluster's defaults." };
  const apex = model ? (await get(`${zonePath(model)}/records${query({ owner: model })}`)).rrsets : [];
  const servers = apex.find(({ type }) => type === "NS")?.records ?? [];
  return { servers, origin: servers.length > 0 ? `Copied from ${unicodeName(bare(model))}.` : "" };
}

/** Sends the changeset, and again with overrides if guards refuse it and the user insists. */
async function create(changeset) {
  const [plan] = await send("POST", "changesets?dry_run", changeset);
  const { effects } = plan.summary;
  if (effects.refusals.length === 0) return send("POST", "changesets", changeset);
  const override = await new Promise((resolve) => {
    const box = dialog("A guard refuses the new zone", effectFields(effects), "Create anyway", (values) =>
      resolve(overrides(values)),
    );
    box.addEventListener("close", () => resolve(undefined));
  });
  return override && send("POST", `changesets${query({ override })}`, changeset);
}

export const privacyField = () =>
  choice("Answer queries from", "private", { "": "Everyone", true: "Only clients with a query grant (private zone)" });

/**
 * @param model the origin of a zone whose name servers are suggested; undefined if there is none
 * @param created called with the origin of the new zone
 * @param view the view of the new zone; undefined for the default view
 */
export async function newZone(model, created, view) {
  const { servers, origin } = await suggestion(model);
  const maySign = !view && (!seesAll() || (await get("zone-defaults")).sign);
  const [reading, addresses] = [h("p.help", { "aria-live": "polite" }), h("div")];
  let requests = 0;
  // Converts the input, and asks for the addresses of the name servers that are inside the new zone.
  const read = async () => {
    const request = ++requests;
    const { name, servers: typed } = Object.fromEntries(new FormData(addresses.closest("form")));
    const input = await convert({ zone: name, name_servers: items(typed) });
    const inside = input.name_servers.filter((server) => `.${server}`.endsWith(`.${splitZone(input.zone).origin}`));
    if (request !== requests) return { ...input, inside }; // a late reply must not remove newer fields
    put(reading, bare(input.zone) !== bare(name.trim().toLowerCase()) && `Read as ${bare(input.zone)}`);
    for (const each of [...addresses.children]) if (!inside.includes(each.querySelector("input").name)) each.remove();
    for (const server of inside.filter((each) => !addresses.closest("form").elements[each]))
      addresses.append(field(`IP addresses of ${bare(server)}`, server, { placeholder: "192.0.2.53, 2001:db8::53" }));
    return { ...input, inside };
  };
  // Incomplete input is normal while the user types. Errors are shown when the form is submitted.
  const oninput = patiently(() => read().catch(() => put(reading)));
  const fields = [
    field("Name", "name", { required: true, placeholder: "example.org or 192.0.2.0/24", oninput }),
    reading,
    field("Name servers", "servers", {
      required: true,
      value: servers.map(bare).join(", "),
      placeholder: "ns1.example.net, ns2.example.net",
      help: `The public host names of your DNS servers, which you also enter at the registrar. ${origin}`,
      oninput,
    }),
    addresses,
    privacyField(),
    maySign && choice("DNSSEC", "unsigned", { "": "Follow the zone defaults", true: "Do not sign" }),
  ];
  dialog(view ? `New zone in view ${view}` : "New zone", fields, "Create", async (values) => {
    const { zone, name_servers, inside, warnings } = await read();
    if (name_servers.length === 0) throw new Error("Enter at least one name server.");
    const missing = inside.find((server) => items(values[server] ?? "").length === 0);
    if (missing) throw new Error(`${bare(missing)} is inside the new zone, so enter its IP addresses.`);
    const addressesOf = (name) => (inside.includes(name) ? items(values[name]) : []);
    const skeleton = { name_servers: name_servers.map((name) => ({ name, addresses: addressesOf(name) })) };
    const setup = { delegation: "IF_NEEDED" };
    const zones = [{ origin: inView(zone, view), create: { skeleton }, private: Boolean(values.private), setup }];
    if (values.unsigned) zones[0].sign = false;
    const result = await create({ zones });
    if (!result) return STAY_OPEN;
    warnings.push(...warningsOf({ ...result, warnings: result.warnings?.filter((each) => !each.informational) }));
    created(inView(zone, view));
    if (warnings.length > 0) dialog("Zone created with warnings", news(warnings));
  });
}
