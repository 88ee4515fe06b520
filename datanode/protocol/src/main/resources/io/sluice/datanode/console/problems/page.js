/** @file The problems page: everything that is wrong in this cluster and at its edges. */
import { may } from "../app/access.js";
import { href } from "../app/route.js";
import { liveView, showRows, timeColumn } from "../fleet/view.js";
import { snippet } from "../sql/snippet.js";
import { badge, button, pageHeader, segments } from "../ui/controls.js";
import { h } from "../ui/dom.js";
import { formatUtc } from "../ui/format.js";
import { emptyState, notice } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { historyView } from "./history.js";
import { subjectOf, toneOf } from "./problems.js";
import { silence, silencesView } from "./silences.js";

/** @typedef {import("../app/api.js").Row} Row */

const CURRENT = "Current";

const VIEWS = new Map([
  [CURRENT, currentView],
  ["Silences", silencesView],
  ["History", historyView],
]);

/** @type {import("../app/route.js").Page} */
export function problemsPage(parameters, signal) {
  const chosen = [...VIEWS.keys()].find((name) => name === parameters.get("view")) ?? CURRENT;
  const view = (VIEWS.get(chosen) ?? currentView)(parameters, signal);
  const choose = (/** @type {string} */ name) =>
    (location.hash = href("problems", name === CURRENT ? {} : { view: name }));
  return h(
    "div",
    { class: "page" },
    pageHeader(
      "Problems",
      segments("View", [...VIEWS.keys()], chosen, choose),
      h("div", { class: "row end" }, view.controls),
    ),
    view.element,
  );
}

/** @type {import("../fleet/view.js").ViewFactory} */
function currentView(_parameters, signal) {
  /** @type {import("../fleet/view.js").LiveView} */
  const view = liveView(
    (request) =>
      Promise.all([showRows("SHOW PROBLEMS", request), showRows("SHOW WEBHOOKS", request)]),
    content,
    signal,
  );
  /** @type {Table<Row>} */
  const table = new Table({
    label: "Problems",
    columns: [
      {
        title: "Problem",
        cell: (row) => badge(toneOf(row), row.Code ?? ""),
        sortKey: (row) => row.Code ?? null,
      },
      { title: "Subject", cell: subjectOf, sortKey: (row) => row.Subject ?? null },
      timeColumn("Since", "Since"),
      {
        title: "Cause and remedy",
        style: "wrap",
        cell: (row) => [h("div", {}, row.Text), h("div", { class: "muted" }, row.Remedy)],
      },
      {
        title: "",
        style: "action",
        cell: (row) =>
          row.SilencedUntil
            ? h(
                "a",
                {
                  href: href("problems", { view: "Silences" }),
                  title: `Until ${formatUtc(row.SilencedUntil)}`,
                },
                "Silenced",
              )
            : may("MAINTAIN") && button("Silence", () => silence(row, view.refresh)),
      },
    ],
    redraw: view.draw,
  });

  /** @param {[Row[], Row[]]} lists */
  function content([problems, webhooks]) {
    return [
      problems.length > 0
        ? h("section", { class: "card problems" }, table.view(problems))
        : emptyState("ok", "No problems", "Nothing is wrong in this cluster or at its edges."),
      webhooks.length === 0 &&
        may("MAINTAIN") &&
        notice(
          "info",
          h("p", {}, "Nobody is notified of problems. This statement sends them to Slack:"),
          snippet("CREATE WEBHOOK ops WITH format='slack', url='<url>'"),
        ),
    ];
  }

  return view;
}
