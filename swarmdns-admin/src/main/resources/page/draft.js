// The user's uncommitted changes to each zone. A draft is kept while the user visits other views, and in the
// tab's storage across a reload, which may reach another node.
// @ts-nocheck

import { get, me, query, secret, zonePath } from "./api.js";

const drafts = new Map();

const storageKey = (origin) => `swarmdns-draft ${me.purpose === "SESSION" ? me.created_by : me.name} ${origin}`;

/** Closing the tab loses its storage, so the browser asks first. */
addEventListener("beforeunload", (event) => {
  if ([...drafts.values()].some((draft) => draft.changes.size > 0)) event.preventDefault();
});

addEventListener("pagehide", () => {
  if (!secret()) return; // The user has signed out.
  for (const [origin, draft] of drafts) {
    if (draft.changes.size > 0) sessionStorage.setItem(storageKey(origin), JSON.stringify([...draft.changes.values()]));
  }
});

const isSame = (a, b) => ["owner", "type", "ttl", "data", "disabled", "comment"].every((part) => a[part] === b[part]);
const isSibling = (a, b) => a?.owner === b.owner && a?.type === b.type;

function recordsOf(rrset) {
  const { owner, type, ttl_seconds: ttl } = rrset;
  return rrset.entries.map(({ data, disabled, comment }) => ({
    owner,
    type,
    ttl,
    data,
    comment: comment.content,
    storedComment: comment,
    rrset,
    disabled,
  }));
}

async function fetchRRset(origin, { owner, type }) {
  const { rrsets } = await get(`${zonePath(origin)}/records${query({ owner, type })}`);
  return rrsets[0] ?? { owner, type, records: [], disabled: [], comments: [], entries: [] };
}

/**
 * The changed rows of one zone. A row has an `id`, the original record (`was`) and the edited record (`now`). An added
 * row has no `was`, and a deleted row has no `now`.
 */
export class Draft {
  changes = new Map();
  #added = 0;

  static of(origin) {
    if (!drafts.has(origin)) {
      const draft = new Draft();
      for (const row of JSON.parse(sessionStorage.getItem(storageKey(origin))) ?? []) draft.changes.set(row.id, row);
      drafts.set(origin, draft);
    }
    sessionStorage.removeItem(storageKey(origin));
    return drafts.get(origin);
  }

  newRow() {
    while (this.changes.has(`new ${this.#added}`)) this.#added++;
    return { id: `new ${this.#added++}` };
  }

  /** Returns the rows of the given RRsets with the draft applied. Changes to other records are listed first. */
  rows(rrsets) {
    const there = rrsets.flatMap(recordsOf).map((was) => {
      const id = `${was.owner} ${was.type} ${was.type === "SOA" || was.data}`;
      return this.changes.get(id) ?? { id, was, now: was };
    });
    const shown = new Set(there);
    return [...[...this.changes.values()].filter((row) => !shown.has(row)), ...there];
  }

  /** Changes a row. All records of an RRset share one TTL, so the TTL is also applied to its siblings in `rows`. */
  set(row, now, rows = []) {
    const { id, was } = row;
    if (was && now ? isSame(was, now) : was === now) this.changes.delete(id);
    else this.changes.set(id, { id, was, now });
    for (const other of now?.ttl === undefined ? [] : rows) {
      if (other.id !== id && isSibling(other.now, now)) this.set(other, { ...other.now, ttl: now.ttl });
    }
  }

  /** Returns the patch that keeps each comment of an RRset with its record, or nothing if there are no comments. */
  #commentPatch(rrset, account) {
    const { owner, type, comments } = rrset;
    const commentOf = ({ was, now }) => {
      if (now.comment === was?.comment && was.storedComment) return was.storedComment;
      return now.comment ? { content: now.comment, account, modified_seconds: Math.floor(Date.now() / 1000) } : {};
    };
    const rows = this.rows([rrset]).filter(({ now }) => isSibling(now, rrset));
    if (comments.length === 0 && !rows.some(({ now }) => now.comment)) return [];
    if (rows.length === 0) return [{ rrset: { owner, type }, replace_comments: true }];
    if (rows.length === 1 && (type === "SOA" || rrset.records.length === 0)) {
      const only = rows.map(commentOf).filter(({ content }) => content);
      return [{ rrset: { owner, type, comments: only }, replace_comments: true }];
    }
    const comments_by_record = rows.map((row) => ({ data: row.now.data, comment: commentOf(row) }));
    return [{ rrset: { owner, type, comments }, comments_by_record }];
  }

  /** Returns the current state of each RRset that the draft changes. */
  #changedRRsets(origin, loaded) {
    const keyOf = ({ owner, type }) => `${owner} ${type}`;
    const records = [...this.changes.values()].flatMap(({ was, now }) => [was, now].filter(Boolean));
    const known = [...records.map(({ rrset }) => rrset).filter(Boolean), ...loaded];
    const latest = new Map(known.map((rrset) => [keyOf(rrset), rrset]));
    const changed = [...Map.groupBy(records, keyOf)];
    return Promise.all(changed.map(([key, [record]]) => latest.get(key) ?? fetchRRset(origin, record)));
  }

  /**
   * Builds the changeset. It adds and removes single records, so that it cannot drop a record that the page lacks.
   * @param loaded the RRsets that the page shows
   */
  async changeset({ origin, serial }, loaded, account) {
    const rrsets = await this.#changedRRsets(origin, loaded);
    const rows = [...this.changes.values()];
    const before = rows.map(({ was }) => was).filter(Boolean);
    const patches = [
      ...before.map(({ owner, type, data }) => ({ records: "PRUNE", rrset: { owner, type, records: [data] } })),
      ...rows.filter(({ now }) => now).map(({ now }) => addition(now, serial)),
      ...rrsets.flatMap((rrset) => this.#commentPatch(rrset, account)),
    ];
    const untouched = [...new Set(before.map(({ rrset }) => rrset))]
      .filter(({ type, records }) => type !== "SOA" && records.length > 0)
      .map(({ owner, type, ttl_seconds, records }) => ({
        origin,
        rrset_equals: { owner, type, ttl_seconds, records },
      }));
    // These types allow only one record per name, so adding one must not silently replace an existing record.
    const free = rows
      .filter(
        ({ now }) =>
          ["CNAME", "DNAME", "SOA"].includes(now?.type) &&
          !now.disabled &&
          !before.some((was) => isSibling(was, now) && !was.disabled),
      )
      .map(({ now: { owner, type } }) => ({ origin, rrset_absent: { owner, type } }));
    // A concurrent change of the records would move the comments to other records.
    const commented = rrsets
      .filter((rrset) => patches.some((patch) => patch.comments_by_record && isSibling(patch.rrset, rrset)))
      .map(({ owner, type, records }) =>
        records.length > 0
          ? { origin, rrset_equals: { owner, type, records } }
          : { origin, rrset_absent: { owner, type } },
      );
    return {
      preconditions: [...untouched, ...free, ...commented],
      zones: [{ origin, operations: { operations: patches.map((patch) => ({ patch })) } }],
    };
  }

  /** Builds the changeset of a timed change, which can only add and remove served records. */
  async timedChangeset(zone, loaded) {
    const rows = [...this.changes.values()];
    if (
      rows.some(
        ({ was, now }) => was?.disabled || now?.disabled || (now && (now.comment || "") !== (was?.comment ?? "")),
      )
    )
      throw new Error("Comments and disabled records cannot be changed later or temporarily. Commit them separately.");
    const rrset = ({ owner, type, data }) => ({ owner, type, records: [data] });
    const operations = [
      ...rows.filter(({ was }) => was).map(({ was }) => ({ remove_records: rrset(was) })),
      ...rows.filter(({ now }) => now).map(({ now }) => ({ add: { ...rrset(now), ttl_seconds: now.ttl } })),
    ];
    const { preconditions } = await this.changeset(zone, loaded, "");
    return { preconditions, zones: [{ origin: zone.origin, operations: { operations } }] };
  }
}

function addition(now, serial) {
  const { owner, type, ttl } = now;
  const data =
    type === "SOA"
      ? now.data.replace(/^(\S+ \S+) (\d+)/, (_, names, said) => `${names} ${Math.max(said, serial + 1) % 2 ** 32}`)
      : now.data;
  return {
    records: "EXTEND",
    rrset: { owner, type, ttl_seconds: ttl, [now.disabled ? "disabled" : "records"]: [data] },
  };
}
