// An entity's values as people read them: references as links, files by name, times on the browser's clock.

import { local, zone } from "./entered.js";
import { isNumber, text } from "./exact.js";
import { FileLink, isFile } from "./files.js";
import { present } from "./layout.js";
import { h, link, short } from "./ui.js";

const LONGEST_CELL = 120;
const MOST_IN_CELL = 3;

/**
 * One value. `path` is its dotted name, `names` comes from useNames, and `brief` shortens it to a table's cell.
 */
export function Value(props) {
  const { value, path, layout, names, brief } = props;
  const schema = present(props.schema);
  if (value === null || value === undefined || value.length === 0) return h("span", { class: "faint" }, "–");
  if (Array.isArray(value)) return h(List, { ...props, schema });
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (isNumber(value)) return h("span", { class: "number" }, String(value));
  if (typeof value === "object") return brief ? h("code", { class: "cell", title: text(value) }, short(text(value), LONGEST_CELL)) : h(Members, { ...props, schema });
  if (isFile(schema)) return h(FileLink, { id: value, brief });
  if (schema.format === "date-time") return h("time", { dateTime: value, title: `${value}, shown in ${zone}` }, local(value).slice(0, brief ? 16 : 19).replace("T", " "));
  const noun = layout?.references.get(path);
  const name = noun && names(noun, value);
  if (name !== undefined) return h("a", { class: brief ? "cell" : "", href: link.entity(noun, value), title: `${noun} ${value}` }, name || value);
  return brief ? h("span", { class: "cell", title: value }, short(value, LONGEST_CELL)) : h("span", { class: "lines" }, value);
}

function List(props) {
  const { value, schema, brief } = props;
  const element = (one) => h(Value, { ...props, value: one, schema: schema.items });
  if (!brief) return h("ul", { class: "elements" }, value.map((one) => h("li", null, element(one))));
  if (value.some((one) => typeof one === "object" && !isNumber(one))) {
    return h("span", { class: "cell", title: short(text(value), 600) }, value.length === 1 ? "1 entry" : `${value.length} entries`);
  }
  const more = value.length - MOST_IN_CELL;
  return h("span", { class: "several" }, value.slice(0, MOST_IN_CELL).map((one, i) => [i ? ", " : "", element(one)]), more > 0 ? ` and ${more} more` : "");
}

function Members(props) {
  const { value, schema, path } = props;
  const member = ([name, one]) => [h("dt", null, name), h("dd", null, h(Value, { ...props, value: one, schema: schema.properties?.[name], path: `${path}.${name}` }))];
  return h("dl", { class: "members" }, Object.entries(value).map(member));
}
