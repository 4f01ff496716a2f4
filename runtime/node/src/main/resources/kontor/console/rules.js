// The rules as a diagram: event -> rule -> events.

import { useMemo, useState } from "./lib/hooks.js";
import { may } from "./access.js";
import { get } from "./api.js";
import { FlowTable } from "./flow.js";
import { changeRule } from "./pause.js";
import { Action, Failure, Page, Table, h, link, options, short, useLoad } from "./ui.js";

const ROW = 30;
const WIDTH = { event: 210, rule: 330 };
const AT = { in: 10, rule: 300, out: 730 };

// Positions of the boxes: rules in their order, events at the mean height of their rules.
function layout(rules) {
  const places = { in: new Map(), rule: new Map(), out: new Map() };
  rules.forEach((rule, i) => places.rule.set(rule.rule, 20 + i * ROW * 1.25));
  const settle = (side, names) => {
    let free = 20;
    [...names.entries()]
      .map(([name, heights]) => [name, heights.reduce((a, b) => a + b, 0) / heights.length])
      .sort((a, b) => a[1] - b[1])
      .forEach(([name, wanted]) => {
        const y = Math.max(free, wanted);
        places[side].set(name, y);
        free = y + ROW;
      });
    return free;
  };
  const touch = (map, name, y) => map.set(name, [...(map.get(name) || []), y]);
  const [ins, outs] = [new Map(), new Map()];
  for (const rule of rules) {
    const y = places.rule.get(rule.rule);
    touch(ins, source(rule), y);
    rule.does.forEach((one) => touch(outs, one.target, y));
  }
  const height = Math.max(settle("in", ins), settle("out", outs), 20 + rules.length * ROW * 1.25) + 20;
  return { places, height };
}

export const source = (rule) => rule.listens || `every ${rule.cron}`;
const kindOf = (rule, effect) => (effect.kind === "waits" && rule.cancelledBy.includes(effect.target) ? "is cancelled by" : effect.kind);

function curve(x1, y1, x2, y2) {
  const middle = (x1 + x2) / 2;
  return `M${x1},${y1} C${middle},${y1} ${middle},${y2} ${x2},${y2}`;
}

function Picture({ rules, chosen, onChoose }) {
  const { places, height } = useMemo(() => layout(rules), [rules]);
  const on = (rule) => !chosen || chosen === rule.rule || chosen === source(rule) || rule.does.some((one) => one.target === chosen);
  const lit = { in: new Set(), out: new Set() };
  rules.filter(on).forEach((rule) => {
    lit.in.add(source(rule));
    rule.does.forEach((one) => lit.out.add(one.target));
  });
  const box = (x, y, width, kind, name, shown, dim) =>
    h(
      "g",
      { class: dim ? "dim" : "", role: "button", tabindex: 0, "aria-label": name, onClick: () => onChoose(name), onKeyDown: (e) => (e.key === "Enter" || e.key === " ") && (e.preventDefault(), onChoose(name)) },
      h("rect", { x, y: y - 11, width, height: 22, rx: 5, class: kind }),
      h("text", { x: x + 8, y: y + 4 }, shown),
      h("title", null, name),
    );
  return h(
    "div",
    { class: "picture" },
    h(
      "svg",
      { viewBox: `0 0 ${AT.out + WIDTH.event + 20} ${height}`, role: "group", "aria-label": "Which event starts which rule, and what the rule does" },
      rules.flatMap((rule) => {
        const y = places.rule.get(rule.rule);
        const dim = on(rule) ? "" : "dim";
        return [
          h("path", { class: dim, d: curve(AT.in + WIDTH.event, places.in.get(source(rule)), AT.rule, y) }),
          ...rule.does.map((one) => h("path", { class: `${dim} ${one.kind}`, d: curve(AT.rule + WIDTH.rule, y, AT.out, places.out.get(one.target)) })),
        ];
      }),
      [...places.in].map(([name, y]) => box(AT.in, y, WIDTH.event, "event", name, short(name, 30), !lit.in.has(name))),
      rules.map((rule) => box(AT.rule, places.rule.get(rule.rule), WIDTH.rule, "rule", rule.rule, short(rule.rule, 48), !on(rule))),
      [...places.out].map(([name, y]) => box(AT.out, y, WIDTH.event, "event", name, short(name, 30), !lit.out.has(name))),
    ),
  );
}

export const pauseButton = (rule) => (may("operate") ? h(Action, { label: "Pause", ask: `Pause ${rule}? Its runs stop before their next steps.`, run: () => changeRule(rule, "pause") }) : null);

export function Effects({ rule }) {
  return rule.does.map((one) => h("div", { key: one.kind + one.target }, h("span", { class: "faint" }, kindOf(rule, one), " "), h("code", null, one.target)));
}

/** Rules as a diagram, and as a table that links to their pages. */
function Listing({ rules, chosen, onChoose }) {
  return [
    h(Picture, { rules, chosen, onChoose }),
    h(Table, {
      columns: [{ title: "Rule" }, { title: "Started by" }, { title: "Open runs", class: "right" }, { title: "Action" }],
      rows: rules.map((rule) => ({
        key: rule.rule,
        cells: [h("a", { href: link.rule(rule.rule) }, rule.rule), h("code", null, source(rule)), h("a", { href: link.runs(rule.rule), title: "All its runs" }, rule.open), pauseButton(rule.rule)],
      })),
    }),
  ];
}

export function Rules({ query }) {
  const { data, error } = useLoad((signal) => get("/rules", {}, signal), [], 10000);
  const [business, setBusiness] = useState(query.business || "");
  const [chosen, setChosen] = useState(null);
  const businesses = new Map((data?.items || []).map((rule) => [rule.business, { name: rule.business, builtIn: rule.builtIn }]));
  const [own, builtIn] = useMemo(() => {
    const all = data?.items || [];
    return business ? [all.filter((rule) => rule.business === business), []] : [all.filter((rule) => !rule.builtIn), all.filter((rule) => rule.builtIn)];
  }, [data, business]);
  const onChoose = (name) => setChosen(name === chosen ? null : name);
  return h(
    Page,
    { title: "Rules" },
    h("div", { class: "filters" }, h("label", null, "Business", h("select", { value: business, onChange: (e) => (setBusiness(e.target.value), setChosen(null)) }, h("option", { value: "" }, "all"), options([...businesses.values()]))), chosen ? h("button", { onClick: () => setChosen(null) }, `Only ${chosen} ×`) : null),
    h(Failure, { error }),
    h(FlowTable, { rules: own, complete: data?.complete }),
    own.some((rule) => rule.flow?.length) ? h("h2", null, "All rules") : null,
    own.length ? h("p", { class: "faint" }, "Events and times on the left start the rules in the middle; the rules send, write, call or (dashed) await those on the right. Select a box to see only its connections.") : null,
    own.length ? h(Listing, { rules: own, chosen, onChoose }) : null,
    data && !own.length ? h("p", { class: "card" }, "This node has no business of its own yet. Start it with one: ", h("code", null, "./kontor run --business my-business.jar")) : null,
    builtIn.length ? h("details", { class: "more" }, h("summary", null, `Built in: ${builtIn.length} rules that every node has`), h(Listing, { rules: builtIn, chosen, onChoose })) : null,
  );
}
