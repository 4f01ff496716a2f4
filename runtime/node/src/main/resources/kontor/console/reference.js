// The input of a reference: an id, with suggestions by name.

import { useEffect, useId, useState } from "./lib/hooks.js";
import { encode, get } from "./api.js";
import { nameField, nameOf, useLayout, useNames } from "./layout.js";
import { h, useLoad } from "./ui.js";

const PAUSE = 250;

function matching(typed, field) {
  // The node compares case-sensitively, and names begin with a capital.
  const spellings = new Set([typed, typed.replace(/(^|\s)\p{Ll}/gu, (letter) => letter.toUpperCase())]);
  const named = field ? [...spellings].map((one) => ({ [field]: { $contains: one } })) : [];
  return typed ? JSON.stringify({ $or: [{ id: { $startsWith: typed } }, ...named] }) : "";
}

export function ReferenceField({ noun, value, onInput, label }) {
  const list = useId();
  const [asked, setAsked] = useState(value);
  const [used, setUsed] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setAsked(value), PAUSE);
    return () => clearTimeout(timer);
  }, [value]);
  const { data: layout } = useLayout(noun);
  const where = matching(asked, layout && nameField(layout.schema));
  // A search may scan the noun, so it waits until somebody uses this field.
  const { data } = useLoad(async (signal) => (used ? get(`/db/${encode(noun)}`, { where, limit: 20 }, signal) : null), [used, where]);
  const name = useNames(asked ? [[noun, asked]] : [])(noun, value);
  return [
    label(h("input", { list, value, autocomplete: "off", onFocus: () => setUsed(true), onInput })),
    h("datalist", { id: list }, data?.items.map((row) => h("option", { key: row.id, value: row.id }, nameOf(row.state)))),
    value && name !== "" ? h("div", { class: "hint" }, name ?? `No ${noun} has this id. To link one, type a part of its name and choose it from the list.`) : null,
  ];
}
