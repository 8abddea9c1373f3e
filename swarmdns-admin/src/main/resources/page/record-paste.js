// Finds the name, type and TTL in a pasted record. The node converts the remaining data, as it does for swarmctl.
// @ts-nocheck

import { TYPES } from "./record-types.js";

const NAME = String.raw`(?<name>(?:\\\S|[\p{L}\p{N}@*_./:-])+)`;
const TTL = String.raw`(?<ttl>\d+(?:[smhdw]\d+)*[smhdw]?)`;
const TYPE = `(?<type>${Object.keys(TYPES).join("|")})`;

/** The layouts of a zone file or dig, of a table that begins with the name, and of one that begins with the type. */
const LAYOUTS = [
  new RegExp(String.raw`^${NAME}\s+(?:${TTL}\s+)?IN\s+(?:(?<lateTtl>\d\w*)\s+)?(?<type>[\w-]+)\s+(?<data>.+)`, "isu"),
  new RegExp(String.raw`^${NAME}\s+(?:${TTL}\s+)?${TYPE}\s+(?<data>.+)`, "su"),
  new RegExp(String.raw`^${TYPE}(?: Record(?=[\t\n]| [ @]))?\s+${NAME}\s+(?<data>.+)`, "su"),
  // swarmctl record list prints no class, also for the types that have no form.
  new RegExp(String.raw`^${NAME}(?<=\.)\s+(?<ttl>\d+)\s+(?<type>[A-Z][A-Z\d-]+)\s+(?<data>.+)`, "su"),
];

const TTL_CELL =
  /^(?:\d+(?:[smhdw]\d+)*[smhdw]?|\d+ ?(?:[smhdw]|sec(?:ond)?|min(?:ute)?|h(?:ou)?r|day|week)s?|auto(?:matic)?)$/i;

const USUAL_TTL_MIN_SECONDS = 60;

/** Cells that providers show beside a record: a proxy status, buttons and placeholders. */
const DECORATION = /^(?:dns only|proxied|edit|delete|remove|n\/a|[-–—]+)$/i;

/** Other columns at the end of a row whose tabs have become spaces. */
const JOINED_COLUMNS = /\s(?:DNS only|Proxied)(?:\s|$)|\s(?:Auto|Automatic|Edit|\d+ (?:[Hh]our|hr|[Mm]in|[Ss]ec)\w*)$/;

/** A cell extends to a tab, a line break or several spaces, except within quotes. */
const CELL = /(?:\\\S|"(?:\\.|[^"\\])*"|\S| (?=\S))+/g;

/** The labels that providers use in instructions such as "Type: TXT", one per line. */
const LABELS = {
  name: /^(?:record |host ?)?(?:name|host)(?:\/[\w/]+)?[:\t]\s*(.+)/im,
  type: /^(?:record )?type[:\t]\s*(\w+)/im,
  ttl: /^ttl[:\t]\s*(.+)/im,
  priority: /^(?:priority|preference)[:\t]\s*(\d+)/im,
  weight: /^weight[:\t]\s*(\d+)/im,
  port: /^port[:\t]\s*(\d+)/im,
  data: /^(?:record |txt )?(?:value|data|content|target|points to|mail server)[\w /]*[:\t]\s*(.+)/im,
};

function readLabelled(text) {
  const values = Object.fromEntries(Object.entries(LABELS).map(([key, label]) => [key, text.match(label)?.[1].trim()]));
  const { type, priority, weight, port, data } = values;
  if (!type || !data) return undefined;
  const hasPriority = /^(?:MX|SRV|URI|HTTPS|SVCB)$/i.test(type);
  return { ...values, data: hasPriority ? [priority, weight, port, data].filter(Boolean).join(" ") : data };
}

const readRow = (text) => LAYOUTS.map((layout) => text.match(layout)?.groups).find(Boolean);

function refuse(text) {
  throw new Error(`It is unclear which field "${text}" belongs to. Enter the record in the fields instead.`);
}

const wordsOf = (cells) => cells.flatMap((cell) => cell.split(" "));

/** Returns whether a cell is a further string, a further part of a digest, or a service parameter. */
function continuesData(lastField, cell) {
  if (lastField.kind === "text") return cell.startsWith('"');
  return lastField.kind === "rest" && !TTL_CELL.test(cell) && /^[\da-f ]+$|^[\w-]+=|^no-default-alpn/i.test(cell);
}

/** A number is a TTL only if the next cell holds all of the data. The priority of an MX record, for example, is not. */
function startsWithTtl(fields, [first, second]) {
  if (!second || !TTL_CELL.test(first)) return false;
  if (/\D/.test(first)) return true;
  if (first.length < 2 || TTL_CELL.test(second)) return false;
  return fields.length === 1 || (/^\d+ /.test(second) && wordsOf([second]).length === fields.length);
}

/** Removes the cells with the record data from the start of `cells`, and returns them. */
function takeData(fields, cells) {
  const last = fields.at(-1);
  const required = last.kind === "rest" && last.isOptional ? fields.length - 1 : fields.length;
  const data = [];
  while (cells.length > 0 && (wordsOf(data).length < required || continuesData(last, cells[0])))
    data.push(cells.shift());
  const words = wordsOf(data);
  const isNumeric = (field) => field.kind === "number" || /^\d+$/.test(field.example);
  const misplaced = words.find(
    (word, i) => fields[i] && (/^\d+$/.test(word) ? fields[i].kind === "name" : isNumeric(fields[i])),
  );
  if (misplaced) refuse(misplaced);
  return data;
}

/** A number after the mail server is its priority if the TTL is elsewhere, or if the number is too low for a TTL. */
function hasLatePriority(ttl, [host, number, next]) {
  if (!/^\S+\.\S*$/.test(host) || !/^\d+$/.test(number)) return false;
  if (next) return TTL_CELL.test(next) && /\D/.test(next);
  return Boolean(ttl) || Number(number) < USUAL_TTL_MIN_SECONDS;
}

/** Separates the data from the other columns of a table row. */
function withoutOtherColumns(record) {
  const fields = TYPES[record.type]?.fields;
  const unquoted = record.data.replace(/\\.|"(?:\\.|[^"\\])*"/g, (found) => (found[0] === '"' ? '""' : "_"));
  // Parentheses and comments have no meaning within unquoted text.
  const isText = fields?.at(-1).kind === "text" && !/^["(]/.test(unquoted);
  const isZoneFileSyntax = !isText && /^[\s"]*[(;]|^[^\t]*\(|\s;\s/.test(unquoted);
  if (!fields || isZoneFileSyntax) return record;
  const cells = record.data
    .match(CELL)
    .map((cell) => cell.trim())
    .filter((cell, i) => i === 0 || !DECORATION.test(cell));
  let ttl = record.ttl ?? (startsWithTtl(fields, cells) ? cells.shift() : undefined);
  if (record.type === "MX" && hasLatePriority(ttl, cells)) cells.unshift(...cells.splice(1, 1));
  const data = takeData(fields, cells).join("\t");
  if (!ttl && cells.length > 0 && TTL_CELL.test(cells[0])) ttl = cells.shift();
  const unexplained = cells[0] ?? data.replace(/".*"/s, "").match(JOINED_COLUMNS)?.[0].trim();
  if (unexplained) refuse(unexplained);
  return { ...record, ttl, data };
}

/** Returns the `data` of a pasted record, and its `name`, `type` and `ttl` if the text includes them. */
export function readPasted(pasted) {
  const text = pasted.trim();
  const found = readLabelled(text) || readRow(text);
  if (!found && /^[^"(\d].*\t/.test(text)) refuse(text.split("\t")[0]);
  if (!found) return { data: text, type: /^[(\s]*"|^[\w-]+=/.test(text) ? "TXT" : undefined };
  if (found.data.split("\n").slice(1).some(readRow))
    throw new Error("Paste one record at a time. To add several records, use Import.");
  const { name, type, ttl, data } = withoutOtherColumns({
    ...found,
    type: found.type.toUpperCase(),
    ttl: found.ttl ?? found.lateTtl,
  });
  // Without separate cells, a number after unquoted text may be either the TTL or a part of the text.
  const lastNumber = type === "TXT" && !ttl && !/[\t\n"]/.test(text) && data.match(/ (\d+[smhdw]?)$/i);
  if (lastNumber) refuse(lastNumber[1]);
  // "1 Hour" becomes "1 H", and "Auto" selects the default TTL.
  return { name, type, data, ttl: ttl?.replace(/^auto.*/i, "").replace(/([smhdw])[a-z]+/i, "$1") };
}
