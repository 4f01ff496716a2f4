// An entity's verbs as forms. A form sends one message, however often its button is pressed.

import { useState } from "./lib/hooks.js";
import { encode, get } from "./api.js";
import { hasUnread } from "./entered.js";
import { Accepted, sendOnce } from "./events.js";
import { Fields, blank } from "./form.js";
import { Summary } from "./related.js";
import { Dialog, Failure, h, link, useLoad } from "./ui.js";

const EVERY = 1000;

const random = () => [...crypto.getRandomValues(new Uint32Array(3))].map((part) => part.toString(36)).join("");

const digest = (request) => [...request].reduce((hash, letter) => BigInt.asUintN(64, (hash ^ BigInt(letter.codePointAt(0))) * 0x100000001b3n), 0xcbf29ce484222325n).toString(36);

/** A form's ids come from one random text. It stays in the tab until a request is answered, so a form that is opened again repeats nothing. */
function useAttempt({ verb, given }) {
  const place = `kontor.unanswered.${verb}.${digest(JSON.stringify(given))}`;
  const [earlier] = useState(() => sessionStorage.getItem(place));
  const [seed] = useState(() => earlier ?? random());
  return { seed, isRepeated: Boolean(earlier), begin: () => sessionStorage.setItem(place, seed), end: () => sessionStorage.removeItem(place) };
}

// A message that was accepted may still come to nothing: a refund of too much is recorded as refused.
function Outcome({ noun, id, mayRead, onLeave }) {
  const { data, error } = useLoad((signal) => (mayRead ? get(`/db/${encode(noun)}/id/${encode(id)}`, {}, signal) : Promise.resolve(null)), [id], mayRead ? EVERY : 0);
  if (!mayRead) return h("p", { class: "faint" }, `Your roles do not show whether the ${noun} succeeded. Its id is ${id}.`);
  if (!data) return error && error.status !== 404 ? h(Failure, { error }) : h("p", { class: "faint" }, `No ${noun} is recorded yet.`);
  return h("p", { class: data.state.error ? "outcome failure" : "outcome" }, h("a", { href: link.entity(noun, id), onClick: onLeave }, noun), ": ", h(Summary, { row: data }));
}

function VerbForm({ form, about, readable, onSent, onClose }) {
  const { verb, schema, creates } = form;
  // The id lasts as long as the form, so an amount that is corrected after a lost answer cannot be paid as well.
  const attempt = useAttempt(form);
  const given = { ...form.given, ...(creates ? { id: `${creates.toLowerCase()}-${attempt.seed}` } : {}) };
  const asked = { ...schema, properties: Object.fromEntries(Object.entries(schema.properties ?? {}).filter(([name]) => !(name in given))) };
  const [value, setValue] = useState(() => blank(asked, {}, null));
  const [state, setState] = useState({});
  const key = (request) => `console-${attempt.seed}-${digest(request)}`;
  const send = async (event) => {
    event.preventDefault();
    if (state.answer) return;
    if (hasUnread(value)) {
      setState({ message: "Not sent. Correct the marked fields." });
      return;
    }
    setState({ busy: true });
    attempt.begin();
    const outcome = await sendOnce(verb, { ...value, ...given }, key).then((answer) => ({ answer }), (error) => (error.code ? { error } : { message: "The node did not answer. Send again: the same data is not sent twice." }));
    // A refusal settles only this request, and says nothing about an earlier one.
    if (outcome.answer || (outcome.error?.status < 500 && !attempt.isRepeated && !state.message)) attempt.end();
    // Of two clicks, an answer counts more than a failure.
    setState((old) => (old.answer ? old : outcome));
    onSent();
  };
  const locked = Boolean(state.busy || state.answer);
  return h(
    Dialog,
    { title: verb, onClose, mayClose: () => !state.busy },
    h(
      "form",
      { class: "form verb", onSubmit: send },
      h("p", { class: "faint" }, Object.keys(form.given).length ? Object.entries(form.given).map(([name, one]) => `${name}: ${one}`).join(" · ") : `No field of this message is filled in from ${about}.`),
      attempt.isRepeated ? h("p", { class: "unanswered", role: "status" }, "An earlier request from this form got no answer. Send the same data again to see its result; it is not carried out twice.") : null,
      h("div", { inert: locked }, h(Fields, { schema: asked, all: {}, value, onChange: setValue })),
      h(
        "div",
        { class: "closing" },
        h("div", { class: "actions" }, h("button", { class: "primary", disabled: locked }, "Send"), h("button", { type: "button", disabled: state.busy, onClick: onClose }, "Close")),
        state.message ? h("div", { class: "failure", role: "alert" }, state.message) : h(Failure, { error: state.error }),
        state.answer && !(creates && state.answer.runs?.every((run) => run.state === "completed")) ? h(Accepted, { answer: state.answer, readable, onLeave: onClose }) : null,
        (state.answer || attempt.isRepeated) && creates ? h(Outcome, { noun: creates, id: given.id, mayRead: readable?.nouns.includes(creates) ?? true, onLeave: onClose }) : null,
      ),
    ),
  );
}

export function Verbs({ verbs, ...shared }) {
  // The form stays as it was opened, also if the entity then no longer has its verb.
  const [form, setForm] = useState(null);
  return [
    verbs.length ? h("div", { class: "actions verbs" }, verbs.map((one) => h("button", { key: one.verb, onClick: () => setForm(one) }, `${one.verb} …`))) : null,
    form ? h(VerbForm, { ...shared, form, onClose: () => setForm(null) }) : null,
  ];
}
