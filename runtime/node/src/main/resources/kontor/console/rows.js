import { useState } from "./lib/hooks.js";
import { bytes, encode, get, save } from "./api.js";
import { ColumnChoice, useHidden } from "./columns.js";
import { Editor } from "./editor.js";
import { Unread } from "./entered.js";
import { parse, text as json } from "./exact.js";
import { Reading, control } from "./form.js";
import { isNumeric, present, getWithNames, useLayout, valueOf } from "./layout.js";
import { Sums } from "./sums.js";
import { Action, Failure, Page, Table, Time, h, link, short, useLoad, usePages } from "./ui.js";
import { Value } from "./values.js";

function NounTable({ nouns }) {
  return h(Table, {
    columns: [{ title: "Noun", class: "name" }, { title: "Count", class: "right" }, { title: "Verbs" }, { title: "From" }],
    rows: nouns.map((noun) => ({
      key: noun.noun,
      cells: [h("a", { href: link.noun(noun.noun) }, noun.noun), noun.count.toLocaleString(), noun.verbs.map((verb) => h("code", { key: verb }, verb, " ")), h("span", { class: "faint" }, noun.business)],
    })),
  });
}

export function Nouns() {
  const { data, error } = useLoad((signal) => get("/db", {}, signal), [], 10000);
  const own = (data?.items || []).filter((noun) => !noun.builtIn);
  const builtIn = (data?.items || []).filter((noun) => noun.builtIn);
  return h(
    Page,
    { title: "Entities" },
    h(Failure, { error }),
    h("p", { class: "faint" }, "Each noun is a kind of entity that rules keep. Choose one to see its entities."),
    own.length ? h(NounTable, { nouns: own }) : null,
    builtIn.length ? [h("h2", null, "Built in"), h(NounTable, { nouns: builtIn })] : null,
  );
}

const operators = [
  ["$eq", "is"], ["$ne", "is not"], ["$gte", "at least"], ["$lte", "at most"], ["$gt", "above"], ["$lt", "below"],
  ["$startsWith", "starts with"], ["$contains", "contains"], ["$matches", "contains, in any case"], ["$words", "has the words"], ["$exists", "exists"],
];

const truths = { true: true, yes: true, false: false, no: false };

// Converts input to the field's type. Other invalid input stays text, so that the node's refusal names the field.
function typed(text, schema, operator) {
  if (operator === "$exists") return text.trim() ? (truths[text.trim().toLowerCase()] ?? text) : true;
  if (text === "null") return null;
  if (control(schema)) return text.trim() ? control(schema).read(text) : null;
  return schema.type === "boolean" ? (truths[text.trim().toLowerCase()] ?? text) : text;
}

function Filter({ fields, onFilter, where }) {
  const [draft, setDraft] = useState({ field: fields[0].name, operator: "$eq", text: "" });
  const [unread, setUnread] = useState(null);
  const column = fields.find((one) => one.name === draft.field).schema;
  const schema = draft.operator === "$exists" ? { type: "boolean" } : present(column.items ?? column);
  const add = (value) => {
    setUnread(value instanceof Unread ? value : null);
    if (!(value instanceof Unread)) onFilter([...where, { [draft.field]: { [draft.operator]: value } }]);
  };
  const submit = (event) => {
    event.preventDefault();
    add(typed(draft.text, schema, draft.operator));
  };
  const change = (name) => (e) => setDraft({ ...draft, ...(name === "field" ? { text: "" } : {}), [name]: e.target.value });
  return h(
    "form",
    { class: "filters", onSubmit: submit },
    h("label", null, "Field", h("select", { value: draft.field, onChange: change("field") }, fields.map((one) => h("option", { value: one.name }, one.title)))),
    h("label", null, "Condition", h("select", { value: draft.operator, onChange: change("operator") }, operators.map(([wire, word]) => h("option", { value: wire }, word)))),
    h("label", null, "Value", h("input", { type: "text", ...control(schema)?.attributes, list: "usual", value: draft.text, onInput: change("text") })),
    h("datalist", { id: "usual" }, (schema.enum ?? (schema.type === "boolean" ? ["yes", "no"] : [])).map((value) => h("option", { value }))),
    h("button", null, "Filter"),
    where.map((one, i) =>
      h("button", { type: "button", class: "chip", key: i, title: "Remove this condition", onClick: () => onFilter(where.filter((_, j) => j !== i)) }, Object.entries(one).map(([name, condition]) => `${name} ${Object.entries(condition).map(([o, v]) => `${operators.find(([w]) => w === o)?.[1] || o} ${json(v)}`)}`), " ×"),
    ),
    unread ? h("div", { class: "whole-line", role: "alert" }, h(Reading, { value: unread, onChange: add })) : null,
  );
}

// Parses the conditions in the URL; invalid JSON gives none.
function conditions(text) {
  try {
    const given = text ? parse(text) : [];
    return Array.isArray(given) ? given : [given];
  } catch {
    return [];
  }
}

function RowTable({ noun, layout, columns, where, sort, onSort }) {
  const pages = usePages([sort, where], ["Back", "Next"]);
  const { data, error } = useLoad((signal) => getWithNames(noun, layout, { where, sort, limit: 50, cursor: pages.cursor }, signal), [noun, where, sort, pages.cursor]);
  const rows = data?.items || [];
  const names = (target, id) => data.names.get(`${target}/${id}`);
  const cell = (row, column) => {
    if (column.name === "id") return h("a", { href: link.entity(noun, row.id) }, short(row.id, 40));
    if (column.common && !isNumeric(column.schema)) return h(Time, { at: row[column.name] });
    return h(Value, { value: valueOf(row, column), schema: column.schema, path: column.name, layout, names, brief: true });
  };
  return h(
    "div",
    { class: "rows" },
    h(Failure, { error }),
    h(Table, {
      sort,
      onSort,
      columns: columns.map(({ name, title, schema }) => ({ title, sort: ["array", "object"].includes(schema.type) ? null : name, class: isNumeric(schema) ? "right" : "" })),
      rows: rows.map((row) => ({ key: row.id, cells: columns.map((column) => cell(row, column)) })),
      empty: !data ? "Loading …" : where ? `No ${noun} matches.` : `No ${noun} yet. Rules create them; so does POST /db/${noun}.`,
    }),
    pages.pager(data?.cursor),
  );
}

async function download(noun, query) {
  const broken = (e) => Promise.reject(e.status ? e : new Error("The download broke off. Try again, without columns that have texts of more than 32,767 characters."));
  save(await bytes(`/workbooks/${encode(noun)}`, query).catch(broken), `${noun}.xlsx`);
}

export function Rows({ noun, query }) {
  const all = conditions(query.where);
  const where = all.length === 0 ? "" : json(all.length === 1 ? all[0] : { $and: all });
  const sort = query.sort || "";
  const go = (more) => (location.hash = link.noun(noun, { ...query, ...more }));
  const { data: layout, error } = useLayout(noun);
  const { data: count, error: uncounted, loading: counting } = useLoad((signal) => get(`/db/${encode(noun)}/count`, { where }, signal), [noun, where]);
  const [hidden, hide] = useHidden(noun);
  const [creating, setCreating] = useState(false);
  if (!layout) return h(Page, { title: noun }, error ? h(Failure, { error }) : h("p", { class: "faint" }, "Loading …"));

  const columns = layout.columns.filter(({ name }) => !hidden.includes(name));
  const view = (name, title) => h("a", { class: "chip", href: link.noun(noun, { ...query, view: name }), "aria-current": (query.view || "") === name ? "true" : undefined }, title);
  const actions = [
    query.view ? null : h(ColumnChoice, { columns: layout.columns, hidden, onHide: hide }),
    h(Action, { label: "Download", title: "All matching rows with the chosen columns, as a workbook", run: () => download(noun, { where, sort, columns: columns.map(({ name }) => name).join() }) }),
    layout.mayCreate ? h("button", { class: "primary", onClick: () => setCreating(true) }, `New ${noun}`) : null,
  ];
  return h(
    Page,
    { title: noun, actions },
    h(Filter, { fields: layout.columns, where: all, onFilter: (next) => go({ where: next.length ? json(next) : "" }) }),
    h("div", { class: "chips views" }, view("", "Rows"), view("sums", "Sums"), h("span", { class: "faint", role: "status" }, counting ? "Counting …" : uncounted ? "" : `${count.count.toLocaleString()} ${where ? "match" : "in total"}`)),
    query.view ? h(Sums, { noun, layout, where, query, go }) : h(RowTable, { noun, layout, columns, where, sort, onSort: (next) => go({ sort: next }) }),
    creating ? h(Editor, { noun, layout, onSaved: (id) => (location.hash = link.entity(noun, id)), onClose: () => setCreating(false) }) : null,
  );
}
