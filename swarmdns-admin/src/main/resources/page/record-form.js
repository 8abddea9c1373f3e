// The form for adding or editing one record, with labelled fields for each record type.
// @ts-nocheck

import { convert } from "./api.js";
import { button, choice, field, form, h, put } from "./dom.js";
import { readPasted } from "./record-paste.js";
import { definitionOf, join, split, TYPES } from "./record-types.js";
import { relative, ttl } from "./words.js";

const TYPE_OPTIONS = { ...Object.fromEntries(Object.keys(TYPES).map((type) => [type, type])), "": "Other" };

function dataField({ kind, label, example, options, isOptional }, value) {
  // A grey number alone would look like a default.
  const placeholder = kind === "number" ? `e.g. ${example}` : example;
  const attributes = { placeholder, required: !isOptional, inputmode: kind === "number" && "numeric" };
  const selected = value || example;
  const labels = Object.entries(options ?? {}).map(([code, meaning]) => [code, `${code} (${meaning})`]);
  const element = options
    ? choice(label, "part", { [selected]: selected, ...Object.fromEntries(labels) })
    : field(label, "part", attributes, kind === "text" ? "textarea" : "input");
  element.querySelector(".field").value = options ? selected : value;
  element.classList.add(`is-${kind}`);
  return element;
}

export class RecordForm {
  #record;
  #origin;
  #form;
  #inputs;
  #data = h("div.fields");
  #purpose = h("p.soft");
  #pasteOutcome = h("div", { role: "status" });
  #pasting;

  /**
   * @param record the record to edit; undefined for a new record
   * @param done receives the edited record
   */
  constructor(record, origin, done, cancel) {
    this.#record = record;
    this.#origin = origin;
    const oninput = ({ target }) => {
      this.#pasting = this.#paste(target.value);
    };
    const placeholder = "A zone file line, or a row of a provider's table";
    this.#form = form(
      "editor",
      (values) => this.#read(values).then((edited) => this.row.isConnected && done(edited)),
      h(
        "div.fields.header",
        field("Name (@ for the zone itself)", "name", { value: record && relative(record.owner, origin) }),
        choice("Type", "type", TYPE_OPTIONS),
        field("Other type", "other", { placeholder: "LOC" }),
        field("TTL", "ttl", { value: ttl(record?.ttl) }),
        this.#data,
      ),
      this.#purpose,
      this.#pasteOutcome,
      h(
        "div.fields.footer",
        field("Or paste a record to fill in the fields", "paste", { rows: 1, placeholder, oninput }, "textarea"),
        field("Comment", "comment", { value: record?.comment }),
        h("label", h("input", { type: "checkbox", name: "disabled", checked: record?.disabled }), " Disabled"),
        h("div.push", button("Cancel", cancel), h("button", "Done")),
      ),
    );
    this.#inputs = this.#form.elements;
    this.#inputs.type.addEventListener("change", () => this.#changeType());
    this.#show(record?.type ?? "A", record?.data ?? "");
    const onkeydown = (event) => {
      if (event.key === "Escape") cancel();
      if (event.key !== "Enter" || event.shiftKey || !event.target.matches("textarea")) return;
      event.preventDefault();
      if (!event.ctrlKey && !event.metaKey) this.submit();
    };
    this.row = h("tr.editing", { onkeydown }, h("td", { colspan: 6 }, this.#form));
  }

  focus() {
    const input = this.#record ? this.#data.querySelector(".field:not(select)") : this.#inputs.name;
    input.focus();
    input.select();
  }

  isEmpty() {
    return (
      !this.#inputs.paste.value && [...this.#data.querySelectorAll("input, textarea")].every(({ value }) => !value)
    );
  }

  async submit() {
    await this.#pasting;
    this.#form.requestSubmit();
    await this.#form.pending;
  }

  #type() {
    return this.#inputs.type.value || this.#inputs.other.value.trim().toUpperCase();
  }

  #values() {
    return new FormData(this.#form).getAll("part");
  }

  #show(type, data) {
    const { fields, purpose, owner = "@", defaultTtl = "default" } = definitionOf(type);
    const isListed = type in TYPES;
    this.#inputs.type.value = isListed ? type : "";
    Object.assign(this.#inputs.other, { value: isListed ? "" : type, required: !isListed });
    this.#inputs.other.closest("label").hidden = isListed;
    this.#inputs.name.placeholder = owner;
    this.#inputs.ttl.placeholder = defaultTtl;
    put(this.#purpose, purpose);
    put(
      this.#data,
      split(type, data).map((value, i) => dataField(fields[i], value)),
    );
  }

  /** Keeps the entered data if it fits the fields of the new type, as from A to AAAA. */
  #changeType() {
    const values = this.#values();
    const type = this.#inputs.type.value;
    this.#show(type, values.length === definitionOf(type).fields.length ? values.join(" ").trim() : "");
  }

  async #paste(text) {
    put(this.#pasteOutcome);
    if (!text.trim()) return;
    const isCurrent = () => this.#inputs.paste.value === text;
    try {
      const { name, type = this.#type(), ttl: seconds, data } = readPasted(text);
      if (name) this.#inputs.name.value = name;
      if (seconds) this.#inputs.ttl.value = seconds;
      this.#show(type, data);
      const read = await convert({ zone: this.#origin, owner: this.#inputs.name.value, type, data });
      if (!isCurrent()) return;
      if (name) this.#inputs.name.value = relative(read.owner, this.#origin);
      this.#show(type, read.data);
      put(
        this.#pasteOutcome,
        read.warnings.map((warning) => h("p.hint", warning)),
      );
    } catch (error) {
      if (isCurrent()) put(this.#pasteOutcome, h("p.problem", error.message));
    }
  }

  async #read(values) {
    const old = this.#record;
    const type = this.#type();
    // Unchanged fields are not converted again, because they are already in zone file syntax.
    const owner = old && values.name === relative(old.owner, this.#origin) ? old.owner : values.name;
    const typed = join(type, this.#values());
    const isSameData = old?.type === type && typed === join(type, split(type, old.data));
    const read = await convert({
      zone: this.#origin,
      owner,
      type,
      ttl: values.ttl || definitionOf(type).defaultTtl,
      data: isSameData ? undefined : typed,
    });
    return {
      owner: read.owner,
      type,
      ttl: read.ttl ?? old?.ttl,
      ...(isSameData
        ? { data: old.data, other: old.other, warnings: old.warnings }
        : { data: read.data, other: read.relative_data, warnings: read.warnings }),
      disabled: Boolean(values.disabled),
      comment: values.comment.trim(),
    };
  }
}
