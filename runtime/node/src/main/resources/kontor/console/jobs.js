// Failed runs by cause, and the jobs that operate on a selection of runs in the node.

import { useState } from "./lib/hooks.js";
import { encode, firstFound, get, post } from "./api.js";
import { Action, Dialog, Failure, State, Table, Time, h, link, short, useLoad, usePages } from "./ui.js";

const SHOWN_JOBS = 5;
const given = (filter) => Object.entries(filter).filter(([, value]) => value);

/** Returns the address of the list with these conditions. */
export const selecting = (filter) => `#/runs?${new URLSearchParams(given(filter))}`;

/** Starts a job, if the person agrees to the number of its runs. */
export async function startJob(operation, title, filter) {
  const query = new URLSearchParams(given({ ...filter, operation }));
  const preview = await get("/jobs/preview", Object.fromEntries(query));
  const count = preview.items.reduce((sum, group) => sum + group.count, 0);
  if (confirm(`${title} ${preview.cursor ? "at least " : ""}${count.toLocaleString()} runs?`)) await post(`/jobs?${query}`);
}

export function Causes({ filter, onJob }) {
  const { data, error } = useLoad((signal) => get("/runs/causes", filter, signal), [selecting(filter)], 15000);
  if (!data?.items.length) return h(Failure, { error });
  const row = (group) => {
    const own = { ...filter, rule: group.rule, error: group.error };
    const [newest] = group.sample;
    const retry = { label: "Retry these", run: () => startJob("retry", "Retry", own).then(onJob) };
    return {
      key: `${group.rule} ${group.error}`,
      cells: [
        group.rule,
        h("span", null, h("code", null, group.error), " ", short(newest.error?.detail || "", 90)),
        h("a", { href: selecting(own) }, group.count.toLocaleString(), data.cursor ? "+" : ""),
        group.error && newest.allowed?.includes("retry") ? h(Action, retry) : null,
      ],
    };
  };
  const columns = [{ title: "Rule" }, { title: "Newest error" }, { title: "Runs", class: "right" }, { title: "Action" }];
  return h("details", { class: "causes", open: true }, h("summary", null, "By cause"), h(Table, { columns, rows: data.items.map(row) }));
}

function Skipped({ job: { id, purge }, onClose }) {
  const pages = usePages([id], ["Back", "More"]);
  const { data, error } = useLoad((signal) => firstFound(`/jobs/${encode(id)}/skipped`, { cursor: pages.cursor }, signal), [id, pages.cursor]);
  const rows = (data?.items || []).map((one) => ({ key: one.run, cells: [h("a", { href: purge ? link.entity(purge.noun, one.run) : link.run(one.run) }, one.run), one.reason] }));
  return h(Dialog, { title: purge ? "Skipped entities" : "Skipped runs", onClose }, h(Failure, { error }), h(Table, { columns: [{ title: purge ? "Entity" : "Run" }, { title: "Reason" }], rows }), pages.pager(data?.cursor));
}

export function Jobs({ jobs, onChange }) {
  const [opened, setOpened] = useState(null);
  const shown = (jobs?.items || []).filter((job, i) => i < SHOWN_JOBS || !job.endedAt);
  if (!shown.length) return null;
  const row = (job) => ({
    key: job.id,
    cells: [
      h("span", null, h("strong", null, job.operation), " ", job.purge ? `${job.purge.noun} ${short(JSON.stringify(job.purge.where), 80)}` : given(job.selection).map(([name, value]) => `${name} ${value}`).join(", ")),
      h("span", null, h(Time, { at: job.startedAt }), job.by ? ` by ${job.by}` : ""),
      h("span", null, h("progress", { max: job.selected || 1, value: job.done + job.skipped, "aria-label": "Progress" }), ` ${job.done.toLocaleString()} of ${job.selected.toLocaleString()}`),
      job.skipped ? h("button", { onClick: () => setOpened(job) }, job.skipped.toLocaleString()) : 0,
      job.endedAt ? h("span", { title: job.reason }, h(State, { state: job.state })) : h(Action, { label: "Stop", run: () => post(`/jobs/${encode(job.id)}/stop`).then(onChange) }),
    ],
  });
  const columns = ["Job", "Started", "Done", "Skipped", "State"].map((title) => ({ title }));
  return h("details", { class: "jobs", open: true }, h("summary", null, "Jobs"), h(Table, { columns, rows: shown.map(row) }), opened ? h(Skipped, { job: opened, onClose: () => setOpened(null) }) : null);
}
