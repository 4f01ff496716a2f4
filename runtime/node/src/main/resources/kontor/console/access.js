// Authentication: a key, or a sign-in with OpenID Connect. Both last for this tab only.

import { useEffect, useState } from "./lib/hooks.js";
import { get, key, post, setKey } from "./api.js";
import { h } from "./ui.js";

const FLOW = "kontor.sign-in";

let caller = null;

/** Whether the caller has an area of /auth/me. This only hides controls: the node checks each request itself. */
export const may = (area) => !caller || caller.areas.includes(area);

async function signIn() {
  const { url, ...flow } = await post("/auth/start", { redirect: location.origin + location.pathname });
  sessionStorage.setItem(FLOW, JSON.stringify({ ...flow, hash: location.hash }));
  location.assign(url);
}

/** Finishes a sign-in after the provider's redirect. */
async function comeBack() {
  const answer = new URLSearchParams(location.search);
  if (!answer.has("state") || !(answer.has("code") || answer.has("error"))) return;
  const flow = JSON.parse(sessionStorage.getItem(FLOW));
  sessionStorage.removeItem(FLOW);
  // The code stays out of the browser's history.
  history.replaceState(null, "", location.pathname + (flow?.hash || ""));
  if (!flow || flow.state !== answer.get("state")) throw new Error("This sign-in was not started in this tab. Sign in again.");
  if (answer.has("error")) throw new Error(`The identity provider refused the sign-in: ${answer.get("error_description") || answer.get("error")}`);
  setKey((await post("/auth/finish", { code: answer.get("code"), verifier: flow.verifier, redirect: flow.redirect })).key);
}

/** Shows its children once the node knows the caller. */
export function Gate({ children }) {
  const [state, setState] = useState(null);
  const ask = async (error) => {
    const ways = await get("/auth").catch(() => ({}));
    setState({ open: false, signIn: ways.signIn, error });
  };
  const knock = async (error = "") => {
    try {
      caller = await get("/auth/me");
    } catch (e) {
      // If the node is unreachable, each page shows that itself.
      if (e.status === 401) {
        const tried = key();
        setKey("");
        return ask(error || (tried ? e.message : ""));
      }
    }
    return setState({ open: true });
  };
  useEffect(() => void comeBack().then(() => knock(), (e) => knock(e.message)), []);
  useEffect(() => {
    if (!state?.open) return undefined;
    const ended = () => knock();
    addEventListener("kontor:unauthenticated", ended, { once: true });
    return () => removeEventListener("kontor:unauthenticated", ended);
  }, [state]);
  if (!state) return h("p", { class: "pad" }, "Loading …");
  if (state.open) return children;
  const enter = (event) => {
    event.preventDefault();
    const given = new FormData(event.target).get("key").trim();
    if (/[^ -~]/.test(given)) return setState({ ...state, error: "The key contains invalid characters. Copy it again." });
    setKey(given);
    return knock();
  };
  return h(
    "div",
    { class: "gate" },
    h("h1", null, "Kontor"),
    state.signIn ? h("button", { class: "primary", autofocus: true, onClick: () => signIn().catch((e) => setState({ ...state, error: e.message })) }, "Sign in") : null,
    h(
      "form",
      { onSubmit: enter },
      h("label", null, state.signIn ? "Or use a key" : "Key", h("input", { name: "key", type: "password", autocomplete: "off", required: true, autofocus: !state.signIn })),
      h("button", { class: state.signIn ? "" : "primary" }, "Enter"),
      h("p", { class: "faint" }, "A key from ./kontor keys or from the node's configuration. It stays in this tab."),
    ),
    state.error ? h("p", { class: "failure", role: "alert" }, state.error) : null,
  );
}

/** The caller's name and the sign-out button. */
export function Caller() {
  const [error, setError] = useState("");
  if (!key()) return null;
  const person = caller?.kind === "person";
  const leave = async () => {
    try {
      if (person) await post("/auth/sign-out");
    } catch (e) {
      if (e.status !== 401) return setError(`Not signed out: ${e.message}`);
    }
    setKey("");
    return location.reload();
  };
  return h(
    "span",
    { class: "caller" },
    error ? h("span", { class: "failure", role: "alert" }, error) : null,
    h("span", { class: "faint", title: caller ? `Roles: ${caller.roles.join(", ")}` : "" }, caller?.name),
    h("button", { class: "plain link", onClick: leave }, person ? "Sign out" : "Leave"),
  );
}
