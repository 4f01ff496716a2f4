// Derives the navigation from the manual's index: a heading starts a group, and a list item that starts with a link is an entry.

import { parse, textOf } from "./markdown.js";
import { read, resolve } from "./repository.js";

export const INDEX = "docs/README.md";

/** Returns the index's first sentence and its sections, each with its groups of entries and the paths of all its pages. */
export function readNavigation() {
  const tokens = parse(read(INDEX));
  const sections = [];
  tokens.forEach((token, i) => {
    const title = token.type === "heading_open" && textOf(tokens[i + 1].children);
    if (title && token.tag === "h2") sections.push({ title, paths: [], groups: [{ entries: [] }] });
    if (title && token.tag === "h3") sections.at(-1).groups.push({ title, entries: [] });
    if (token.type === "list_item_open" && sections.length) addEntry(sections.at(-1), tokens[i + 2].children);
  });
  const introduction = tokens[tokens.findIndex((token) => token.type === "paragraph_open") + 1];
  return { summary: textOf(introduction.children).split(/(?<=\.) /)[0], sections };
}

/**
 * Returns how much a page counts in the search. Guides come before the reference. Design documents, and pages that only forward
 * to others, are not in the index and count 0.
 */
export function searchWeight({ sections }, path) {
  const section = sections.find(({ paths }) => paths.includes(path));
  if (path.startsWith("docs/internals/") || !section) return path === "README.md" ? 0.5 : 0;
  if (section.title !== "Reference" || path === "docs/errors.md") return 1;
  return path.startsWith("docs/") && !path.endsWith("/upgrading.md") ? 0.5 : 0.2;
}

/** Returns what the index says about a page. It has the words that people search for, also those of other engines. */
export function summaryOf({ sections }, path) {
  return sections.flatMap(({ groups }) => groups.flatMap(({ entries }) => entries)).find((entry) => entry.path === path)?.description;
}

function addEntry(section, item) {
  const link = item[0].attrGet("href");
  if (!link?.endsWith(".md")) throw new Error(`${INDEX} lists "${textOf(item)}"; write an entry as: - [Title](page.md): Description.`);
  const end = item.findIndex((token) => token.type === "link_close");
  const path = resolve(INDEX, link);
  section.paths.push(path);
  section.groups.at(-1).entries.push({ path, title: textOf(item.slice(0, end)), description: textOf(item.slice(end)).replace(/^:\s*/, "") });
}
