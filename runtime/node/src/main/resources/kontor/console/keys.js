// Keys and the people who are signed in, for administrators.

import { useState } from "./lib/hooks.js";
import { encode, get, key, post, setKey } from "./api.js";
import { Action, Failure, Page, State, Table, Time, h, useLoad } from "./ui.js";

/** Reads "org=jazz, org=rock" as { org: ["jazz", "rock"] }. */
function claimsIn(text) {
  const claims = new Map();
  for (const claim of text.split(",").filter((one) => one.trim())) {
    const [name, ...value] = claim.split("=");
    if (!value.length) throw new Error(`The claim "${claim.trim()}" has no value. Write it as org=jazz.`);
    claims.set(name.trim(), [...(claims.get(name.trim()) || []), value.join("=").trim()]);
  }
  return Object.fromEntries(claims);
}

const claimsOf = (item) => Object.entries(item.claims || {}).flatMap(([name, values]) => values.map((value) => `${name}=${value}`));

function Add({ onMade }) {
  const [error, setError] = useState(null);
  const add = async (event) => {
    event.preventDefault();
    const form = event.target;
    const given = new FormData(form);
    const roles = given.get("roles").split(",").map((role) => role.trim()).filter(Boolean);
    try {
      onMade(await post("/keys", { name: given.get("name").trim(), roles, claims: claimsIn(given.get("claims")) }));
      setError(null);
      form.reset();
    } catch (e) {
      setError(e);
    }
  };
  return [
    h(
      "form",
      { class: "filters", onSubmit: add },
      h("label", null, "Name", h("input", { name: "name", required: true, autocomplete: "off" })),
      h("label", null, "Roles", h("input", { name: "roles", required: true, autocomplete: "off", size: 30, placeholder: "reader, write:Customer.signup" })),
      h("label", null, "Claims", h("input", { name: "claims", autocomplete: "off", placeholder: "org=jazz" })),
      h("button", { class: "primary" }, "Add key"),
    ),
    h(Failure, { error }),
  ];
}

function lastChange(item) {
  const last = item.operations?.[item.operations.length - 1];
  return last ? [last.operation, last.by ? ` by ${last.by} ` : " ", h(Time, { at: last.at })] : h(Time, { at: item.createdAt });
}

export function Keys() {
  const { data, error, reload } = useLoad((signal) => get("/keys", {}, signal), [], 5000);
  const { data: roles } = useLoad((signal) => get("/roles", {}, signal), []);
  const { data: me } = useLoad((signal) => get("/auth/me", {}, signal), []);
  const [made, setMade] = useState(null);
  const show = (fresh) => {
    // The first administrator's key closes the node, and a rotation invalidates this tab's own key: the tab continues with the new one.
    if ((!key() && fresh.open === false) || (me?.kind === "key" && me.name === fresh.name)) setKey(fresh.key);
    setMade(fresh);
    reload();
  };
  const actions = ({ name, kind, state }) =>
    h(
      "div",
      { class: "actions" },
      kind === "key" && state === "active" ? h(Action, { label: "Rotate", ask: `Give ${name} a new secret? The old one stops working now.`, run: async () => show(await post(`/keys/${encode(name)}/rotate`)) }) : null,
      kind !== "configured" && state === "active" ? h(Action, { label: "Revoke", kind: "danger", ask: `Revoke ${name}?`, run: () => post(`/keys/${encode(name)}/revoke`).then(reload) }) : null,
    );
  if (!data) return h(Page, { title: "Keys" }, h(Failure, { error }));
  return h(
    Page,
    { title: "Keys" },
    h(Failure, { error }),
    h(Add, { onMade: show }),
    made
      ? h(
          "p",
          { class: "note", role: "status" },
          `The key of ${made.name}, shown only now: `,
          h("code", { class: "secret" }, made.key),
          made.missingClaims ? ` Its policies match no row without the claim ${made.missingClaims.join(", ")}.` : null,
          made.open ? " This node accepts local requests without a key until it has a key with the role admin." : null,
        )
      : null,
    h(Table, {
      columns: [{ title: "Name" }, { title: "Kind" }, { title: "Roles" }, { title: "State" }, { title: "Last change" }, { title: "Expires" }, { title: "" }],
      rows: data.items.map((item) => ({
        key: `${item.kind} ${item.name}`,
        cells: [item.name, item.kind, [...item.roles, ...claimsOf(item)].join(", "), h(State, { state: item.state }), lastChange(item), h(Time, { at: item.expiresAt }), actions(item)],
      })),
      empty: "No keys yet.",
    }),
    h("h2", null, "Roles"),
    h(Table, {
      columns: [{ title: "Role" }, { title: "Permissions" }],
      rows: (roles?.items || []).map((one) => ({ key: one.role, cells: [one.role, one.permissions.length ? one.permissions.map((permission) => [h("code", null, permission), " "]) : "As its policy says"] })),
    }),
  );
}
