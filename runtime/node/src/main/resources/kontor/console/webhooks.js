// Subscriptions of partners, and their deliveries.

import { useState } from "./lib/hooks.js";
import { encode, get, post, remove } from "./api.js";
import { Action, Failure, Page, State, Table, Time, h, link, short, useLoad, usePages } from "./ui.js";

const states = ["queued", "retrying", "sent", "skipped", "expired"];
const EVERY = 4000;

export function Webhooks() {
  const [adding, setAdding] = useState(false);
  const [made, setMade] = useState(null);
  const pages = usePages([], ["Back", "Next"]);
  const { data, error, reload } = useLoad((signal) => get("/subscriptions", { limit: 50, cursor: pages.cursor }, signal), [pages.cursor], EVERY);
  const subscribed = (subscription) => {
    setAdding(false);
    setMade(subscription);
    reload();
  };
  return h(
    Page,
    { title: "Webhooks", actions: [h("button", { class: "primary", "aria-expanded": String(adding), onClick: () => setAdding(!adding) }, "Subscribe …")] },
    h("p", { class: "faint" }, "External services that receive this business's events. Webhooks from providers are ", h("a", { href: "#/events?type=Webhook.received" }, "among the events"), "."),
    adding ? h(Subscribe, { onDone: subscribed }) : null,
    made ? h(Secret, { subscription: made }) : null,
    h(Failure, { error }),
    h(Table, {
      columns: [{ title: "Address" }, { title: "Events" }, { title: "State" }, { title: "Waiting" }],
      rows: (data?.items || []).map((one) => ({
        key: one.id,
        cells: [
          h("div", null, h("a", { href: `#/webhooks/${encode(one.id)}`, title: one.url }, short(one.url, 60)), one.description ? h("div", { class: "faint" }, short(one.description, 80)) : null),
          short(one.events.join(", "), 60),
          h(Health, { subscription: one }),
          String(one.waiting),
        ],
      })),
      empty: data ? "No subscriptions yet." : "Loading …",
    }),
    pages.pager(data?.cursor),
  );
}

function Health({ subscription: { state, retrying } }) {
  return h(State, { state: state === "active" && Number(retrying) > 0 ? "retrying" : state });
}

/** A form that hands its fields to run, and shows a refusal. */
function Form({ run, submit, children, kind }) {
  const [state, setState] = useState({ busy: false, error: null });
  const send = async (event) => {
    event.preventDefault();
    const fields = Object.fromEntries(new FormData(event.target));
    setState({ busy: true, error: null });
    try {
      await run(fields);
      setState({ busy: false, error: null });
    } catch (error) {
      setState({ busy: false, error });
    }
  };
  return h("form", { class: kind, onSubmit: send, style: "margin-bottom:1rem" }, children, h("div", null, h("button", { disabled: state.busy }, submit)), h(Failure, { error: state.error }));
}

function Subscribe({ onDone }) {
  const run = async ({ url, events, description }) =>
    onDone(await post("/subscriptions", { url, events: events.split(/[\s,;]+/).filter(Boolean), description: description || null }));
  return h(
    Form,
    { run, submit: "Subscribe", kind: "form card" },
    h("label", null, "Address", h("input", { name: "url", type: "url", required: true, placeholder: "https://partner.example/hooks" })),
    h("label", null, "Events", h("input", { name: "events", required: true, placeholder: "Order.created, Invoice.*" })),
    h("label", null, "Description", h("input", { name: "description" })),
  );
}

function Secret({ subscription }) {
  return h(
    "div",
    { class: "card", role: "status", style: "margin-bottom:1rem;overflow-wrap:anywhere" },
    `The secret for ${subscription.url}. Give it to the subscriber now; it is not shown again.`,
    h("pre", { class: "json secret", tabindex: 0 }, subscription.secret),
  );
}

export function Subscription({ id }) {
  const path = `/subscriptions/${encode(id)}`;
  const [rotated, setRotated] = useState(null);
  const [changes, setChanges] = useState(0);
  const { data, error } = useLoad((signal) => get(path, {}, signal), [path, changes], EVERY);
  const operate = async (word, body) => {
    const answer = await post(`${path}/${word}`, body);
    setChanges((count) => count + 1);
    return answer;
  };
  if (!data) return h(Page, { title: "Subscription" }, h(Failure, { error }));
  const paused = data.state === "paused";
  const actions = [
    paused || Number(data.retrying) > 0 ? h(Action, { key: "resume", label: paused ? "Resume" : "Retry now", kind: "primary", run: () => operate("resume") }) : null,
    paused ? null : h(Action, { key: "pause", label: "Pause", run: () => operate("pause") }),
    h(Action, { key: "rotate", label: "New secret", ask: "Create a new secret? The old one signs for another 24 hours.", run: async () => setRotated(await operate("rotate")) }),
    h(Action, { key: "delete", label: "Delete", ask: "Delete this subscription? Its waiting deliveries are not sent.", run: async () => (await remove(path), (location.hash = "#/webhooks")) }),
  ];
  const facts = [
    ["address", data.url],
    ["description", data.description],
    ["events", data.events.join(", ")],
    ["state", h("span", null, h(Health, { subscription: data }), data.replaying ? " replaying …" : "", " ", h("a", { href: link.entity("WebhookSubscription", id) }, "history"))],
    ["waiting", `${data.waiting} in ${data.queues} queues`],
  ];
  return h(
    Page,
    { title: "Subscription", actions },
    h(Failure, { error }),
    data.reason ? h("p", { class: "failure" }, `Paused: ${data.reason}`) : null,
    rotated ? h(Secret, { subscription: rotated }) : null,
    h("dl", { class: "facts card" }, facts.filter(([, value]) => value).map(([name, value]) => [h("dt", null, name), h("dd", null, value)])),
    h("h2", null, "Deliveries"),
    h(
      Form,
      { run: ({ since }) => operate("replay", { since: new Date(since).toISOString() }), submit: "Replay", kind: "filters" },
      h("label", null, "Send again since (your time)", h("input", { name: "since", type: "datetime-local", required: true })),
    ),
    h(Deliveries, { id, paused, changes, skip: (delivery) => operate("skip", { delivery }) }),
  );
}

function Deliveries({ id, paused, changes, skip }) {
  const [state, setState] = useState("");
  const pages = usePages([state]);
  const where = JSON.stringify({ subscription: id, ...(state ? { state } : {}) });
  const { data, error } = useLoad((signal) => get("/db/WebhookDelivery", { where, sort: "-createdAt", limit: 50, cursor: pages.cursor }, signal), [where, pages.cursor, changes], EVERY);
  const cells = ({ id: delivery, createdAt, state: one }) => [
    h("a", { href: link.event(one.event) }, one.type),
    h("a", { href: link.entity("WebhookDelivery", delivery), title: "Every attempt" }, h(State, { state: one.state })),
    String(one.attempts),
    one.error ? short(one.error, 120) : String(one.status ?? ""),
    h(Time, { at: createdAt }),
    one.state === "retrying"
      ? h("span", null, paused || !one.nextAttempt ? null : h(Time, { at: one.nextAttempt }), " ", h(Action, { label: "Skip", ask: "Skip this delivery, so that those behind it are sent?", run: () => skip(delivery) }))
      : "",
  ];
  return [
    h("div", { class: "filters" }, h("label", null, "State", h("select", { value: state, onChange: (e) => setState(e.target.value) }, h("option", { value: "" }, "all"), states.map((one) => h("option", { value: one }, one))))),
    h(Failure, { error }),
    h(Table, {
      columns: [{ title: "Event" }, { title: "State" }, { title: "Attempts" }, { title: "Last response" }, { title: "Queued" }, { title: "Next attempt" }],
      rows: (data?.items || []).map((row) => ({ key: row.id, cells: cells(row) })),
      empty: !data ? "Loading …" : state ? `No ${state} deliveries.` : "None yet.",
    }),
    pages.pager(data?.cursor),
  ];
}
