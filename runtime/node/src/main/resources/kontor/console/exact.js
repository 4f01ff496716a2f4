// JSON whose numbers keep all their digits. JavaScript numbers hold 15 to 17 digits, and forget that 29.90 had two decimals.

const MARK = `number ${Math.random()} `;
const TOKENS = /"(?:[^"\\]|\\.)*"|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/g;
const MARKED = new RegExp(`"${MARK}([^"]*)"`, "g");

/** A number as it was written: the input 29.90 is shown, sent and stored as 29.90. */
export class Exact {
  constructor(typed, json = typed) {
    this.typed = typed;
    this.json = json;
  }
  toString() {
    return this.typed;
  }
  toJSON() {
    return MARK + this.json;
  }
}

export const isNumber = (value) => typeof value === "number" || value instanceof Exact;

/** Parses JSON; a number that the browser would format differently becomes an Exact. */
export function parse(text) {
  const plain = JSON.parse(text);
  let marked = false;
  const exact = text.replace(TOKENS, (token) => {
    if (token[0] === '"' || String(Number(token)) === token) return token;
    marked = true;
    return `"${MARK}${token}"`;
  });
  return marked ? JSON.parse(exact, (_, value) => (typeof value === "string" && value.startsWith(MARK) ? new Exact(value.slice(MARK.length)) : value)) : plain;
}

/** A value as JSON. */
export function text(value, indent) {
  return JSON.stringify(value, null, indent)?.replace(MARKED, "$1");
}
