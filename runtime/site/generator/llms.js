// The manual for language models: llms.txt lists the Markdown pages of the index, and llms-full.txt holds their text.

import { rewriteSource } from "./markdown.js";
import { addressOf, exists, isMarkdown, read, relative, resolve } from "./repository.js";

/** Returns a page's Markdown with links that resolve from `address`. The site has source files and folders only as HTML pages. */
export function markdownAt(address, page) {
  return rewriteSource(read(page), (link) => {
    if (/^[a-z]+:/.test(link)) return link;
    const [file] = link.split("#");
    const path = file ? resolve(page, file) : page;
    return relative(address, isMarkdown(path) ? path : addressOf(path)) + link.slice(file.length);
  });
}

export function llmsIndex({ summary, sections }) {
  const line = ({ title, path, description }) => `- [${title}](${path}): ${description}`;
  const section = ({ title, groups }) => `## ${title}\n\n${groups.flatMap((group) => group.entries.map(line)).join("\n")}`;
  const optional = "## Optional\n\n- [Full text](llms-full.txt): Read all of these pages in one file.\n";
  return ["# Kontor", `> ${summary}`, ...sections.map(section), optional].join("\n\n");
}

export function llmsFull({ sections }) {
  return ["README.md", ...sections.flatMap((section) => section.paths)]
    .filter(exists)
    .map((path) => `<!-- ${path} -->\n${markdownAt("llms-full.txt", path)}`)
    .join("\n");
}
