// The buttons that operate runs. The node names in a run's `allowed` the operations that it accepts from the caller.

import { encode, post } from "./api.js";
import { isInBatch } from "./flow.js";
import { Action, h } from "./ui.js";

export const operate = (id, word) => post(`/runs/${encode(id)}/${word}`);

function offers(run, word) {
  // A node of an earlier release in the same cluster names none.
  const allowed = run.allowed ?? [];
  // Where both are allowed, waking a run is the same as retrying it.
  return allowed.includes(word) && !(word === "wake" && allowed.includes("retry"));
}

/** Returns the operations that at least one of these runs offers. */
export const offered = (runs) => ["retry", "wake", "cancel"].filter((word) => runs.some((run) => offers(run, word)));

/** Returns the buttons for one run; `releases` is the node's list of them, if the caller may read it. */
export function buttons(run, releases, onDone) {
  const button = (word, props, path = word) =>
    offers(run, word) ? h(Action, { ...props, run: () => operate(run.id, path).then(onDone) }) : null;
  const move = {
    label: "Move to newest",
    ask: "Continue with the newest code, although the recorded steps had different values?",
  };
  const undo = {
    label: run.state === "cancelled" ? "Undo" : "Cancel and undo",
    kind: "danger",
    ask: "Execute the undo blocks of this run, and leave it cancelled?",
  };
  const staying = offers(run, "undo") ? "Its steps stay in effect, and its undo blocks are not executed." : "Its steps stay in effect.";
  // KON-5112 is a retry that has stopped to ask.
  const inDoubt = run.onRetry?.unsure.length || run.error?.code === "KON-5112";
  const confirmed = (word, ask) => button("retry", { label: `Retry and ${word}`, ask }, `retry?effects=${word}`);
  return [
    inDoubt ? confirmed("keep", "Treat the effects in doubt as done, and take their recorded results?") : button("retry", { label: "Retry", kind: "primary" }),
    inDoubt ? confirmed("repeat", "Make the effects in doubt again, although they may still be in place?") : null,
    button("wake", { label: "Wake", kind: "primary" }),
    releases && run.release !== releases.running ? button("newest", move, "retry?newest=true") : null,
    run.endedAt ? button("cancel", { label: isInBatch(run) ? "Take out of batch" : "Dismiss" }) : null,
    run.endedAt ? null : button("cancel", { label: "Cancel", kind: "danger", ask: `Cancel this run at its next step? ${staying}` }),
    button("undo", undo, "cancel?undo=true"),
  ];
}
