// The steps of a run's agents, shown as conversations.

import { text } from "./exact.js";
import { Json, State, h, link, short } from "./ui.js";

/** Groups the steps by question: [{opening, turns: [{step, approvals, results}]}]. A turn's results are in the next one's request. */
function questions(steps) {
  const all = [];
  for (const step of steps) {
    const last = all.at(-1)?.turns.at(-1);
    if (step.kind === "call" && step.target === "ai.turn") {
      // A step has no request if its person is forgotten, or the reader may not see it.
      if (!step.request) continue;
      if (step.request.prompt !== undefined) all.push({ opening: step.request, turns: [] });
      else if (last) Object.assign(last, { results: step.request.results, problems: step.request.problems });
      all.at(-1)?.turns.push({ step, approvals: [] });
    } else if (last?.step.result?.calls?.length) {
      noteApproval(last.approvals, step);
    }
  }
  return all;
}

function noteApproval(approvals, step) {
  if (step.kind === "create" && step.target.startsWith("Task/")) {
    approvals.push({ id: step.target.slice("Task/".length), task: step.result, outcome: step.hidden ? null : "open" });
  } else if (step.target === "Task.completed" || step.target === "Task.complete") {
    const answer = step.result?.data ?? step.result;
    const asked = approvals.find((one) => one.id === answer?.id);
    if (asked) Object.assign(asked, { outcome: answer.outcome, reason: answer.reason });
  }
}

function spent(turns) {
  const answers = turns.map((turn) => turn.step.result).filter(Boolean);
  const sum = (name) => answers.reduce((total, answer) => total + Number(text(answer[name] ?? 0)), 0);
  const isPriced = answers.every((answer) => answer.cost !== null && answer.cost !== undefined);
  const cost = isPriced ? `cost ${sum("cost").toLocaleString("en", { maximumFractionDigits: 6 })}` : "no prices";
  return `${answers.length} ${answers.length === 1 ? "turn" : "turns"}, ${(sum("inputTokens") + sum("outputTokens")).toLocaleString("en")} tokens, ${cost}`;
}

function Call({ call, told }) {
  return h(
    "details",
    { class: "call" },
    h(
      "summary",
      null,
      h("strong", null, call.tool),
      " ",
      h("code", null, short(text(call.arguments), 100)),
      " ",
      told ? h(State, { state: told.error ? "refused" : "completed" }) : null,
      told?.error ? h("div", { class: "failure" }, h("code", null, told.error.code), " ", told.error.detail) : null,
    ),
    h("div", { class: "pair" }, h(Json, { value: call.arguments }), told && !told.error ? h(Json, { value: told.result }) : null),
  );
}

function Approval({ id, task, outcome, reason }) {
  return h("p", { class: "approval" }, h("a", { href: link.entity("Task", id) }, task?.title ?? "Approval"), task?.assignee ? `, to ${task.assignee} ` : " ", outcome ? h(State, { state: outcome }) : null, reason ? ` ${reason}` : null);
}

function Turn({ step, approvals, results, problems }) {
  const { value = null, calls = [], model } = step.result ?? {};
  return h(
    "li",
    { class: "said" },
    h("div", { class: "faint" }, `Turn ${text(step.request.turn)}`, model ? ` · ${model}` : ""),
    step.error ? h("div", { class: "failure" }, h("code", null, step.error.code), " ", step.error.detail) : null,
    value === null ? null : typeof value === "string" ? h("p", null, value) : h(Json, { value }),
    calls.map((call, i) => h(Call, { key: i, call, told: results?.[i] })),
    approvals.map((approval) => h(Approval, { key: approval.id, ...approval })),
    problems ? h("div", { class: "failure" }, "Sent back: ", problems.map((one) => `${one.pointer} ${one.detail}`).join("; ")) : null,
  );
}

function Talk({ opening, turns }) {
  const whole = opening.conversation && link.noun("AgentExchange", { where: JSON.stringify([{ agent: { $eq: opening.agent } }, { conversation: { $eq: opening.conversation } }]), sort: "number" });
  return h(
    "section",
    { class: "talk" },
    h("h2", null, `Agent ${opening.agent}`),
    h(
      "div",
      { class: "card" },
      h("p", { class: "faint" }, h("span", { class: "spent" }, spent(turns)), whole ? [" · ", h("a", { href: whole }, "the whole conversation")] : null),
      h("details", null, h("summary", null, "Instructions and tools"), h("p", null, opening.instructions), h(Json, { value: opening.granted })),
      h("ol", null, h("li", { class: "asked" }, h("div", { class: "faint" }, "Question"), h("p", null, opening.prompt)), turns.map((turn) => h(Turn, { key: turn.step.index, ...turn }))),
    ),
  );
}

export function Talks({ steps }) {
  return questions(steps).map((one) => h(Talk, { key: one.turns[0].step.index, ...one }));
}
