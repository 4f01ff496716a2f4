// Renders Markdown with the heading anchors that GitHub generates, so that one link works in both places.

import Slugger from "github-slugger";
import highlighter from "highlight.js/lib/common";
import MarkdownIt from "markdown-it";

highlighter.registerLanguage("hocon", (modes) => ({ aliases: ["conf"], contains: [modes.HASH_COMMENT_MODE, modes.QUOTE_STRING_MODE] }));

const markdown = new MarkdownIt({ html: true, highlight });
markdown.renderer.rules.table_open = () => '<div class="table" tabindex="0"><table>';
markdown.renderer.rules.table_close = () => "</table></div>";
markdown.renderer.rules.heading_close = (tokens, i) =>
  `<a class="anchor" href="#${tokens[i - 2].attrGet("id")}" aria-label="Link to this section"></a></${tokens[i].tag}>\n`;

export const escape = markdown.utils.escapeHtml;
export const parse = (text) => markdown.parse(text, {});
export const textOf = (tokens) => tokens.map((token) => (token.type === "softbreak" ? " " : token.content)).join("");

export function highlight(code, language) {
  return highlighter.getLanguage(language) ? highlighter.highlight(code, { language }).value : escape(code);
}

/** Returns the HTML and the headings of a text. The target of each link and image is replaced by `rewrite(target)`. */
export function render(text, rewrite) {
  const tokens = parse(text);
  const headings = anchorHeadings(tokens);
  tokens.flatMap((token) => token.children ?? [token]).forEach((token) => rewriteLinks(token, rewrite));
  return { headings, html: markdown.renderer.render(tokens, markdown.options, {}) };
}

/** Returns the Markdown with the target of each inline link and image replaced by `rewrite(target)`. */
export function rewriteSource(text, rewrite) {
  // Code can look like a link, so only the targets that the parser finds are replaced.
  const targets = new Set(parse(text).flatMap((token) => token.children ?? []).map((token) => token.attrGet("href") ?? token.attrGet("src")));
  return text.replace(/(?<=]\()[^\s)]+/g, (target) => (targets.has(markdown.normalizeLink(target)) ? rewrite(target) : target));
}

function anchorHeadings(tokens) {
  const slugger = new Slugger();
  return tokens.flatMap((token, i) => {
    if (token.type !== "heading_open") return [];
    const title = textOf(tokens[i + 1].children);
    token.attrSet("id", slugger.slug(title));
    return [{ title, tag: token.tag, id: token.attrGet("id") }];
  });
}

function rewriteLinks(token, rewrite) {
  if (token.type === "link_open") token.attrSet("href", rewrite(token.attrGet("href")));
  if (token.type === "image") token.attrSet("src", rewrite(token.attrGet("src")));
  if (token.type.startsWith("html_")) token.content = token.content.replace(/(?<=\b(?:href|src)=")[^"]+/g, (target) => rewrite(target));
}
