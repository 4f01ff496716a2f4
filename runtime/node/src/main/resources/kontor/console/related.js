// The rows that belong to an entity, and what is scheduled for it and for them.

import { useEffect, useRef, useState } from "./lib/hooks.js";
import { may } from "./access.js";
import { encode, get } from "./api.js";
import { runLink } from "./events.js";
import { isNumber } from "./exact.js";
import { nameOf } from "./layout.js";
import { millis } from "./entered.js";
import { State, Table, Time, h, hasEnded, link, short, useLoad } from "./ui.js";

const EVERY = 5000;
const EVERY_IF_WIDER = 60000;
const FIRST_LIMIT = 10;
const LAST_LIMIT = 1000;
const DATE = /^\d{4}-\d\d-\d\d(T\d\d:\d\d|$)/;

/** Loads /related, and again at once when the entity has changed. `widen` asks for more rows, or for all delayed messages. */
export function useRelated(noun, id, version) {
  const exists = useRef(false);
  exists.current = Boolean(version);
  const [wider, setWider] = useState(null);
  const load = (signal) => get(`/related/${encode(noun)}/${encode(id)}`, wider ?? {}, signal).then((data) => ({ ...data, asked: { limit: FIRST_LIMIT, ...wider } }));
  const loaded = useLoad((signal) => (exists.current ? load(signal) : Promise.resolve(null)), [noun, id, wider], wider ? EVERY_IF_WIDER : EVERY);
  useEffect(() => {
    if (version) loaded.reload();
  }, [version]);
  return { ...loaded, widen: (more) => setWider({ ...wider, ...more }) };
}

/** Each related row once, as {noun, row, origin}: a row may refer to the entity in several fields. */
export function relatedRows(related) {
  const all = related.groups.flatMap(({ noun, items, origins }) => items.map((row) => [`${noun}/${row.id}`, { noun, row, origin: Object.hasOwn(origins, row.id) ? origins[row.id] : null }]));
  return [...new Map(all).values()];
}

/** The few fields by which people tell rows apart: name, plan, what was billed, amount and status. */
export function Summary({ row: { state } }) {
  const billed = Array.isArray(state.items) ? state.items.map((item) => item?.description) : [];
  const amount = [state.amount, state.total, state.price].find(isNumber);
  const money = amount === undefined ? null : [String(amount), state.currency].filter(Boolean).join(" ");
  const words = [nameOf(state), state.plan, ...billed, money, state.error].filter((one) => one && typeof one === "string");
  const status = [state.status, state.state].find((one) => typeof one === "string");
  return h("span", null, words.map((one) => short(one, 90)).join(" · "), " ", status ? h(State, { state: status }) : null);
}

export const Notes = ({ notes }) => notes.map((note) => h("p", { key: note, class: "faint unsearched" }, note));

function Group({ group: { noun, field, values, items, more } }) {
  const all = link.noun(noun, { where: JSON.stringify({ [field]: values.length === 1 ? { $eq: values[0] } : { $in: values } }), sort: "-createdAt" });
  return h(Table, {
    caption: [h("strong", null, noun), ` by ${field}`, more ? [` · the newest ${items.length} · `, h("a", { href: all }, "Show all")] : null],
    columns: [{ title: "Id" }, { title: "Summary" }, { title: "Created" }],
    rows: items.map((row) => ({ key: row.id, cells: [h("a", { href: link.entity(noun, row.id), title: row.id }, short(row.id, 40)), h(Summary, { row }), h(Time, { at: row.createdAt })] })),
  });
}

export function Related({ related: { groups, notes } }) {
  if (!groups.length && !notes.length) return null;
  return h("div", { class: "related" }, h("h2", null, "Related"), groups.map((group) => h(Group, { key: `${group.noun}.${group.field}`, group })), h(Notes, { notes }));
}

function datesAhead({ noun, row }) {
  return Object.entries(row.state ?? {})
    .filter(([, value]) => typeof value === "string" && DATE.test(value) && millis(value) > Date.now())
    .map(([field, at]) => ({ at, what: [field, " of ", h("a", { href: link.entity(noun, row.id) }, `${noun} ${short(row.id, 40)}`)] }));
}

function Gaps({ related: { gaps, more, readable, asked }, hasMore, widen }) {
  const reasons = readable ? [...gaps, "Only the runs and messages that your roles may read are included."] : gaps;
  const buttons = [
    (more || hasMore) && asked.limit < LAST_LIMIT ? h("button", { onClick: () => widen({ limit: asked.limit * 10 }) }, "Load more") : null,
    may("runs") && !asked.delayed ? h("button", { onClick: () => widen({ delayed: true }) }, "Search all delayed messages") : null,
  ].filter(Boolean);
  return h("div", { class: "gaps" }, reasons.length ? h("p", { class: "faint" }, reasons.join(" ")) : null, buttons.length ? h("p", null, buttons.map((button) => [button, " "])) : null);
}

/** What is known without a forecast: the open runs, the delayed messages, and the dates in the rows that are still to come. */
export function Scheduled({ noun, row, related, widen }) {
  const open = related.runs
    .filter((run) => !hasEnded(run.state))
    .map((run) => ({ at: run.wakeAt, what: [runLink(related.readable, run.rule, run.id, run.rule), " ", h(State, { state: run.state })] }));
  const delayed = related.delayed.map(({ due, type, rule, run }) => ({ at: due, what: [`${type}, sent by `, runLink(related.readable, rule, run, rule)] }));
  const time = ({ at }) => (at ? millis(at) : Number.MAX_SAFE_INTEGER);
  const all = [...open, ...delayed, ...[{ noun, row }, ...relatedRows(related)].flatMap(datesAhead)].sort((a, b) => time(a) - time(b));
  const when = (at) => (at?.includes("T") === false ? at : h(Time, { at }));
  const rows = all.slice(0, 2 * related.asked.limit).map(({ at, what }, key) => ({ key, cells: [when(at), what] }));
  const hasMore = all.length > rows.length;
  return h(
    "div",
    { class: "scheduled" },
    h("h2", null, "Scheduled"),
    rows.length ? h(Table, { columns: [{ title: "When" }, { title: "What" }], rows, caption: hasMore ? `The first ${rows.length} of ${all.length}` : null }) : h("p", { class: "faint" }, "Nothing was found."),
    h(Gaps, { related, hasMore, widen }),
  );
}
