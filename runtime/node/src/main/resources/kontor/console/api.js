// The node's HTTP API. With keys configured the page asks for one and keeps it for this tab only.

import { parse, text as json } from "./exact.js";
import { whileShown } from "./shown.js";

const KEY = "kontor.key";
const TIMEOUT = 60000;
const RECONNECT = 1500;

export class Problem extends Error {
  constructor(status, problem) {
    super(problem.detail || problem.title || `HTTP ${status}`);
    this.status = status;
    this.code = problem.code || "";
    this.errors = problem.errors || [];
    this.body = problem;
  }
}

export function key() {
  return sessionStorage.getItem(KEY) || "";
}

export function setKey(value) {
  if (value) sessionStorage.setItem(KEY, value);
  else sessionStorage.removeItem(KEY);
}

export function headers(more = {}) {
  return key() ? { Authorization: `Bearer ${key()}`, ...more } : more;
}

let made = "";

/** Returns the services that this development node simulates, such as "payments, parcels"; empty if there are none. */
export function madeUp() {
  return made;
}

async function answer(response, read = parse) {
  const text = await response.text();
  made = response.headers.get("Kontor-Made-Up") || made;
  let body = null;
  try {
    body = text ? read(text) : null;
  } catch {
    body = { detail: text.slice(0, 300) };
  }
  // A key was revoked, or a session has ended: the page asks again.
  if (response.status === 401 && key()) dispatchEvent(new Event("kontor:unauthenticated"));
  if (!response.ok) throw new Problem(response.status, body || {});
  return body;
}

// Relative to the page: a proxy may serve the node under a path prefix.
const address = (path) => path.replace(/^\//, "");

function located(path, query) {
  const search = new URLSearchParams(Object.entries(query).filter(([, value]) => value !== undefined && value !== null && value !== "")).toString();
  return address(search ? `${path}?${search}` : path);
}

/**
 * GET path with query parameters; empty ones are left out. Times out, because a connection may drop silently.
 * Bypasses the browser's cache, which makes one tab wait for another tab's response. Numbers keep their digits;
 * pass JSON.parse as `read` to get plain numbers for arithmetic.
 */
export async function get(path, query = {}, signal, read = parse) {
  const late = AbortSignal.timeout(TIMEOUT);
  try {
    return await answer(
      await fetch(located(path, query), {
        headers: headers(),
        cache: "no-store",
        signal: signal ? AbortSignal.any([signal, late]) : late,
      }),
      read,
    );
  } catch (e) {
    throw e.name === "TimeoutError" ? new Error(`The node did not respond within ${TIMEOUT / 1000} s.`) : e;
  }
}

async function send(method, path, body, more) {
  return answer(await fetch(address(path), { method, headers: headers({ "Content-Type": "application/json", ...more }), body: json(body) }));
}

/** POST a JSON body, with optional extra headers. */
export const post = (path, body = {}, more = {}) => send("POST", path, body, more);

export const patch = (path, body, more) => send("PATCH", path, body, more);

/** Stores a file that the user has chosen. */
export async function upload(file, signal) {
  const type = { "Content-Type": file.type || "application/octet-stream" };
  return answer(await fetch(located("/files", { name: file.name }), { method: "POST", headers: headers(type), body: file, signal }));
}

/** GET a body that is no JSON, as a blob. */
export async function bytes(path, query = {}, signal) {
  const response = await fetch(located(path, query), { headers: headers(), cache: "no-store", signal });
  return response.ok ? response.blob() : answer(response);
}

/** Saves a blob among the browser's downloads. Its type is dropped, so that the browser never opens it as a page. */
export function save(blob, name) {
  const href = URL.createObjectURL(blob.slice(0, blob.size, "application/octet-stream"));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), TIMEOUT);
}

export async function remove(path) {
  return answer(await fetch(address(path), { method: "DELETE", headers: headers() }));
}

export const encode = encodeURIComponent;

/**
 * Follows the event stream while the page is visible, until stopped. If more than `newest` events arrive in 250 ms,
 * the node sends only the newest of them, and onGap is called. EventSource cannot send a key, so the stream is read with
 * fetch; it resumes after the last event seen. Calls onEvents once per 250 ms with a batch, to render only once.
 */
export function follow({ type, newest, onEvents, onState, onGap }) {
  const path = `events/stream?${new URLSearchParams({ newest, ...(type ? { type } : {}) })}`;
  let last = null;
  let waiting = [];

  const take = (block) => {
    let data = "";
    for (const line of block.split("\n")) {
      if (line === "event: gap") return onGap();
      if (line.startsWith("id:")) last = line.slice(3).trim();
      else if (line.startsWith("data:")) data += line.slice(5).trim();
    }
    if (!data) return undefined;
    try {
      return waiting.push(parse(data));
    } catch {
      // A message truncated by a broken connection: it is resent on reconnecting.
      return undefined;
    }
  };

  const read = async (signal) => {
    const response = await fetch(path, { headers: headers(last ? { "Last-Event-ID": last } : {}), cache: "no-store", signal });
    if (!response.ok) throw new Problem(response.status, await response.json().catch(() => ({})));
    onState("live");
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (;;) {
      const { value, done } = await reader.read();
      if (done) return;
      const blocks = (rest + value).replaceAll("\r\n", "\n").split("\n\n");
      rest = blocks.pop();
      blocks.forEach(take);
    }
  };

  const keep = async (signal) => {
    while (!signal.aborted) {
      const failure = await read(signal).catch((e) => e);
      if (signal.aborted) return;
      if (failure?.status === 401) return onState("needs a key");
      if (failure?.status === 403) return onState("not allowed");
      if (failure?.status === 422) return onState("not stored");
      if (failure?.status === 404) {
        // The last event seen is no longer retained: the events since then are skipped.
        last = null;
        onGap();
      }
      onState("reconnecting");
      await new Promise((resolve) => setTimeout(resolve, RECONNECT * (0.5 + Math.random())));
    }
  };

  return whileShown(() => {
    const abort = new AbortController();
    const timer = setInterval(() => waiting.length && onEvents(waiting.splice(0, waiting.length)), 250);
    onState("connecting");
    keep(abort.signal);
    return () => {
      clearInterval(timer);
      abort.abort();
    };
  });
}

/** Returns the next page that has an item. A filter without an index yields empty pages while the node searches. */
export async function firstFound(path, query, signal) {
  let page = await get(path, query, signal);
  while (!page.items.length && page.cursor) page = await get(path, { ...query, cursor: page.cursor }, signal);
  return page;
}
