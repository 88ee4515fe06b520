/** @file Shows the result of a statement, with the choice between table and chart and the CSV download. */
import { button, segments } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatCount, formatElapsed, plural } from "../ui/format.js";
import { emptyState, notice } from "../ui/states.js";
import { downloadCsv } from "./csv.js";
import { resultChart } from "./result-chart.js";
import { resultTable } from "./result-table.js";

/** The view that the user chose last. It also applies to the next result. */
let view = "Table";

/**
 * @param {import("../app/api.js").Result} result
 * @param {number} elapsedMs
 * @param {string | undefined} zone in which times are shown, if not the browser's
 * @param {AbortSignal} signal
 */
export function resultView(result, elapsedMs, zone, signal) {
  const elapsed = formatElapsed(elapsedMs);
  if (result.columns.length === 0) {
    return notice("ok", `Done in ${elapsed}. ${result.note}`);
  }
  const header = h("header");
  const body = h("div", { class: "result-body" });
  const isEmpty = result.rows.length === 0;
  let shown = new AbortController();

  /** @param {string} choice */
  function show(choice) {
    view = choice;
    shown.abort();
    shown = new AbortController();
    render(
      header,
      h("h2", { role: "status" }, plural(result.rows.length, "row")),
      h("span", { class: "muted" }, elapsed),
      h(
        "div",
        { class: "row end" },
        segments("View", ["Table", "Chart"], view, show),
        button("Download CSV", () => downloadCsv(result, "result"), {
          icon: "download",
          disabled: isEmpty,
        }),
      ),
    );
    if (isEmpty) {
      body.replaceChildren(emptyState("search", "No rows", "Check the paths and the time range."));
    } else if (view === "Chart") {
      body.replaceChildren(resultChart(result, zone, AbortSignal.any([signal, shown.signal])));
    } else {
      body.replaceChildren(resultTable(result, zone));
    }
  }

  show(view);
  return h(
    "section",
    { class: "card result" },
    header,
    result.note !== "" && notice("warn", result.note),
    result.truncated && truncation(result),
    body,
  );
}

/** @param {import("../app/api.js").Result} result */
function truncation({ rows }) {
  return notice(
    "warn",
    `The result has more rows. The table, the chart and the CSV file contain the first ${formatCount(rows.length)}.`,
    " Narrow the query, or use ./sluice export.",
  );
}
