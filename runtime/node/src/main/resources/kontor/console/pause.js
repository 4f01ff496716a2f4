// The banner of a paused node, and the list that a restore has left.

import { get, post } from "./api.js";
import { may } from "./access.js";
import { operate } from "./operations.js";
import { Action, Failure, Page, State, Table, Time, h, link, useLoad, usePages } from "./ui.js";

const REPEATS = {
  run: "by its open run",
  message: "by a message under way",
  schedule: "by a missed tick",
  back: "is back: withdraw it again",
  unknown: "maybe",
  no: "no",
};

const OPEN = ["running", "sleeping", "waiting", "blocked", "retrying"];

/** Every caller sees it, so it asks the route that needs no permission. */
export function PauseBanner() {
  const { data, reload } = useLoad((signal) => get("/health/ready", {}, signal), [], 5000);
  if (!data?.paused) return null;
  const resume = { label: "Resume", kind: "primary", ask: "Run all rules, schedules and deliveries that are due?", run: () => post("/resume").then(reload) };
  return h(
    "div",
    { class: "paused-node", role: "status" },
    h("span", null, h("strong", null, "Paused:"), " no rule, schedule or delivery runs."),
    may("administer") ? [h("a", { href: "#/abandoned" }, "Calls that may be repeated"), h(Action, resume)] : null,
  );
}

function origin({ run, rule, subject, state }, reload) {
  const cancel = { label: "Cancel", kind: "danger", ask: "Cancel this run?", run: () => operate(run, "cancel").then(reload) };
  return [
    h("div", null, state ? h("a", { href: link.run(run) }, rule) : rule, " ", h("span", { class: "faint" }, subject)),
    state ? [h(State, { state }), " "] : null,
    OPEN.includes(state) ? h(Action, cancel) : null,
  ];
}

function summary({ restoredTo, calls, repeating, withdrawn }) {
  const counts = `. Calls outside since then: ${calls}, of which ${repeating} may be repeated. Withdrawals: ${withdrawn}. `;
  return h("p", null, "The store was restored to ", h(Time, { at: restoredTo }), counts, "The last second before a disk died cannot be in this list.");
}

export function Abandoned() {
  const { cursor, pager } = usePages([], ["Previous", "Next"]);
  const { data, error, reload } = useLoad((signal) => get("/abandoned", { cursor }, signal), [cursor]);
  const row = (item, i) => ({
    key: `${cursor}/${i}`,
    cells: [
      item.time ? h(Time, { at: item.time }) : null,
      [item.kind, " ", h("code", null, item.target)],
      Object.entries(item.details || {}).map(([name, value]) => h("div", { key: name }, h("span", { class: "faint" }, name), ` ${value}`)),
      item.outcome,
      REPEATS[item.repeats],
      item.origin ? origin(item.origin, reload) : null,
    ],
  });
  return h(
    Page,
    { title: "Abandoned timeline" },
    h(Failure, { error }),
    data?.restore ? summary(data.restore) : null,
    h(Table, {
      columns: ["Time", "Target", "Details", "Outcome", "Repeats", "Origin"].map((title) => ({ title })),
      rows: (data?.items || []).map(row),
      empty: data ? "No restore has left anything to list." : "Loading …",
    }),
    pager(data?.cursor),
  );
}
