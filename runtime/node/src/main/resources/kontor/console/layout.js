// A noun's columns and references, and the names of the entities that references lead to.

import { encode, get } from "./api.js";
import { useLoad } from "./ui.js";

const NAMES = ["name", "displayName", "fullName", "title", "headline", "company", "lastName", "label", "number", "reference", "subject", "email"];
const LONGEST_QUERY = 3000;
const TIME = { type: "string", format: "date-time" };

/** Unwraps "X or null". */
export const present = (schema = {}) => schema.anyOf?.[0] ?? schema;

export const isNumeric = (schema) => schema.type === "integer" || schema.type === "number";

function leaves(schema, above = "") {
  return Object.entries(schema.properties).flatMap(([name, given]) => {
    const one = present(given);
    return Object.keys(one.properties ?? {}).length ? leaves(one, `${above}${name}.`) : [{ name: above + name, title: above + name, schema: one }];
  });
}

const COMMON = [
  { name: "version", title: "version", schema: { type: "integer" }, common: true },
  { name: "createdAt", title: "created", schema: TIME, common: true },
  { name: "updatedAt", title: "changed", schema: TIME, common: true },
];

/** Loads {schema, references, mayCreate, mayChange, columns}. The components of a record are columns of their own. */
export function useLayout(noun) {
  return useLoad(async (signal) => {
    const layout = await get(`/layouts/${encode(noun)}`, {}, signal);
    return { ...layout, references: new Map(Object.entries(layout.references)), columns: [...leaves(layout.schema), ...COMMON] };
  }, [noun]);
}

/** A row's value in a column. */
export const valueOf = (row, column) => (column.common ? row[column.name] : column.name.split(".").reduce((value, name) => value?.[name], row.state)) ?? null;

/** The field that names the entities of a noun, if it has one. */
export const nameField = (schema) => NAMES.find((name) => present(schema.properties[name]).type === "string");

/** The name by which people know an entity; empty if it has only its id. */
export function nameOf(state) {
  const field = NAMES.find((name) => typeof state[name] === "string" && state[name].trim());
  return field === "lastName" && state.firstName ? `${state.firstName} ${state.lastName}` : field ? state[field] : "";
}

/** Returns the [noun, id] of each reference in these states. */
export function referred(layout, states) {
  const at = (path) => path.split(".").reduce((values, name) => values.flatMap((value) => value?.[name] ?? []), states);
  return [...(layout?.references ?? [])].flatMap(([path, noun]) => at(path).map((id) => [noun, id]));
}

// An address has a limited length, and an id has up to 512 bytes.
function batches(ids) {
  const all = [];
  let length = Infinity;
  for (const id of ids) {
    const size = encode(JSON.stringify(id)).length + 3;
    if (length + size > LONGEST_QUERY) {
      all.push([]);
      length = 0;
    }
    all.at(-1).push(id);
    length += size;
  }
  return all;
}

async function getNames(wanted, signal) {
  const names = new Map();
  for (const noun of new Set(wanted.map(([one]) => one))) {
    for (const ids of batches(new Set(wanted.filter(([one]) => one === noun).map(([, id]) => id)))) {
      const { items } = await get(`/db/${encode(noun)}`, { where: JSON.stringify({ id: { $in: ids } }), limit: 1000 }, signal);
      items.forEach((row) => names.set(`${noun}/${row.id}`, nameOf(row.state)));
    }
  }
  return names;
}

/** Reads a page of rows, with the names of the entities that they refer to by "noun/id". */
export async function getWithNames(noun, layout, query, signal) {
  const read = (expand) => get(`/db/${encode(noun)}`, { ...query, expand }, signal);
  try {
    const page = await read([...layout.references.keys()].join());
    const rows = (field) => page.items.map((row) => row.expanded[field]).flat(Infinity).filter(Boolean);
    return { ...page, names: new Map([...layout.references].flatMap(([field, target]) => rows(field).map((row) => [`${target}/${row.id}`, nameOf(row.state)]))) };
  } catch (error) {
    if (error.status !== 422) throw error;
    // The referenced rows may be too large for one response.
    const page = await read("");
    return { ...page, names: await getNames(referred(layout, page.items.map((row) => row.state)), signal) };
  }
}

/** Looks up a list of [noun, id]. Returns a function that gives an entity's name, or undefined if there is no such entity. */
export function useNames(wanted) {
  const { data } = useLoad((signal) => getNames(wanted, signal), [JSON.stringify(wanted)]);
  return (noun, id) => data?.get(`${noun}/${id}`);
}
