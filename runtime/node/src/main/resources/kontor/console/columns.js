// The choice of a table's columns, which this browser remembers for each noun.

import { useState } from "./lib/hooks.js";
import { Dialog, h } from "./ui.js";

function stored(key) {
  try {
    return [...JSON.parse(localStorage.getItem(key))];
  } catch {
    return [];
  }
}

/** Returns the hidden columns and their setter. Storing those lets the fields of a new release appear. */
export function useHidden(noun) {
  const key = `kontor.hidden-columns.${noun}`;
  const [hidden, setHidden] = useState(() => stored(key));
  const hide = (names) => {
    setHidden(names);
    localStorage.setItem(key, JSON.stringify(names));
  };
  return [hidden, hide];
}

export function ColumnChoice({ columns, hidden, onHide }) {
  const [open, setOpen] = useState(false);
  // The id stays: it is the link to the entity.
  const optional = columns.filter(({ name }) => name !== "id");
  const shown = columns.filter(({ name }) => !hidden.includes(name)).length;
  const toggle = (name) => onHide(hidden.includes(name) ? hidden.filter((one) => one !== name) : [...hidden, name]);
  const box = ({ name, title }) => h("label", { key: name }, h("input", { type: "checkbox", checked: !hidden.includes(name), onChange: () => toggle(name) }), title);
  return [
    h("button", { onClick: () => setOpen(true) }, shown < columns.length ? `Columns: ${shown} of ${columns.length}` : "Columns"),
    open
      ? h(
          Dialog,
          { title: "Columns", onClose: () => setOpen(false) },
          h("div", { class: "choices" }, optional.map(box)),
          h(
            "div",
            { class: "actions" },
            h("button", { class: "primary", onClick: () => setOpen(false) }, "Done"),
            h("button", { onClick: () => onHide([]) }, "All"),
            h("button", { onClick: () => onHide(optional.map(({ name }) => name)) }, "None"),
          ),
        )
      : null,
  ];
}
