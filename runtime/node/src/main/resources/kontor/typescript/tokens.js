import { jsonOrNull, unanswered } from "./errors.js";

/** A callback that has not answered for this long is called again. Whichever call answers first counts. */
const PATIENCE = 10_000;

/** @typedef {{headers: Record<string, string>, holder: string, isRefreshed: boolean}} Token */

/** Tells users apart, as far as a token shows them. @param {string} token */
function holderOf(token) {
  try {
    const { iss, sub } = jsonOrNull(atob((token.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/")));
    return JSON.stringify([iss, sub]);
  } catch {
    return token && "key";
  }
}

/** Asks the application for tokens. Simultaneous requests share one call, because a refresh token may work only once. */
export class Tokens {
  #source;
  /** @type {Set<{resolve: (token: Token) => void, reject: (error: unknown) => void}>} */
  #waiting = new Set();
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  #round = 0;
  #wasRefused = false;

  /** @param {import("./index.js").Options["token"]} source */
  constructor(source) {
    this.#source = source;
  }

  /** Makes the next call ask for a new token instead of a cached one. */
  refused() {
    this.#wasRefused = true;
  }

  /** @param {AbortSignal} signal @returns {Promise<Token>} */
  get(signal) {
    let leave = () => {};
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const waiter = { resolve, reject };
      leave = () => {
        this.#waiting.delete(waiter);
        reject(unanswered("the token callback has not answered"));
        // A successor may join the same call.
        queueMicrotask(() => this.#waiting.size || this.#endRound());
      };
      signal.addEventListener("abort", leave);
      this.#waiting.add(waiter);
      if (this.#timer === undefined) {
        this.#timer = setInterval(() => this.#ask(), PATIENCE);
        this.#ask();
      }
    }).finally(() => signal.removeEventListener("abort", leave));
  }

  async #ask() {
    const [round, refresh, source] = [this.#round, this.#wasRefused, this.#source];
    try {
      const text = ((await (typeof source === "function" ? source({ refresh }) : source)) ?? "").trim();
      // The error of fetch would quote the token.
      if (!/^[!-~]*$/.test(text)) throw new TypeError("the token has spaces or characters outside of ASCII");
      if (round !== this.#round) return;
      this.#wasRefused &&= !refresh;
      const token = { headers: { ...(text && { Authorization: `Bearer ${text}` }) }, holder: holderOf(text), isRefreshed: refresh };
      this.#endRound().forEach((waiter) => waiter.resolve(token));
    } catch (failure) {
      if (round === this.#round) this.#endRound().forEach((waiter) => waiter.reject(unanswered(`the token callback has failed (${failure})`, failure)));
    }
  }

  #endRound() {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#round++;
    return waiting;
  }
}
