import { useMemo, useState } from "./lib/hooks.js";
import { encode, get } from "./api.js";
import { parse, text as json, typed as number } from "./exact.js";
import { Cell, Failure, Page, Table, Time, h, link, short, useLoad, usePages } from "./ui.js";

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
  ["$startsWith", "starts with"], ["$contains", "contains"], ["$exists", "exists"],
];

const truths = { true: true, yes: true, false: false, no: false };

// Converts input to the field's type. Invalid input stays text, so that the node's refusal names the field.
function typed(text, field, operator) {
  const type = operator === "$exists" ? "boolean" : field?.type.replace(/^list of /, "");
  if (operator === "$exists" && !text.trim()) return true;
  if (text === "null") return null;
  if (["integer", "decimal", "number"].includes(type)) return number(text);
  return type === "boolean" ? (truths[text.trim().toLowerCase()] ?? text) : text;
}

function Filter({ fields, onFilter, where }) {
  const [draft, setDraft] = useState({ field: fields[0]?.name || "id", operator: "$eq", text: "" });
  const submit = (event) => {
    event.preventDefault();
    const field = fields.find((one) => one.name === draft.field);
    onFilter([...where, { [draft.field]: { [draft.operator]: typed(draft.text, field, draft.operator) } }]);
  };
  const change = (name) => (e) => setDraft({ ...draft, [name]: e.target.value });
  return h(
    "form",
    { class: "filters", onSubmit: submit },
    h("label", null, "Field", h("select", { value: draft.field, onChange: change("field") }, fields.map((one) => h("option", { value: one.name }, one.name)))),
    h("label", null, "Condition", h("select", { value: draft.operator, onChange: change("operator") }, operators.map(([wire, word]) => h("option", { value: wire }, word)))),
    h("label", null, "Value", h("input", { value: draft.text, onInput: change("text") })),
    h("button", null, "Filter"),
    where.map((one, i) =>
      h("button", { type: "button", key: i, title: "Remove this condition", onClick: () => onFilter(where.filter((_, j) => j !== i)) }, Object.entries(one).map(([name, condition]) => `${name} ${Object.entries(condition).map(([o, v]) => `${operators.find(([w]) => w === o)?.[1] || o} ${json(v)}`)}`), " ×"),
    ),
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

export function Rows({ noun, query }) {
  const where = conditions(query.where);
  const sort = query.sort || "";
  const filter = where.length === 0 ? "" : json(where.length === 1 ? where[0] : { $and: where });
  const go = (more) => (location.hash = link.noun(noun, { where: where.length ? json(where) : "", sort, ...more }));
  const pages = usePages([sort, filter], ["Back", "Next"]);
  const { data: nouns } = useLoad((signal) => get("/db", {}, signal), []);
  const model = nouns?.items.find((one) => one.noun === noun);
  const { data, error, loading } = useLoad((signal) => get(`/db/${encode(noun)}`, { where: filter, sort, limit: 50, cursor: pages.cursor }, signal), [noun, filter, sort, pages.cursor]);
  const { data: count, loading: counting } = useLoad((signal) => get(`/db/${encode(noun)}/count`, { where: filter }, signal), [noun, filter]);
  const fields = useMemo(() => (model?.fields || []).filter((field) => field.name !== "id"), [model]);
  // A column that is empty for all would only push the others out of sight.
  const filled = (field) => !data?.items.length || data.items.some((row) => row.state[field.name] !== null);
  const shown = fields.slice(0, 7).filter(filled);
  const all = [{ name: "id", type: "text" }, ...fields, { name: "createdAt", type: "time" }, { name: "updatedAt", type: "time" }];
  return h(
    Page,
    { title: noun, actions: [h("span", { class: "faint", role: "status" }, loading ? "Loading …" : counting || !count ? "Counting …" : `${count.count.toLocaleString()} ${filter ? "match" : "in total"}`)] },
    model ? h(Filter, { fields: all, where, onFilter: (next) => go({ where: next.length ? json(next) : "" }) }) : null,
    h(Failure, { error }),
    h(Table, {
      sort,
      onSort: (next) => go({ sort: next }),
      columns: [{ title: "id", sort: "id" }, ...shown.map((field) => ({ title: field.name, sort: field.name })), { title: "version", sort: "version", class: "right" }, { title: "created", sort: "createdAt" }, { title: "changed", sort: "updatedAt" }],
      rows: (data?.items || []).map((row) => ({
        key: row.id,
        cells: [
          h("a", { href: link.entity(noun, row.id) }, short(row.id, 40)),
          ...shown.map((field) => h(Cell, { value: row.state[field.name] })),
          row.version,
          h(Time, { at: row.createdAt }),
          h(Time, { at: row.updatedAt }),
        ],
      })),
      empty: !data ? "Loading …" : filter ? `No ${noun} matches.` : `No ${noun} yet. Rules create them; so does POST /db/${noun}.`,
    }),
    pages.pager(data?.cursor),
  );
}
