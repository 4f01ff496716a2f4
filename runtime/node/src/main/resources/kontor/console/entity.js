// An entity's page: its state at each version, its verbs, what is scheduled, its related rows and one timeline.

import { useLayoutEffect, useState } from "./lib/hooks.js";
import { encode, get, post } from "./api.js";
import { Action, Failure, Json, Page, Time, h, link, short, useLoad } from "./ui.js";
import { text } from "./exact.js";
import { Editor } from "./editor.js";
import { nameOf, referred, useLayout, useNames } from "./layout.js";
import { Value } from "./values.js";
import { may } from "./access.js";
import { Next } from "./forecast.js";
import { EVERY, HistoryEntry, near, useHistory } from "./history.js";
import { Related, Scheduled, useRelated } from "./related.js";
import { Timeline } from "./timeline.js";
import { Verbs } from "./verbs.js";

const gone = (e) => ([404, 410].includes(e.status) ? { state: null, detail: e.message, version: e.body.version } : Promise.reject(e));

export function Entity({ noun, id, linked }) {
  const path = `/db/${encode(noun)}/id/${encode(id)}`;
  const [version, setVersion] = useState(linked);
  const [replayed, setReplayed] = useState(null);
  const [editing, setEditing] = useState(null);
  const { data: layout } = useLayout(noun);
  const { data: now, error, reload } = useLoad((signal) => get(path, {}, signal).catch(gone), [path], EVERY);
  const { events, error: lost, first, earlier } = useHistory(path, now?.version || 0);
  const { data: related, error: unrelated, reload: relate, widen } = useRelated(noun, id, now?.version);
  const last = events.length ? events[events.length - 1].version : 0;
  const at = version ?? last;
  const loaded = events.find((one) => one.version === at);
  // A link may name a version that is older than the loaded part of the history.
  const isOlder = at < first;
  const { data: older } = useLoad((signal) => (isOlder ? get(`${path}/history`, { cursor: at - 1, limit: 1 }, signal) : Promise.resolve(null)), [path, isOlder && at]);
  const event = loaded ?? older?.items.find((one) => one.version === at);
  const listed = event && !loaded ? [event] : near(events, at);
  const as = (number, signal) => (number > 0 ? get(path, { version: number }, signal).catch(gone) : Promise.resolve(null));
  const { data: then, error: unread } = useLoad((signal) => as(at, signal), [path, at]);
  const { data: before } = useLoad((signal) => as(at - 1, signal), [path, at]);
  useLayoutEffect(() => {
    const move = (e) => {
      if (e.target.closest("input, textarea, select, dialog")) return;
      if (e.key === "ArrowLeft" && at > first) setVersion(at - 1);
      if (e.key === "ArrowRight" && at < last) setVersion(at + 1);
    };
    addEventListener("keydown", move);
    return () => removeEventListener("keydown", move);
  }, [at, first, last]);
  const saved = () => {
    setEditing(null);
    setVersion(null);
    reload();
  };
  // Under a policy, the node says for each row whether it may be changed, and in which fields.
  const isPerRow = Boolean(layout?.writable && now?.state);
  const { data: ofRow } = useLoad((signal) => (isPerRow ? get(`/layouts/${encode(noun)}`, { entity: id }, signal) : Promise.resolve(null)), [path, isPerRow], EVERY);
  const allowed = isPerRow ? ofRow : layout;
  const edit = now?.state && allowed?.mayChange ? h(Action, { label: "Edit", kind: "primary", run: async () => setEditing({ row: await get(path), layout: { ...layout, writable: allowed.writable } }) }) : null;
  const sent = () => {
    reload();
    relate();
  };
  const entry = (one) => h(HistoryEntry, { key: one.version, path, id, restricted: layout?.restricted, readable: related?.readable, event: one, now: one.version === at, onChoose: () => setVersion(one.version) });
  // The account of an invoice or a payment may be an entity of any noun.
  const account = ["Invoice", "Payment"].includes(noun) ? now?.state?.account : null;
  const name = now?.state ? nameOf(now.state) : "";
  return h(
    Page,
    { title: `${noun} ${id}`, actions: [edit, layout?.restricted ? null : h(Action, { label: "Replay", title: "Fold the history through today's code and compare", run: async () => setReplayed(await post(`${path}/replay`)) })] },
    h("p", { class: "faint trail" }, h("a", { href: link.noun(noun) }, `← ${noun}`), name ? ` · ${short(name, 120)}` : "", account ? [" · ", h("a", { href: link.find(account) }, `Find ${short(account, 60)}`)] : null),
    editing ? h(Editor, { noun, ...editing, onSaved: saved, onClose: () => setEditing(null) }) : null,
    h(Verbs, { verbs: related?.verbs ?? [], readable: related?.readable, about: `${noun} ${id}`, onSent: sent }),
    h(Failure, { error: error || lost || unread || (now?.state ? unrelated : null) }),
    now && !now.state ? h("p", { class: "failure" }, now.detail) : null,
    replayed ? h("p", { class: replayed.matches ? "note" : "failure", role: "status" }, replayed.matches ? `Replayed ${replayed.events} events: matches.` : `Replayed ${replayed.events} events: differs.`, replayed.matches ? null : h(Json, { value: replayed.diff })) : null,
    last
      ? h(
          "div",
          { class: "slider" },
          h("span", null, `Version ${at} of ${last}`),
          h("input", { type: "range", min: Math.min(first, at), max: last, value: at, "aria-label": "Version", onInput: (e) => setVersion(Number(e.target.value) === last ? null : Number(e.target.value)) }),
          event ? h(Time, { at: event.time }) : null,
        )
      : null,
    h(
      "div",
      { class: "split" },
      h(
        "div",
        null,
        h("h2", null, at === last ? "State now" : `State at version ${at}`),
        then?.state ? h(Fields, { layout, state: then.state, before: event && event.version > 1 ? before?.state : null }) : h("p", { class: "faint" }, then?.detail || "No state."),
        then?.asWritten ? [h("h2", null, "As it was written"), h("p", { class: "faint" }, "The record has changed since."), h(Json, { value: then.asWritten })] : null,
        related ? h(Scheduled, { noun, row: now, related, widen }) : null,
        related && may("everything") ? h(Next, { noun, id }) : null,
        related ? h(Related, { related }) : null,
      ),
      h(
        "div",
        null,
        h("h2", null, "Timeline"),
        h(Timeline, { changes: listed, entry, related, hasLater: listed[0]?.version < last, hasEarlier: first > 1 || listed.at(-1)?.version > first }),
        first > 1 ? h("p", null, h("button", { onClick: earlier }, "Load earlier versions"), h("span", { class: "faint" }, ` before ${first}`)) : null,
      ),
    ),
  );
}

/** The fields, with the previous values of those that this version changed. */
function Fields({ layout, state, before }) {
  const names = useNames(referred(layout, [state, before]));
  const shown = (name, value, brief) => h(Value, { value, schema: layout?.schema.properties[name], path: name, layout, names, brief });
  const same = (name) => text(state[name]) === text(before[name]);
  const field = ([name, value]) => {
    const changed = before && !same(name);
    return [
      h("dt", { key: `${name}-t` }, name),
      h("dd", { key: name, class: changed ? "changed" : "" }, shown(name, value), changed ? h("span", { class: "faint" }, " was ", shown(name, before[name], true)) : null),
    ];
  };
  return h("dl", { class: "facts card", "aria-live": "polite" }, Object.entries(state).map(field));
}
