// The banners of a paused node and of paused rules, and the list that a restore has left.

import { useEffect } from "./lib/hooks.js";
import { encode, get, post } from "./api.js";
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

const changes = new EventTarget();

/** Pauses or resumes a rule, and tells the banners. */
export async function changeRule(rule, operation, rate = "") {
  await post(`/rules/${encode(rule)}/${operation}${rate ? `?rate=${encode(rate)}` : ""}`);
  changes.dispatchEvent(new Event("change"));
}

async function resumeRule(rule) {
  const rate = prompt(`Resume ${rule}? Enter the most runs a second, or nothing for no limit.`);
  if (rate !== null) await changeRule(rule, "resume", rate.trim());
}

export function RuleBanners() {
  const { data, reload } = useLoad((signal) => get("/rules/pauses", {}, signal), [], 5000);
  useEffect(() => {
    changes.addEventListener("change", reload);
    return () => changes.removeEventListener("change", reload);
  }, [reload]);
  const banner = ({ rule, operations: [last] }) =>
    h(
      "div",
      { class: "paused-node", role: "status", key: rule },
      h("span", null, h("strong", null, "Paused:"), " ", h("a", { href: link.runs(rule) }, rule), ", ", h(Time, { at: last.at }), last.by ? ` by ${last.by}` : ""),
      may("operate") ? h(Action, { label: "Resume", kind: "primary", run: () => resumeRule(rule) }) : null,
    );
  return (data?.items || []).filter((one) => one.paused).map(banner);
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
