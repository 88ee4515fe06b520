/** @file The problems that have ended. */
import { liveView, showRows, timeColumn } from "../fleet/view.js";
import { badge, searchField } from "../ui/controls.js";
import { h } from "../ui/dom.js";
import { formatDuration, toNumber } from "../ui/format.js";
import { emptyState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { subjectOf, toneOf } from "./problems.js";

/** @typedef {import("../app/api.js").Row} Row */

/** @type {import("../fleet/view.js").Column[]} */
const COLUMNS = [
  {
    title: "Problem",
    cell: (row) => badge(toneOf(row), row.Code ?? ""),
    sortKey: (row) => row.Code ?? null,
  },
  { title: "Subject", cell: subjectOf, sortKey: (row) => row.Subject ?? null },
  timeColumn("Began", "Since"),
  {
    title: "Duration",
    style: "number",
    cell: (row) => formatDuration(toNumber(row.Seconds)),
    sortKey: (row) => toNumber(row.Seconds),
  },
  { title: "Cause", style: "wrap", cell: (row) => row.Text },
];

/** @type {import("../fleet/view.js").ViewFactory} */
export function historyView(_parameters, signal) {
  let wanted = "";
  /** @type {import("../fleet/view.js").LiveView} */
  const view = liveView((request) => showRows("SHOW PROBLEM HISTORY", request), content, signal);
  const table = new Table({ label: "Ended problems", columns: COLUMNS, redraw: view.draw });

  /** @param {Row[]} rows */
  function content(rows) {
    if (rows.length === 0) {
      return emptyState("ok", "No ended problems", "A problem appears here after it has ended.");
    }
    const found = rows.filter((row) =>
      [row.Code, row.Subject, row.Text].some((text) => text?.toLowerCase().includes(wanted)),
    );
    return found.length > 0
      ? h("section", { class: "card problems" }, table.view(found))
      : h("p", { class: "muted" }, "No ended problem matches the search.");
  }

  const controls = searchField("Search the history", "", (text) => {
    wanted = text.toLowerCase();
    table.showFirstPage();
    view.draw();
  });
  return { ...view, controls };
}
