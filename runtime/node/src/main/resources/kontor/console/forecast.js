// The forecast: the work of the next days if no further message arrives, for the business or for one entity.

import { useState } from "./lib/hooks.js";
import { get } from "./api.js";
import { grouped } from "./entered.js";
import { Bars } from "./plot.js";
import { Failure, Page, Table, Time, h, link, useLoad } from "./ui.js";

const LENGTHS = [7, 30, 60, 90, 365];
const DAYS_OF_ENTITY = 90;
const COUNTS = [["mails", "Mails"], ["calls", "Calls"], ["writes", "Writes"]];

/** Asks until the node has the report. Each request waits for a second at most. */
function useForecast(days, subject, noun) {
  const [progress, setProgress] = useState("starting");
  const { data, error } = useLoad(async (signal) => {
    for (;;) {
      const answer = await get("/forecast", { days, subject, noun }, signal);
      if (!answer.progress) return answer;
      setProgress(answer.progress);
    }
  }, [days, subject, noun]);
  return { report: data, status: error ? h(Failure, { error }) : data ? null : h("p", { class: "faint", role: "status" }, `Working: ${progress}`) };
}

// The name of a sum ends in its currency only if its field has several.
const titled = (report, field) => (field.includes(" ") ? field : [field, report.currencies[field]].filter(Boolean).join(" "));
const sums = (report, work) => Object.entries(work.sums).map(([field, sum]) => h("div", { key: field }, `${titled(report, field)} ${grouped(sum)}`));
const cells = (report, work) => [h("a", { href: link.runs(work.rule) }, work.rule), ...COUNTS.map(([name]) => grouped(work[name])), sums(report, work)];
const columns = [{ title: "Rule" }, ...COUNTS.map(([, title]) => ({ title, class: "number" })), { title: "Sums" }];

function Caveats({ report }) {
  const assumed = report.assumed ? [`Calls with made-up answers: ${grouped(report.assumed)}.`] : [];
  const failures = report.failures.map((one) => `Runs of ${one.rule} that would fail: ${grouped(one.count)}. ${one.code} ${one.detail}`);
  return [...assumed, ...failures, ...report.notes].map((text) => h("p", { key: text, class: "faint" }, text));
}

function Plots({ report }) {
  const labels = report.days.map((day) => day.day.slice("2026-".length));
  const fields = [...new Set(report.rules.flatMap((work) => Object.keys(work.sums)))].sort();
  const series = [...COUNTS.map(([name, title]) => [title, (day) => day[name]]), ...fields.map((field) => [titled(report, field), (day) => day.sums[field] ?? 0])];
  const plots = series.map(([title, value]) => ({ title, key: title, labels, values: report.days.map(value) }));
  return h("div", { class: "split charts" }, plots.filter((plot) => plot.values.some((value) => Number(String(value)) !== 0)).map((plot) => h(Bars, plot)));
}

function Business({ days }) {
  const { report, status } = useForecast(days);
  if (status) return status;
  const byDay = report.days.flatMap((day) => day.rules.map((work) => ({ key: `${day.day} ${work.rule}`, cells: [day.day, ...cells(report, work)] })));
  return [
    h(Caveats, { report }),
    h(Plots, { report }),
    h("h2", null, "By rule"),
    h(Table, { columns, rows: report.rules.map((work) => ({ key: work.rule, cells: cells(report, work) })), empty: "Nothing is promised for these days." }),
    byDay.length ? [h("h2", null, "By day (UTC)"), h(Table, { columns: [{ title: "Day" }, ...columns], rows: byDay })] : null,
  ];
}

export function Forecast() {
  const [days, setDays] = useState(30);
  const length = h("select", { "aria-label": "Days", value: days, onChange: (e) => setDays(Number(e.target.value)) }, LENGTHS.map((n) => h("option", { key: n, value: n }, `${n} days`)));
  return h(Page, { title: "Forecast", actions: length }, h("p", { class: "faint" }, "The work of the next days if no further message arrives. It runs on a copy: nothing is changed or sent."), h(Business, { days, key: days }));
}

function Effects({ noun, id }) {
  const { report, status } = useForecast(DAYS_OF_ENTITY, id, noun);
  if (status) return status;
  const rows = report.next.map((one, key) => ({ key, cells: [h(Time, { at: one.at }), [h("div", null, `${one.kind}: ${one.what}`), h("a", { href: link.runs(one.rule) }, one.rule)]] }));
  return [
    h(Table, { columns: [{ title: "When" }, { title: "Effect" }], rows, empty: report.notes.length ? `Nothing was found for the next ${DAYS_OF_ENTITY} days.` : `Nothing in the next ${DAYS_OF_ENTITY} days, unless a message arrives.` }),
    h(Caveats, { report }),
  ];
}

/** The future of an entity and its related rows. It takes a forecast of the whole business, so it is made only on request. */
export function Next({ noun, id }) {
  const [open, setOpen] = useState(false);
  return h("details", { class: "next", onToggle: (e) => setOpen(e.target.open) }, h("summary", null, "What will happen next"), open ? h(Effects, { noun, id }) : null);
}
