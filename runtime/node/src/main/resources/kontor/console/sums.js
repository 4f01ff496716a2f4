// Counts and sums of all matching rows, in all, by group and over time. The node adds; this page only draws.

import { useMemo } from "./lib/hooks.js";
import { encode, get } from "./api.js";
import { grouped, zone } from "./entered.js";
import { isNumeric, useNames } from "./layout.js";
import { Bars } from "./plot.js";
import { Failure, Table, h, useLoad, usePages } from "./ui.js";
import { Value } from "./values.js";

const NONE = "-";
const PAGE = 100;
const MOST_BARS = 4000;
const STEPS = { day: [0, 1], week: [0, 7], month: [1, 0], quarter: [3, 0], year: [12, 0] };

const isDated = (schema) => schema.format === "date" || schema.format === "date-time" || /^\d{4}-\d\d(-\d\dT|$)/.test(schema.examples?.[0]);
const isGroup = (schema) => !["array", "object"].includes(schema.type) && schema.format !== "date-time";

function period(start, per) {
  if (per === "year") return start.slice(0, 4);
  if (per === "quarter") return `${start.slice(0, 4)} Q${Math.ceil(Number(start.slice(5, 7)) / 3)}`;
  return per === "month" ? start.slice(0, 7) : start;
}

/** The first days of all periods from the first line to the last, so that a period without rows is a gap. */
function starts(lines, per) {
  const keys = [...new Set(lines.map((line) => line.key))];
  const [months, days] = STEPS[per];
  const all = [];
  for (const at = new Date(keys[0]); at <= new Date(keys.at(-1)); at.setUTCMonth(at.getUTCMonth() + months, at.getUTCDate() + days)) {
    if (all.push(at.toISOString().slice(0, 10)) > MOST_BARS) return keys;
  }
  return all;
}

function Charts({ lines, asked }) {
  const charts = useMemo(() => {
    const dated = lines.filter((line) => line.key !== null);
    const keys = starts(dated, asked.per);
    return [...new Set(dated.map((line) => line.currency))].sort().map((currency) => {
      const own = new Map(dated.filter((line) => line.currency === currency).map((line) => [line.key, asked.sum ? line.sum : line.count]));
      const title = `${asked.sum || "Rows"}${currency ? ` in ${currency}` : ""} per ${asked.per}`;
      return { title, labels: keys.map((key) => period(key, asked.per)), values: keys.map((key) => own.get(key) ?? 0) };
    });
  }, [lines]);
  return h("div", { class: "split charts" }, charts.map((chart) => h(Bars, { key: chart.title, ...chart })));
}

/** The groups or the periods. `keys` draws a key, and names the noun that it refers to. */
function Lines({ title, lines, asked, keys }) {
  const pages = usePages([lines], ["Back", "Next"]);
  const from = pages.cursor ?? 0;
  const page = lines.slice(from, from + PAGE);
  const names = useNames(keys.noun ? page.filter((line) => line.key !== null).map((line) => [keys.noun, line.key]) : []);
  const amount = (line) => h("span", { class: "number" }, grouped(line.sum), line.currency ? ` ${line.currency}` : "");
  return h(
    "div",
    { class: "lines-of-sums" },
    h(Table, {
      columns: [{ title }, { title: "rows", class: "right" }, ...(asked.sum ? [{ title: asked.sum, class: "right" }] : [])],
      rows: page.map((line) => ({
        key: JSON.stringify([line.key, line.currency]),
        cells: [line.key === null ? h("span", { class: "faint" }, "empty") : keys.draw(line.key, names), grouped(line.count), ...(asked.sum ? [amount(line)] : [])],
      })),
    }),
    pages.pager(from + PAGE < lines.length ? from + PAGE : null),
  );
}

function Result({ sums, asked, layout }) {
  const total = (line) => {
    const rows = `${grouped(line.count)} ${line.count === 1 ? "row" : "rows"}`;
    const unit = line.currency ?? (sums.totals.length > 1 ? "without a currency" : "");
    return h("div", { class: "card tile" }, h("b", null, asked.sum ? `${grouped(line.sum)} ${unit}` : rows), asked.sum ? h("span", { class: "faint" }, `${asked.sum} of ${rows}`) : null);
  };
  const leftOut = sums.leftOut ? h("p", { class: "faint" }, `Rows left out, because they hide one of these fields from you: ${grouped(sums.leftOut)}`) : null;
  if (!sums.totals.length) return leftOut ?? h("p", { class: "faint" }, "No rows match.");
  const groups = { noun: layout.references.get(asked.by), draw: (value, names) => h(Value, { value, path: asked.by, layout, names, brief: true }) };
  const periods = { draw: (start) => period(start, asked.per) };
  return [
    h("div", { class: "cards totals" }, sums.totals.map(total)),
    leftOut,
    h(Charts, { lines: sums.periods, asked }),
    h(
      "div",
      { class: "split" },
      asked.by ? h(Lines, { title: asked.by, lines: sums.groups, asked, keys: groups }) : null,
      asked.over ? h(Lines, { title: asked.per === "week" ? "week from" : asked.per, lines: sums.periods, asked, keys: periods }) : null,
    ),
  ];
}

/** The choices are in the URL's `query`; `go` changes them. */
export function Sums({ noun, layout, where, query, go }) {
  const columns = (fits) => layout.columns.filter(({ name, schema }) => name !== "id" && name !== "version" && fits(schema));
  const chosen = (name, usual) => (query[name] === NONE ? "" : query[name] || usual?.name || "");
  const asked = {
    sum: chosen("sum", columns((schema) => schema.format === "decimal")[0]),
    by: chosen("by", columns((schema) => schema.enum)[0]),
    over: chosen("over", columns(isDated)[0]),
    per: query.per in STEPS ? query.per : "month",
  };
  const { data, error, loading } = useLoad(
    async (signal) => ({ asked, sums: await get(`/sums/${encode(noun)}`, { where, zone, ...asked }, signal) }),
    [noun, where, JSON.stringify(asked)],
  );
  const select = (name, label, none, choices) =>
    h(
      "label",
      null,
      label,
      h(
        "select",
        { value: asked[name] || NONE, onChange: (e) => go({ [name]: e.target.value }) },
        none ? h("option", { value: NONE }, none) : null,
        choices.map((one) => h("option", { value: one.name }, one.title)),
      ),
    );
  return [
    h(
      "div",
      { class: "filters" },
      select("sum", "Sum of", "only count", columns(isNumeric)),
      select("by", "Group by", "nothing", columns(isGroup)),
      select("over", "Over time", "no", columns(isDated)),
      asked.over ? select("per", "Period", null, Object.keys(STEPS).map((name) => ({ name, title: name }))) : null,
    ),
    h(Failure, { error }),
    loading ? h("p", { class: "faint" }, "Adding up …") : error ? null : h(Result, { ...data, layout }),
  ];
}
