// The releases that the store retains, and the problems of the last edit.

import { may } from "./access.js";
import { get, madeUp } from "./api.js";
import { Failure, Page, Table, Time, h, link, useLoad } from "./ui.js";

export const useReleases = (every = 0) => useLoad((signal) => (may("everything") ? get("/releases", {}, signal) : Promise.resolve(null)), [], every);

export const Release = ({ id }) => (id ? h("a", { href: link.runs("", "", id) }, h("code", null, id)) : "none");

function use(release, running) {
  if (release.id === running) return h("strong", null, "current");
  return release.unusedSince ? "no run needs it" : "retained for its runs";
}

export function Releases() {
  const { data, error } = useReleases(3000);
  return h(
    Page,
    { title: "Releases" },
    h(Failure, { error }),
    h(Table, {
      columns: [{ title: "Release" }, { title: "Use" }, { title: "Deployed" }, { title: "Jars" }],
      rows: (data?.items || []).map((release) => ({
        key: release.id,
        cells: [h(Release, { id: release.id }), use(release, data.running), h(Time, { at: release.deployedAt }), release.jars.map((jar) => jar.name).join(", ")],
      })),
      empty: "Loading …",
    }),
    data?.report.length ? [h("h2", null, "The last deployment"), h("pre", { class: "report card" }, data.report.join("\n"))] : null,
  );
}

/** Only `kontor dev` has edits, so a node in production is not polled. */
export function EditProblems() {
  const { data } = useReleases(madeUp() ? 1000 : 0);
  return data?.problems.length ? h("pre", { class: "report edit-problems", role: "alert" }, data.problems.join("\n")) : null;
}
