// The manual for language models: llms.txt lists the Markdown pages of the index, and llms-full.txt holds their text.

import { exists, read } from "./repository.js";

export function llmsIndex({ summary, sections }) {
  const line = ({ title, path, description }) => `- [${title}](${path}): ${description}`;
  const section = ({ title, groups }) => `## ${title}\n\n${groups.flatMap((group) => group.entries.map(line)).join("\n")}`;
  const optional = "## Optional\n\n- [Full text](llms-full.txt): Read all of these pages in one file.\n";
  return ["# Kontor", `> ${summary}`, ...sections.map(section), optional].join("\n\n");
}

export function llmsFull({ sections }) {
  return ["README.md", ...sections.flatMap((section) => section.paths)].filter(exists).map((path) => `<!-- ${path} -->\n${read(path)}`).join("\n");
}
