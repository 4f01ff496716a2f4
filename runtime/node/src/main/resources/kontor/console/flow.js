// Flow control: the gates of rules, and the runs that wait at them.

import { get } from "./api.js";
import { Table, h, link, short } from "./ui.js";

const number = (value) => Number(value).toLocaleString();

function limit(gate) {
  return [h("code", null, gate.option), " ", gate.limit, gate.byKey ? " for each key" : "", gate.shared ? h("span", { class: "faint" }, `, shared as ${gate.shared}`) : null];
}

/** A row for each gate of each rule; nothing if no rule has flow control. */
export function FlowTable({ rules, complete }) {
  const rows = rules.flatMap((rule) =>
    (rule.flow || []).map((gate, i) => ({
      key: `${rule.rule} ${i}`,
      cells: [
        i ? "" : h("a", { href: link.runs(rule.rule, "waiting") }, rule.rule),
        limit(gate),
        number(gate.permitsInUse),
        gate.queued > 0 ? h("strong", null, number(gate.queued)) : "0",
        gate.longest.map((one) => h("div", { key: one.key }, h("code", { title: one.key }, short(one.key, 40)), " ", number(one.queued))),
      ],
    })),
  );
  if (!rows.length) return null;
  return [
    h("h2", null, "Flow control"),
    complete === false ? h("p", { class: "faint" }, "Some shards did not answer in time; their queues are missing.") : null,
    h(Table, { columns: [{ title: "Rule" }, { title: "Gate" }, { title: "Permits in use", class: "right" }, { title: "Queued", class: "right" }, { title: "Longest queues" }], rows }),
  ];
}

/** Returns the number of runs that wait at gates, as text; null if no rule has a gate. */
export async function queuedRuns(signal) {
  const { items, complete } = await get("/rules", {}, signal, JSON.parse);
  const queued = items.reduce((sum, rule) => sum + rule.queued, 0);
  return items.some((rule) => rule.flow.length) ? `${number(queued)}${complete ? "" : "+"}` : null;
}

/** The gate at which a run waits. */
export const queuedAt = (place) => [h("a", { href: "#/rules" }, place.option), place.key === null ? null : [" for ", h("code", null, place.key)]];

/** Whether a run executes a batch, or is a member of one. */
export const isInBatch = (run) => run.steps[0]?.kind === "batch";

/** A link to the run that executes in this one's place; null if there is none. */
export function inItsPlace(run, member) {
  const id = run.result?.[member];
  return typeof id === "string" ? h("a", { href: link.run(id) }, h("code", null, id)) : null;
}
