// Collects the site's pages: the manual, and every document, source file and folder that can be reached from it by links.

import { posix } from "node:path";
import { escape, highlight, render } from "./markdown.js";
import { addressOf, exists, filesIn, isFolder, isImage, isMarkdown, read, relative, resolve } from "./repository.js";

/** Returns the pages, and the images that they refer to. */
export function readPages() {
  const paths = new Set(["README.md", ...filesIn("docs").filter(isMarkdown)]);
  const pages = [];
  // Iterating over a Set also visits the elements that are added meanwhile.
  for (const path of paths) {
    if (!isImage(path)) pages.push({ path, title: path, ...content(path, (link) => follow(path, link, paths)) });
  }
  return { pages, images: [...paths].filter(isImage) };
}

function follow(page, link, paths) {
  if (/^([a-z]+:|#)/.test(link)) return link;
  const [file, anchor = ""] = link.split(/(?=#)/);
  const path = resolve(page, file);
  if (exists(path)) paths.add(path);
  else console.warn(`${page} links to ${link}, which is not in the repository. Correct the link or add the file.`);
  return relative(page, addressOf(path)) + anchor;
}

function content(path, rewrite) {
  if (isMarkdown(path)) return documentPage(path, rewrite);
  const body = isFolder(path) ? listing(path, rewrite) : `<pre><code>${highlight(read(path), posix.extname(path).slice(1))}</code></pre>`;
  return { html: `<h1>${escape(posix.basename(path))}</h1><p><code>${escape(path)}</code></p>${body}` };
}

function documentPage(path, rewrite) {
  const { html, headings } = render(read(path), rewrite);
  return { html, title: headings[0]?.title ?? path, outline: headings.filter(({ tag }) => tag === "h2" || tag === "h3") };
}

function listing(folder, rewrite) {
  const items = filesIn(folder).map((file) => `- [\`${posix.relative(folder, file)}\`](<${relative(folder, file)}>)`);
  return render(items.join("\n"), rewrite).html;
}
