// Eleventy's entry point. The site mirrors the repository's paths and has only relative links, so it can be served under any prefix.

import { copyFileSync, mkdirSync } from "node:fs";
import { posix } from "node:path";
import process from "node:process";
import { llmsFull, llmsIndex, markdownAt } from "./llms.js";
import { INDEX, readNavigation, searchWeight, summaryOf } from "./navigation.js";
import { readPages } from "./pages.js";
import { addressOf, isMarkdown, locate, relative } from "./repository.js";

function copy(path, destination) {
  mkdirSync(posix.dirname(destination), { recursive: true });
  copyFileSync(locate(path), destination);
}

export default function (eleventy) {
  const navigation = readNavigation();
  const { pages, images } = readPages();
  // The content is final. A template engine would take the braces in code samples for its own.
  const add = (permalink, content, data) => eleventy.addTemplate(`${permalink}.html`, content, { permalink, templateEngineOverride: false, ...data });

  pages.forEach((page) => add(addressOf(page.path), page.html, { layout: "page.njk", document: page }));
  pages.filter(({ path }) => isMarkdown(path)).forEach(({ path }) => add(path, markdownAt(path, path)));
  add("llms.txt", llmsIndex(navigation));
  add("llms-full.txt", llmsFull(navigation));

  eleventy.addGlobalData("manual", { navigation, index: INDEX, version: process.env.SITE_VERSION });
  eleventy.addFilter("address", addressOf);
  eleventy.addFilter("searchWeight", (path) => searchWeight(navigation, path));
  eleventy.addFilter("summary", (path) => summaryOf(navigation, path));
  eleventy.addFilter("from", (address, page) => relative(page, address));
  eleventy.setLayoutsDirectory("layouts");
  eleventy.addPassthroughCopy("assets");
  eleventy.on("eleventy.after", ({ directories: { output } }) => {
    images.forEach((path) => copy(path, posix.join(output, path)));
    copy("runtime/node/src/main/resources/kontor/console/icon.svg", posix.join(output, "assets/icon.svg"));
  });
}
