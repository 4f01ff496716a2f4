// A form built from the JSON Schema of a verb's payload or of a noun.

import { useState } from "./lib/hooks.js";
import { Unread, day, inWords, instant, local, number, zone } from "./entered.js";
import { Exact, parse, text as written } from "./exact.js";
import { FileField, isFile } from "./files.js";
import { ReferenceField } from "./reference.js";
import { h } from "./ui.js";

const resolve = (schema, all) => (schema.$ref ? all[schema.$ref.split("/").pop()] : schema);

// Unwraps "X or null" into {schema, nullable}.
function plain(given, all) {
  const schema = resolve(given, all);
  const choices = schema.anyOf || schema.oneOf;
  if (!choices) return { schema, nullable: false };
  const rest = choices.map((one) => resolve(one, all)).filter((one) => one.type !== "null");
  return { schema: rest.length === 1 ? rest[0] : { description: "JSON" }, nullable: rest.length < choices.length };
}

/** Returns the initial value for a schema; `zero` is that of a number. */
export function blank(given, all, zero = 0) {
  const { schema, nullable } = plain(given, all);
  if (nullable) return null;
  if (schema.enum) return schema.enum[0];
  switch (schema.type) {
    case "object":
      return Object.fromEntries(Object.entries(schema.properties || {}).map(([name, one]) => [name, (schema.required || []).includes(name) ? blank(one, all, zero) : null]));
    case "array":
      return [];
    case "boolean":
      return false;
    case "integer":
    case "number":
      return zero;
    default:
      return "";
  }
}

const KINDS = { integer: "whole number", string: "text", boolean: "yes or no" };
const FORMATS = { "date-time": `time in ${zone}`, date: "date", duration: "duration, e.g. PT1H30M", "file-id": "file" };
const PLAIN_FORM = { problems: [], references: new Map(), zero: 0 };

function words(schema, nullable, noun) {
  const example = schema.examples && !control(schema) ? `e.g. ${schema.examples[0]}` : FORMATS[schema.format];
  const what = schema.enum ? "one of" : noun || example || (control(schema) && schema.examples ? "time" : KINDS[schema.type] || schema.type || "JSON");
  return `${what}${nullable ? ", may be empty" : ""}`;
}

const asIs = (value) => value;

/** For numbers and times: the attributes of the input, how its text is read, and how a value is shown in it. */
export function control(schema) {
  if (schema.type === "integer" || schema.type === "number") {
    // A phone's keyboard for decimals has no minus.
    return { attributes: { inputmode: schema.minimum >= 0 ? "decimal" : "text", autocomplete: "off" }, read: (text) => number(text, schema.type === "integer"), show: String };
  }
  if (schema.format === "date") return { attributes: { type: "date", max: "9999-12-31" }, read: day, show: String };
  const time = { type: "datetime-local", max: "9999-12-31T23:59:59", step: "any" };
  if (schema.format === "date-time") return { attributes: time, read: instant, show: (value) => (value instanceof Unread ? value.typed : minutes(local(value))) };
  if (/^[\d-]+T[\d:]+$/.test(schema.examples?.[0])) return { attributes: time, read: day, show: (value) => minutes(String(value)) };
  return null;
}

// As the browser writes it, so that setting the value does not disturb somebody who is typing.
const minutes = (time) => time.slice(0, 19).replace(/(T\d\d:\d\d):00$/, "$1");

/** Says below an input why it cannot be read, or how it was read. */
export function Reading({ value, schema = {}, onChange }) {
  if (value instanceof Unread) {
    const choice = ([label, meaning]) => h("button", { type: "button", onClick: () => onChange(meaning) }, label);
    return h("div", { class: "problem", "aria-live": "polite" }, value.problem, value.choices.length ? h("div", { class: "actions" }, value.choices.map(choice)) : null);
  }
  // A browser in another language than its user's has day and month in an order that they do not expect.
  if (typeof value === "string" && value && control(schema)?.attributes.max) return h("div", { class: "hint" }, inWords(control(schema).show(value)));
  return value instanceof Exact && value.typed.trim() !== value.json ? h("div", { class: "hint" }, `= ${value.json}`) : null;
}

/**
 * One value of the form; calls onChange with the new one. `form` has the node's problems by pointer, the nouns that
 * fields refer to, and the initial value of numbers.
 */
export function Input(props) {
  const { name, given, all, value, onChange, required, pointer, form } = props;
  const { schema, nullable: mayBeNull } = plain(given, all);
  const nullable = mayBeNull || !required;
  const parts = schema.type === "array" ? Elements : schema.type === "object" && schema.properties ? Components : null;
  const problems = form.problems
    .filter((one) => one.pointer === pointer || ((!parts || value === null) && one.pointer.startsWith(`${pointer}/`)))
    .map((one) => h("div", { class: "problem" }, one.detail));
  if (parts) return h("fieldset", null, h(parts, { ...props, schema, nullable }), problems);

  const noun = form.references.get(pointer.slice(1).replace(/\/\d+/g, "").replaceAll("/", "."));
  const label = (input) => {
    input.props["aria-invalid"] = String(problems.length > 0 || value instanceof Unread);
    return h("label", null, h("span", null, name, " ", h("span", { class: "hint" }, words(schema, nullable, noun))), input);
  };
  return h("div", { class: "field" }, h(Single, { schema, nullable, noun, value, onChange, label }), h(Reading, { value, schema, onChange }), problems);
}

function Single({ schema, nullable, noun, value, onChange, label }) {
  // Decided once, because another element would lose the focus. An input would drop line breaks.
  const [long] = useState(typeof value === "string" && value.length > 60);
  const [replaced] = useState(typeof value === "string" ? value : null);
  const entered = (read) => (e) => onChange(e.target.value === "" && nullable ? null : read(e.target.value));
  const choices = schema.enum?.map((one) => [one, one]) ?? (schema.type === "boolean" ? [[true, "yes"], [false, "no"]] : null);
  if (choices) {
    const onChoose = (e) => onChange(choices.find(([one]) => String(one) === e.target.value)?.[0] ?? null);
    const none = nullable || value === null ? h("option", { value: "" }, "–") : null;
    return label(h("select", { value: String(value ?? ""), onChange: onChoose }, none, choices.map(([one, title]) => h("option", { value: String(one) }, title))));
  }
  if (isFile(schema)) return h(FileField, { value, onChange, label });
  if (noun && !long && !value?.includes("\n")) return h(ReferenceField, { noun, value: value ?? "", onInput: entered(asIs), label });
  const typed = control(schema);
  if (typed) {
    const onInput = (e) => onChange(e.target.value.trim() === "" ? null : typed.read(e.target.value, replaced));
    // The node would give one of its meanings to input that has two.
    const ref = (input) => input?.setCustomValidity(value?.choices?.length ? value.problem : "");
    return label(h("input", { ...typed.attributes, ref, value: value === null || value === "" ? "" : typed.show(value), required: !nullable, onInput }));
  }
  if (schema.type === "string") {
    return label(h(long || value?.includes("\n") ? "textarea" : "input", { rows: 4, value: value ?? "", required: !nullable, onInput: entered(asIs) }));
  }
  return label(h("textarea", { rows: 3, value: value === null ? "" : written(value), onChange: entered(json) }));
}

function Components({ name, schema, nullable, all, value, onChange, pointer, form }) {
  const toggle = () => onChange(value === null ? blank(schema, all, form.zero) : null);
  return [
    h("legend", null, name, nullable || value === null ? h("button", { type: "button", class: "plain faint", onClick: toggle }, value === null ? "\u00a0– add" : "\u00a0– leave out") : null),
    value === null ? null : h(Fields, { schema, all, value, onChange, pointer, form }),
  ];
}

function Elements({ name, schema, all, value, onChange, pointer, form }) {
  const items = value || [];
  const given = schema.items || {};
  const replace = (i, one) => onChange(items.map((old, j) => (i === j ? one : old)));
  return [
    h("legend", null, name),
    items.map((one, i) =>
      h("div", { key: i }, h(Input, { name: `${name} ${i + 1}`, given, all, value: one, onChange: (next) => replace(i, next), required: true, pointer: `${pointer}/${i}`, form }),
        h("button", { type: "button", class: "plain faint", onClick: () => onChange(items.filter((_, j) => j !== i)) }, "remove")),
    ),
    h("div", null, h("button", { type: "button", onClick: () => onChange([...items, blank(given, all, form.zero)]) }, "Add")),
  ];
}

function json(text) {
  try {
    return parse(text);
  } catch {
    return text;
  }
}

/** All members of an object. */
export function Fields({ schema, all, value, onChange, pointer = "", form = PLAIN_FORM }) {
  return h(
    "div",
    { class: "form" },
    Object.entries(schema.properties || {}).map(([name, one]) =>
      h(Input, {
        key: name,
        name,
        given: one,
        pointer: `${pointer}/${name}`,
        form,
        all,
        value: value[name] ?? null,
        required: (schema.required || []).includes(name),
        onChange: (next) => onChange({ ...value, [name]: next }),
      }),
    ),
  );
}
