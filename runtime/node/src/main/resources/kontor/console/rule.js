// The page of one rule: what starts it and what it does, and how often, how well and how fast its runs end.

import { useMemo, useState } from "./lib/hooks.js";
import { activity } from "./activity.js";
import { get } from "./api.js";
import { FlowTable } from "./flow.js";
import { runStates } from "./overview.js";
import { Plot } from "./plot.js";
import { Effects, pauseButton, source } from "./rules.js";
import { States } from "./runs.js";
import { Failure, Page, Time, h, span, useLoad } from "./ui.js";

const PAGE = 500;
const PAGES = 4;
const UNITS = [["d", 86400000], ["h", 3600000], ["min", 60000], ["s", 1000], ["ms", 1]];

/** Reads so many pages of a rule's runs. The stored runs cover all nodes and outlast a restart, which a node's metrics do not. */
async function newest(rule, pages, signal) {
  const runs = [];
  let cursor = null;
  for (let i = 0; i < pages && (i === 0 || cursor); i++) {
    const page = await get("/runs", { rule, cursor, limit: PAGE }, signal);
    runs.push(...page.items);
    cursor = page.cursor;
  }
  return { runs, hasOlder: Boolean(cursor) };
}

function Plots({ runs }) {
  const { step, times, started, failed, refused, median, longest } = useMemo(() => activity(runs, Date.now() / 1000), [runs]);
  const most = Math.max(...longest);
  const [unit, size] = UNITS.find(([, one]) => most >= 3 * one) ?? UNITS.at(-1);
  const scaled = (values) => values.map((value) => (value === null ? null : value / size));
  const plot = (title, series, more) => h(Plot, { title, times, period: step, series: series.map(([label, values]) => ({ label, values })), ...more });
  return h(
    "div",
    { class: "plots" },
    plot(`Runs per ${span(step * 1000).replace(/^1 /, "")}`, [["started", started]]),
    plot("Failures among them", [["refused", refused], ["failed", failed]]),
    plot("Duration, with sleeps and waits", [["median", scaled(median)], ["longest", scaled(longest)]], { unit }),
  );
}

function Activity({ rule }) {
  const [pages, setPages] = useState(PAGES);
  // A longer search is not repeated by itself.
  const { data, error, loading } = useLoad((signal) => newest(rule, pages, signal), [rule, pages], pages === PAGES ? 30000 : 0);
  if (!data) return error ? h(Failure, { error }) : h("p", { class: "faint" }, "Loading …");
  const { runs, hasOlder } = data;
  const covered = runs.length
    ? [`The plots show ${hasOlder ? "the newest" : "all"} stored runs (${runs.length.toLocaleString()}). The first of them started `, h(Time, { at: runs.at(-1).startedAt }), ". "]
    : hasOlder
      ? "None of the newest runs is of this rule. "
      : "This rule has no stored runs.";
  return [
    h(Failure, { error }),
    runs.length ? h(Plots, { runs }) : null,
    h("p", { class: "faint covered" }, covered, hasOlder ? h("button", { disabled: loading, onClick: () => setPages(pages * 2) }, "Look further back") : null),
  ];
}

export function RulePage({ name }) {
  const { data, error } = useLoad((signal) => get("/rules", {}, signal), [], 10000);
  const { data: counts } = useLoad((signal) => runStates(name, signal), [name], 10000);
  const rule = data?.items.find((one) => one.rule === name);
  return h(
    Page,
    { title: name, actions: rule ? pauseButton(name) : null },
    h("p", { class: "faint trail" }, h("a", { href: "#/rules" }, "← Rules")),
    h(Failure, { error }),
    data && !rule ? h("p", { class: "note" }, "The newest release has no rule of this name that you may see.") : null,
    rule ? h("dl", { class: "facts card" }, h("dt", null, "Started by"), h("dd", null, h("code", null, source(rule))), h("dt", null, "Does"), h("dd", null, h(Effects, { rule }))) : null,
    h("h2", null, "Runs"),
    h(States, { counts, filter: { rule: name } }),
    h(Activity, { rule: name }),
    rule ? h(FlowTable, { rules: [rule], complete: data.complete }) : null,
  );
}
