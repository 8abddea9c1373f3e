// What stands beside a zone's records: its history, its signing, its secondaries.

import { get, isOwner, send, zonePath } from "./api.js";
import { button, copyable, dialog, dot, h, news, panel } from "./dom.js";
import { difference, linesOf, review } from "./review.js";
import { bare, count, relative, sentence, when } from "./words.js";

/** Changes of so many RRsets are told by what they did. */
const TOLD_MAX = 8;

const differences = new Map();

function differenceOf(origin, { serial, request_id }) {
  const id = `${origin} ${serial} ${request_id}`;
  if (!differences.has(id)) differences.set(id, get(`${zonePath(origin)}/diff?to_serial=${serial}`));
  return differences.get(id).then(
    ([plan]) => plan,
    (error) => {
      differences.delete(id);
      throw error;
    },
  );
}

async function told(origin, entry) {
  if (entry.deleted) return "Deleted";

  if (entry.whole_zone) return entry.created ? "Made" : "Replaced as a whole";
  const plan = entry.rrsets_changed <= TOLD_MAX && (await differenceOf(origin, entry).catch(() => false));
  if (!plan) return `${count(entry.rrsets_changed - 1, "record set")} changed`;
  const records = linesOf(plan)
    .map((line) => line.match(/^([-+])([^;]\S*) \d+ (\S+) (.*)/))
    .filter(Boolean);
  const sets = [...new Set(records.map(([, , owner, type]) => `${relative(owner, origin)} ${type}`))];
  if (sets.length === 0) return "Comments or disabled records";
  const [gone, added] = ["-", "+"].map((sign) =>
    records
      .filter((each) => each[1] === sign)
      .map((each) => each[4])
      .join(", "),
  );
  const isShort = sets.length === 1 && gone !== added && gone.length + added.length < 60;
  const changed = isShort ? `${gone} → ${added}` : "changed";
  return [h("code", sets.join(", ")), " ", (!gone && "added") || (!added && "removed") || changed];
}

/** @param undone is told of an undoing; missing where nothing may be changed */
export async function story(origin, length, more, undone) {
  const history = await get(`${zonePath(origin)}/history?page_size=${Math.min(length + 200, 1000)}`).catch((error) => {
    if (error.status !== 404) throw error;
    return { entries: [] };
  });
  // Renewed signatures would push out all that people did.
  const entries = history.entries.filter((entry) => entry.author !== "signer");
  const items = entries.slice(0, length).map(async (entry) => {
    const path = `${zonePath(origin)}/undo?serial=${entry.serial}`;
    const undo = async () =>
      review(`Undo serial ${entry.serial}`, await send("POST", `${path}&dry_run`), async () =>
        undone(await send("POST", path)),
      );
    const show = async () => dialog(`Serial ${entry.serial}`, difference(await differenceOf(origin, entry)));
    return h(
      "li",
      h("div.what", await told(origin, entry), entry.comment && ` (${entry.comment})`),
      h("span.soft", `${entry.author}, ${when(entry.time_millis)} `),
      !entry.whole_zone && [
        button("Show", show, "bare", `Show serial ${entry.serial}`),
        undone && button("Undo", undo, "bare", `Undo serial ${entry.serial}`),
      ],
    );
  });
  return (
    items.length > 0 &&
    panel(
      "What happened",
      h("ol", await Promise.all(items)),
      (history.more || entries.length > length) && button("Earlier changes", more),
    )
  );
}

export async function signing(zone, reload) {
  const path = zonePath(zone.origin);
  const ask = (verb, text, action) =>
    isOwner() &&
    button(
      verb,
      () => dialog(`${verb}: ${bare(zone.origin)}`, h("p", text), verb, () => action().then(reload)),
      "bare",
    );
  const sign = ask(
    "Sign",
    "Keys are made, and signatures renewed, by themselves. Resolvers check them once the parent zone has the DS.",
    () => send("PUT", path, { dnssec: true }),
  );
  const status = await get(`${path}/signing`).catch((error) => {
    if (error.status !== 404) throw error;
  });
  if (!status) return panel("DNSSEC", h("p", zone.is_signed ? "Signed elsewhere." : ["Not signed. ", sign]));
  const coming = status.keys.filter(({ entry }) => entry === "COMING").map(({ ds }) => ds);
  const waitsForParent = status.ending || status.keys.some(({ entry }) => entry === "WANTED");
  return panel(
    "DNSSEC",
    h("p", sentence(status.next), status.next_millis > 0 && ` ${when(status.next_millis)}`, "."),
    status.delegation.length > 0 && [h("p.soft", "The DS for the registrar:"), status.delegation.map(copyable)],
    coming.length > 0 &&
      !status.ending && [h("p.soft", "The DS for the registrar then, and no sooner:"), coming.map(copyable)],
    news(status.warnings),
    waitsForParent &&
      ask("The parent has done it", "If it has not, resolvers will refuse the zone's answers.", () =>
        send("POST", `${path}/signing/published`),
      ),
    status.ending
      ? sign
      : ask("End signing", "The zone stays signed until the parent has removed its DS.", () =>
          send("PUT", path, { dnssec: false }),
        ),
  );
}

export async function secondaries(origin) {
  const { serial, secondaries: all } = await get(`${zonePath(origin)}/secondaries`);
  const lines = all.map((each) =>
    h(
      "p",
      dot(each.serial === serial ? "" : "waits"),
      `${each.address} `,
      h("span.soft", each.problem || `has serial ${each.serial}${each.serial === serial ? "" : `, not ${serial}`}`),
    ),
  );
  return all.length > 0 && panel("Secondaries", lines);
}
