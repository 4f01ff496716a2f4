// The console: one page, routed by the part of the address after '#'.

import { h, render } from "./lib/preact.js";
import { useEffect, useState } from "./lib/hooks.js";
import { get, key, madeUp, setKey } from "./api.js";
import { Overview } from "./overview.js";
import { Rules } from "./rules.js";
import { EventList, EventPage } from "./events.js";
import { RunList, RunPage } from "./runs.js";
import { Schedules } from "./schedules.js";
import { Nouns, Rows } from "./rows.js";
import { Entity } from "./entity.js";
import { Deliveries } from "./deliveries.js";
import { Tasks } from "./tasks.js";
import { EditProblems, Releases } from "./releases.js";
import { NodePage } from "./node.js";

const places = [
  ["", "Overview"],
  ["rules", "Rules"],
  ["events", "Events"],
  ["runs", "Runs"],
  ["schedules", "Schedules"],
  ["db", "Entities"],
  ["deliveries", "Deliveries"],
  ["tasks", "Tasks"],
  ["releases", "Releases"],
  ["node", "Node"],
];

// What is not encoded as it should be is taken as it is.
function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function where() {
  const [path, query] = location.hash.replace(/^#\/?/, "").split("?");
  return { parts: path.split("/").filter(Boolean).map(decoded), query: Object.fromEntries(new URLSearchParams(query || "")) };
}

function page({ parts, query }) {
  const [area, ...rest] = parts;
  // Ids may hold slashes, which an address that somebody typed has as they are.
  const id = rest.join("/");
  switch (area) {
    case undefined:
      return h(Overview);
    case "rules":
      return h(Rules, { query });
    case "events":
      return id ? h(EventPage, { id, key: id }) : h(EventList, { query });
    case "runs":
      return id ? h(RunPage, { id, key: id }) : h(RunList, { query });
    case "schedules":
      return h(Schedules);
    case "db": {
      const [noun, ...row] = rest;
      if (!noun) return h(Nouns);
      return row.length ? h(Entity, { noun, id: row.join("/"), key: id }) : h(Rows, { noun, key: noun, query });
    }
    case "deliveries":
      return h(Deliveries, { query });
    case "tasks":
      return h(Tasks);
    case "releases":
      return h(Releases);
    case "node":
      return h(NodePage);
    default:
      return h("p", { class: "pad" }, "There is no such page. ", h("a", { href: "#/" }, "Overview"));
  }
}

/** Asks for a key when the node wants one. */
function Gate({ children }) {
  const [open, setOpen] = useState(null);
  const [error, setError] = useState("");
  const knock = () =>
    get("/schedules")
      .then(() => setOpen(true))
      .catch((e) => {
        setOpen(e.status !== 401);
        setError(key() && e.status === 401 ? e.message : "");
      });
  useEffect(() => void knock(), []);
  if (open === null) return h("p", { class: "pad" }, "Loading …");
  if (open) return children;
  const enter = (event) => {
    event.preventDefault();
    setKey(new FormData(event.target).get("key"));
    knock();
  };
  return h(
    "form",
    { class: "gate", onSubmit: enter },
    h("h1", null, "Kontor"),
    h("label", null, "Key", h("input", { name: "key", type: "password", autocomplete: "off", required: true, autofocus: true })),
    h("button", { class: "primary" }, "Enter"),
    h("p", { class: "faint" }, "One of the node's keys (KONTOR_HTTP_KEYS or http.keys-file). It stays in this tab."),
    error ? h("p", { class: "failure", role: "alert" }, error) : null,
  );
}

/** Says so where the node is for development: nobody may take what it makes up for real. */
function Development() {
  const made = madeUp();
  return made ? h("p", { class: "development", role: "note" }, h("strong", null, "Development:"), ` ${made} are made up.`) : null;
}

function App() {
  const [place, setPlace] = useState(where());
  useEffect(() => {
    const moved = () => {
      setPlace(where());
      scrollTo(0, 0);
    };
    addEventListener("hashchange", moved);
    return () => removeEventListener("hashchange", moved);
  }, []);
  const area = place.parts[0] || "";
  return h(
    Gate,
    null,
    h("a", { class: "skip", href: "#main", onClick: (e) => (e.preventDefault(), document.getElementById("main").focus()) }, "Skip to content"),
    h(
      "nav",
      { class: "places", "aria-label": "Console" },
      h("a", { class: "brand", href: "#/" }, h("img", { src: "console/icon.svg", alt: "", width: 22, height: 22 }), "Kontor"),
      places.map(([path, title]) => h("a", { href: `#/${path}`, "aria-current": area === path ? "page" : undefined }, title)),
      key() ? h("button", { class: "plain", onClick: () => (setKey(""), location.reload()) }, "Leave") : null,
    ),
    h(Development),
    h(EditProblems),
    h("main", { id: "main", tabindex: -1 }, page(place)),
  );
}

render(h(App), document.getElementById("app"));
