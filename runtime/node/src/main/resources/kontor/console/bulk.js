// One operation on many runs: on the selected ones, or on all that match the filter.

import { useRef, useState } from "./lib/hooks.js";
import { startJob } from "./jobs.js";
import { operate } from "./operations.js";
import { Failure, h } from "./ui.js";

const AT_ONCE = 8;
const title = { retry: "Retry", cancel: "Cancel", wake: "Wake" };

/** Buttons for runs; ids is a set of them, or null for all that match the filter. */
export function Bulk({ ids, filter, words, onDone }) {
  const [state, setState] = useState({ busy: null, done: 0, error: null });
  const stop = useRef(false);
  const count = ids ? ids.size.toLocaleString() : "all";

  const run = async (word) => {
    if (ids && word === "cancel" && !confirm(`Cancel ${count} runs?`)) return;
    stop.current = false;
    let done = 0;
    const failures = [];
    setState({ busy: word, done, error: null });
    try {
      const waiting = [...(ids ?? [])];
      const worker = async () => {
        while (waiting.length && !stop.current) {
          await operate(waiting.shift(), word).catch((e) => failures.push(e));
          done++;
          if (done % 25 === 0) setState({ busy: word, done, error: null });
        }
      };
      await (ids ? Promise.all(Array.from({ length: AT_ONCE }, worker)) : startJob(word, title[word], filter));
    } catch (e) {
      failures.push(e);
    }
    setState({ busy: null, done, error: failures.length ? new Error(`${ids ? `${failures.length} of ${done}: ` : ""}${failures[0].message}`) : null });
    onDone();
  };

  return h(
    "span",
    { class: "actions" },
    state.busy
      ? [h("span", { role: "status" }, `${title[state.busy]}: ${state.done.toLocaleString()} done`), h("button", { onClick: () => (stop.current = true) }, "Stop")]
      : (ids === null || ids.size > 0) && words.map((word) => h("button", { key: word, class: word === "cancel" ? "danger" : "primary", onClick: () => run(word) }, `${title[word]} ${count}`)),
    h(Failure, { error: state.error }),
  );
}
