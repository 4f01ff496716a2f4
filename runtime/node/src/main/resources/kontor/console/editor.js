// The form that creates an entity or changes one.

import { useState } from "./lib/hooks.js";
import { encode, get, patch, post } from "./api.js";
import { hasUnread } from "./entered.js";
import { isNumber, text } from "./exact.js";
import { Fields, blank } from "./form.js";
import { Dialog, Failure, h, short, useKey } from "./ui.js";

const same = (a, b) => text(a ?? null) === text(b ?? null);
const isRecord = (value) => typeof value === "object" && value !== null && !Array.isArray(value) && !isNumber(value);
const changed = (from, to) => Object.keys(to).filter((name) => !same(from[name], to[name]));
const only = (value, names) => Object.fromEntries(names.map((name) => [name, value[name]]));

// An empty field is left out, so that its default applies, or the node says that it is missing.
const given = (value) => only(value, Object.keys(value).filter((name) => value[name] !== null && value[name] !== ""));

// Without $set, a map with a single key that begins with $ would be read as an operator.
const changes = (from, to) => Object.fromEntries(changed(from, to).map((name) => [name, isRecord(to[name]) ? { $set: to[name] } : to[name]]));

/** The noun's schema for the form: the id of a new entity may be left to the node, and later it never changes. */
function editable(schema, isNew) {
  const names = Object.keys(schema.properties).filter((name) => isNew || name !== "id");
  return { ...schema, properties: only(schema.properties, names), required: schema.required.filter((name) => name !== "id") };
}

/** Puts this form's changes on top of somebody else's, part by part. Where both differ, it keeps this form's and reports theirs. */
function combine(base, mine, theirs, pointer, conflicts) {
  if (same(base, mine)) return theirs;
  if (same(base, theirs) || same(mine, theirs)) return mine;
  if (![base, mine, theirs].every(isRecord)) {
    conflicts.push([pointer, theirs ?? null]);
    return mine;
  }
  const part = (name) => combine(base[name], mine[name], theirs[name], `${pointer}/${name.replaceAll("~", "~0").replaceAll("/", "~1")}`, conflicts);
  return Object.fromEntries(Object.keys({ ...theirs, ...mine }).map((name) => [name, part(name)]).filter(([, one]) => one !== undefined));
}

/** Returns the form's value with somebody else's changes, and names the fields that both have changed. */
function merge(base, value, now) {
  const theirs = changed(base.state, now.state);
  const both = [];
  const merged = combine(base.state, value, now.state, "", both);
  const shown = (one) => (one === null ? "empty" : short(typeof one === "string" ? one : text(one), 200));
  return {
    value: merged,
    problems: both.map(([pointer, other]) => ({ pointer, detail: `Meanwhile changed to: ${shown(other)}. Saving replaces that.` })),
    message: `Not saved: somebody else has changed ${theirs.join(", ") || "this entity"} meanwhile. The form has their changes and yours. Check it, and save again.`,
  };
}

/** Changes `row`, or creates an entity if there is none. Calls onSaved with the id. */
export function Editor({ noun, layout, row, onSaved, onClose }) {
  const schema = editable(layout.writable ?? layout.schema, !row);
  const [base, setBase] = useState(row);
  const [first] = useState(() => row?.state ?? blank(schema, {}, null));
  const [value, setValue] = useState(first);
  const [state, setState] = useState({});
  const [key, decided] = useKey();
  const path = row ? `/db/${encode(noun)}/id/${encode(row.id)}` : `/db/${encode(noun)}`;

  const write = () => {
    const body = base ? changes(base.state, value) : given(value);
    const headers = { "Idempotency-Key": key(text([base?.version, body])) };
    if (!base) return post(path, body, headers);
    return Object.keys(body).length ? patch(path, body, { ...headers, "If-Match": `"${base.version}"` }) : base;
  };
  const refused = async (error) => {
    if (!error.status || (error.status >= 500 && !error.code)) return { message: "The node did not answer. Save again: nothing is written twice." };
    if (error.status < 500) decided();
    if (error.status !== 412) return { error, problems: error.errors.map((one) => ({ ...one, pointer: one.pointer.replace("/$set", "") })) };
    const now = await get(path);
    const { value: merged, ...outcome } = merge(base, value, now);
    setBase(now);
    setValue(merged);
    return outcome;
  };
  const submit = async (event) => {
    event.preventDefault();
    const form = event.target;
    // A date that is typed in part has no value, and would count as empty.
    const partial = [...form.elements].find((one) => one.validity.badInput);
    if (partial) return partial.reportValidity();
    const unread = hasUnread(value);
    setState(unread ? { message: "Not saved. Correct the marked fields." } : { busy: true });
    if (!unread) {
      try {
        const saved = await write();
        if (saved.version) return onSaved(saved.id);
        setState({ message: "The node has accepted the change, but not made it yet. Save again to see the outcome." });
      } catch (error) {
        setState(await refused(error).catch((other) => ({ error: other })));
      }
    }
    return requestAnimationFrame(() => form.querySelector("[aria-invalid='true']")?.focus());
  };
  const mayClose = () => same(base?.state ?? first, value) || confirm("Discard your changes?");

  const problems = state.problems ?? [];
  const atFields = problems.length > 0 && problems.every((one) => one.pointer.split("/")[1] in schema.properties);
  const message = state.message ?? (atFields ? "Not saved. Correct the marked fields." : null);
  return h(
    Dialog,
    { title: row ? `Edit ${noun} ${row.id}` : `New ${noun}`, onClose, mayClose },
    h(
      "form",
      { class: "form", noValidate: true, onSubmit: submit },
      h(Fields, { schema, all: {}, value, onChange: setValue, form: { problems, references: layout.references, zero: null } }),
      h(
        "div",
        { class: "closing" },
        message ? h("div", { class: "failure", role: "alert" }, message) : h(Failure, { error: state.error }),
        h("div", { class: "actions" }, h("button", { class: "primary", disabled: state.busy }, "Save"), h("button", { type: "button", onClick: () => mayClose() && onClose() }, "Cancel")),
      ),
    ),
  );
}
