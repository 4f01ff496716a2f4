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

/**
 * GET path with query parameters; empty ones are left out. Times out, because a connection may drop silently.
 * Bypasses the browser's cache, which makes one tab wait for another tab's response. Numbers keep their digits;
 * pass JSON.parse as `read` to get plain numbers for arithmetic.
 */
export async function get(path, query = {}, signal, read = parse) {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined && value !== null && value !== "") parameters.set(name, value);
  }
  const search = parameters.toString();
  const late = AbortSignal.timeout(TIMEOUT);
  try {
    return await answer(
      await fetch(address(search ? `${path}?${search}` : path), {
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

/** POST a JSON body, with optional extra headers. */
export async function post(path, body = {}, more = {}) {
  return answer(
    await fetch(address(path), {
      method: "POST",
      headers: headers({ "Content-Type": "application/json", ...more }),
      body: json(body),
    }),
  );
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
      if (failure?.status === 404) {
        // The last event seen is no longer retained: the events since then are skipped.
        last = null;
        onGap();
      }
      onState("reconnecting");
      await new Promise((resolve) => setTimeout(resolve, RECONNECT));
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
