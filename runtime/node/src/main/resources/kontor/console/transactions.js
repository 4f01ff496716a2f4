// Transactions and conditional writes: as steps of a run, and as the other changes of an entry of a history.

import { get } from "./api.js";
import { Failure, Table, h, link, short, useLoad } from "./ui.js";
import { text } from "./exact.js";

const MAX_FIELDS = 8;

/** The codes with which the step of a tryUpdate records that it has changed nothing. */
const NOT_MET = ["KON-2404", "KON-2410", "KON-2416"];

const OPERATORS = { $eq: "=", $ne: "≠", $gt: ">", $gte: "≥", $lt: "<", $lte: "≤", $in: "is one of", $nin: "is none of", $startsWith: "starts with", $contains: "contains" };
const CHANGES = { set: "=", add: "+=", append: "gains", remove: "loses" };

const brief = (value) => short(text(value), 80);
const entity = (noun, id, version) => h("a", { href: link.entity(noun, id, version) }, `${noun} ${id}`);

function comparison(field, operator, value) {
  if (operator === "$exists") return `${field} is ${value ? "present" : "missing"}`;
  return `${field} ${OPERATORS[operator] ?? operator} ${brief(value)}`;
}

/** A condition in words; empty if every entity meets it. */
function condition(where, nested = false) {
  const joined = (all, word) => {
    const words = all.map((one) => condition(one, nested || all.length > 1)).join(` ${word} `);
    return nested && all.length > 1 ? `(${words})` : words;
  };
  if (where.$and) return joined(where.$and, "and");
  if (where.$or) return joined(where.$or, "or");
  if (where.$not) return `not (${condition(where.$not)})`;
  return Object.entries(where).flatMap(([field, tests]) => Object.entries(tests).map(([operator, value]) => comparison(field, operator, value))).join(" and ");
}

function change({ field, kind, value }) {
  if (kind === "clear") return `${field} is cleared`;
  const written = brief(value);
  return kind === "add" && written.startsWith("-") ? `${field} -= ${written.slice(1)}` : `${field} ${CHANGES[kind] ?? kind} ${written}`;
}

function some(all) {
  return [...all.slice(0, MAX_FIELDS), ...(all.length > MAX_FIELDS ? [`and ${all.length - MAX_FIELDS} more`] : [])].join(", ");
}

const fields = (state) => some(Object.entries(state).filter(([name]) => name !== "id").map(([name, value]) => `${name} = ${brief(value)}`));

function details({ kind, value }) {
  if (kind === "require") return condition(value) || "it exists";
  if (kind === "delete") return "";
  return Array.isArray(value) ? some(value.map(change)) : fields(value);
}

// A request that is hidden or erased has another form.
const isTransaction = (step) => step.kind === "atomically" && Array.isArray(step.request);
const isConditional = (step) => step.kind === "tryUpdate" && Boolean(step.request?.where);

/** Whether a step is a tryUpdate that has changed nothing, which is no failure. */
export const isNotMet = (step) => step.kind === "tryUpdate" && NOT_MET.includes(step.error?.code);

/** What the line of a transaction or a conditional write says after its kind; null for any other step. */
export function writtenBy(step) {
  if (isConditional(step)) {
    const [noun, ...id] = step.target.split("/");
    return [entity(noun, id.join("/")), isNotMet(step) ? h("span", { class: "faint" }, " · not changed") : null];
  }
  if (!isTransaction(step)) return null;
  const nouns = [...new Set(step.request.map((part) => part.noun))];
  const counted = nouns.map((noun) => `${new Set(step.request.filter((part) => part.noun === noun).map((part) => part.id)).size} ${noun}`);
  return [counted.join(", "), step.error ? h("span", { class: "faint" }, " · refused") : null];
}

/** The conditions and changes of a transaction or a conditional write; nothing for any other step. */
export function Writes({ step }) {
  if (isConditional(step)) {
    const facts = [["If", condition(step.request.where) || "it exists"], ["Then", some(step.request.changes.map(change))], ["Outcome", step.error ? `not changed: ${step.error.detail}` : "the condition was met"]];
    return h("dl", { class: "facts writes" }, facts.map(([name, value]) => [h("dt", null, name), h("dd", null, value)]));
  }
  if (!isTransaction(step)) return null;
  const row = (part, key) => {
    const after = Array.isArray(step.result) ? step.result.find((one) => one?.noun === part.noun && one.id === part.id) : null;
    return { key, cells: [entity(part.noun, part.id, after?.version), part.kind, details(part), after ? `${after.version}${after.changed ? "" : " (unchanged)"}` : "–"] };
  };
  return h(
    "div",
    { class: "writes" },
    step.error ? h("p", { class: "failure" }, step.error.detail) : null,
    h(Table, { columns: [{ title: "Entity" }, { title: "Operation" }, { title: "Condition or change" }, { title: "Version" }], rows: step.request.map(row), empty: "The transaction is empty." }),
  );
}

/** The other entities that the transaction of an entity's version has changed. */
export function OtherChanges({ path, event, id }) {
  const { data, error } = useLoad((signal) => get(`${path}/transaction`, { version: event.version }, signal), [path, event.version]);
  if (!data) return h(Failure, { error });
  const others = data.items.filter((one) => one.id !== id || one.event !== event.event);
  const other = (one) => h("div", { key: `${one.noun}/${one.id}` }, entity(one.noun, one.id, one.version), h("span", { class: "faint" }, ` ${one.event.split(".").pop()} ${fields(one.change)}`));
  return h(
    "div",
    { class: "other-changes" },
    others.map(other),
    data.filtered ? h("div", { class: "faint" }, "Entities that your roles may not read are not shown.") : null,
    data.complete ? null : h("div", { class: "faint" }, "Some changes are still being written, or cannot be found."),
    !others.length && data.complete && !data.filtered ? h("div", { class: "faint" }, "It changed no other entity.") : null,
  );
}
