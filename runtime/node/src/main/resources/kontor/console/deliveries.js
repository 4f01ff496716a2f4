import { useState } from "./lib/hooks.js";
import { may } from "./access.js";
import { get, post } from "./api.js";
import { Action, Failure, Page, State, Table, Time, h, link, short, useLoad, usePages } from "./ui.js";

const states = ["held", "queued", "sent", "failed"];

export function Deliveries({ query }) {
  const [state, setState] = useState(query.state || "");
  const [chosen, setChosen] = useState(null);
  const pages = usePages([state]);
  const where = state ? JSON.stringify({ state }) : "";
  const { data, error, reload } = useLoad((signal) => get("/db/Delivery", { where, sort: "-createdAt", limit: 50, cursor: pages.cursor }, signal), [where, pages.cursor], 4000);
  const held = (data?.items || []).some((row) => row.state.state === "held");
  const open = (data?.items || []).some((row) => row.state.state !== "sent");
  const release = (id) => async () => {
    await post("/events", { type: "Delivery.release", data: { id } }, { Prefer: "wait=5" });
    reload();
  };
  return h(
    Page,
    { title: "Deliveries", actions: [open && may("redeliver") ? h(Action, { label: "Send all now", ask: "Send every delivery that is held, queued or failed?", run: release(null) }) : null] },
    h("div", { class: "filters" }, h("label", null, "State", h("select", { value: state, onChange: (e) => setState(e.target.value) }, h("option", { value: "" }, "all"), states.map((one) => h("option", { value: one }, one))))),
    h(Failure, { error }),
    held
      ? h("p", { class: "faint" }, "Held deliveries wait for a server: configure a mail server or a Slack token in ", h("code", null, "conf/kontor.conf"), ", restart the node, and send them from here.")
      : null,
    h(
      "div",
      { class: "split" },
      h(
        "div",
        null,
        h(Table, {
          columns: [{ title: "To" }, { title: "Subject" }, { title: "State" }, { title: "When" }],
          rows: (data?.items || []).map((row) => ({
            key: row.id,
            cells: [
              h("button", { class: "plain", onClick: () => setChosen(row), "aria-pressed": String(chosen?.id === row.id) }, row.state.channel === "slack" ? `#${row.state.to}` : row.state.to),
              short(row.state.subject || row.state.body, 50),
              h(State, { state: row.state.state }),
              h(Time, { at: row.createdAt }),
            ],
          })),
          empty: !data ? "Loading …" : state ? `No ${state} deliveries.` : "None yet. Mails and messages that rules send are listed here, as their recipients see them.",
        }),
        pages.pager(data?.cursor),
      ),
      chosen ? h(Mail, { row: chosen, release: release(chosen.id) }) : data?.items.length ? h("p", { class: "faint" }, "Select one to read it.") : null,
    ),
  );
}

/** A delivery as its recipient sees it. The HTML part is shown in a sandboxed frame. */
function Mail({ row, release }) {
  const { to, subject, body, html, state, error, cause, template, attempts } = row.state;
  const [plain, setPlain] = useState(!html);
  return h(
    "article",
    { class: "card sticky" },
    h("h2", { style: "margin-top:0" }, subject || `#${to}`),
    h("p", { class: "faint" }, `to ${to}`, template ? ` · template ${template}` : "", ` · attempts ${attempts} · `, cause ? h("a", { href: link.event(cause) }, "cause") : null, " · ", h("a", { href: link.entity("Delivery", row.id) }, "history")),
    error ? h("p", { class: "failure" }, error) : null,
    html ? h("p", null, h("button", { "aria-pressed": String(!plain), onClick: () => setPlain(false) }, "HTML"), " ", h("button", { "aria-pressed": String(plain), onClick: () => setPlain(true) }, "Text")) : null,
    plain ? h("pre", { class: "json" }, body) : h("iframe", { class: "mail", sandbox: "", srcdoc: html, title: subject || "mail" }),
    state !== "sent" && may("redeliver") ? h("p", null, h(Action, { label: "Send it now", run: release })) : null,
  );
}
