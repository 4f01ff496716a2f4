// The repository's files and their addresses on the site. Every path is relative to the repository's root.

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { posix } from "node:path";
import process from "node:process";

export const locate = (path) => posix.join(process.env.SITE_SOURCES, path);
export const read = (path) => readFileSync(locate(path), "utf8");
export const exists = (path) => !path.startsWith("..") && existsSync(locate(path));
export const isFolder = (path) => exists(path) && statSync(locate(path)).isDirectory();
export const isImage = (path) => /\.(png|svg|jpe?g|gif|webp)$/.test(path);
export const isMarkdown = (path) => path.endsWith(".md");

/** Lists a folder's files at any depth, without hidden files and build output. */
export function filesIn(folder) {
  return readdirSync(locate(folder))
    .filter((name) => !/^(\..*|target|node_modules)$/.test(name))
    .sort()
    .map((name) => posix.join(folder, name))
    .flatMap((path) => (isFolder(path) ? filesIn(path) : [path]));
}

/** Returns the path that a link on a page refers to. A folder that has a README stands for that README. */
export function resolve(page, link) {
  const path = posix.join(posix.dirname(page), decodeURI(link)).replace(/\/$/, "");
  const readme = posix.join(path, "README.md");
  return exists(readme) ? readme : path;
}

export function addressOf(path) {
  return isImage(path) ? path : `${path.replace(/(^|\/)README\.md$/, "$1index").replace(/\.md$/, "")}.html`;
}

export const relative = (page, address) => posix.relative(posix.dirname(page), address);
