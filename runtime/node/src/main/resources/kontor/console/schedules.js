import { may } from "./access.js";
import { encode, get, post } from "./api.js";
import { Action, Failure, Page, State, Table, Time, h, link, useLoad } from "./ui.js";

/** The next tick; expands to show later ones. */
function Upcoming({ ticks }) {
  const [next, ...later] = ticks.map((at) => h(Time, { key: at, at }));
  return h("details", null, h("summary", null, next), later.map((tick) => h("div", { key: tick.key }, tick)));
}

export function Schedules() {
  const { data, error, reload } = useLoad((signal) => get("/schedules", {}, signal), [], 3000);
  const operate = (rule, word) => async () => {
    await post(`/schedules/${encode(rule)}/${word}`);
    reload();
  };
  return h(
    Page,
    { title: "Schedules" },
    h(Failure, { error }),
    h(Table, {
      columns: [{ title: "Rule" }, { title: "Cron" }, { title: "Next run" }, { title: "Last runs" }, { title: "" }],
      rows: (data?.items || []).map((one) => ({
        key: one.rule,
        cells: [
          h("a", { href: link.runs(one.rule) }, one.rule),
          [h("code", null, one.cron), " ", h("span", { class: "faint" }, one.zone)],
          one.paused ? h(State, { state: "paused" }) : h(Upcoming, { ticks: one.upcoming }),
          [
            one.ticks.length
              ? one.ticks.slice(0, 3).map((tick) => h("div", { key: tick.tick }, tick.run ? h("a", { href: link.run(tick.run) }, h(Time, { at: tick.tick })) : h(Time, { at: tick.tick }), " ", tick.state ? h(State, { state: tick.state }) : null))
              : h("span", { class: "faint" }, "none yet"),
            one.skipped ? h("div", { class: "faint", title: "Ticks that passed while a run was in progress" }, `${one.skipped} skipped`) : null,
          ],
          may("operate") && h("div", { class: "actions" }, h(Action, { label: "Run now", run: operate(one.rule, "run") }), h(Action, { label: one.paused ? "Resume" : "Pause", run: operate(one.rule, one.paused ? "resume" : "pause") })),
        ],
      })),
      empty: "No rule has a schedule.",
    }),
  );
}
