/** @file Creates, lists and ends silences. */
import { may } from "../app/access.js";
import { execute } from "../app/api.js";
import { loadNames } from "../fleet/senders.js";
import { liveView, showRows, timeColumn } from "../fleet/view.js";
import { quoteName, quoteText } from "../sql/quote.js";
import { button, checkbox, dropDown, field } from "../ui/controls.js";
import { confirmAction, openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { emptyState } from "../ui/states.js";
import { Table } from "../ui/table.js";

/** @typedef {import("../app/api.js").Row} Row */

const DURATIONS = { "2h": "2 hours", "24h": "24 hours", "7d": "7 days", "1y": "1 year" };

/**
 * @param {Row} problem
 * @param {() => Promise<void>} onSilenced
 */
export function silence({ Code, Subject, ClusterId }, onSilenced) {
  const expires = dropDown(DURATIONS, { name: "expires" });
  const later = h("input", { type: "checkbox", name: "later" });
  openForm({
    title: `Silence ${Code} of ${Subject}`,
    content: [
      field("For", expires, "The problem stays in the list, but causes no new notification."),
      checkbox(`Also silence each later ${Code} of ${Subject}`, later),
    ],
    action: "Silence",
    onSubmit: () => {
      const attributes = [
        `subject=${quoteText(ClusterId ?? Subject ?? "")}`,
        `code=${quoteText(Code ?? "")}`,
        `expires=${quoteText(expires.value)}`,
        ...(later.checked ? [] : ["only='present'"]),
      ];
      return execute(`CREATE SILENCE console_${Date.now()} WITH ${attributes.join(", ")}`).then(
        onSilenced,
      );
    },
  });
}

/**
 * Returns the rows of SHOW SILENCES, with the names of edges in place of their cluster IDs.
 * @param {AbortSignal} signal
 * @returns {Promise<Row[]>}
 */
async function loadSilences(signal) {
  const [silences, names] = await Promise.all([
    showRows("SHOW SILENCES", signal),
    loadNames(signal),
  ]);
  return silences.map((row) => ({ ...row, Subject: names.get(row.Subject) ?? row.Subject }));
}

/** @type {import("../fleet/view.js").ViewFactory} */
export function silencesView(_parameters, signal) {
  const view = liveView(loadSilences, content, signal);
  /** @type {Table<Row>} */
  const table = new Table({
    label: "Silences",
    columns: [
      { title: "Subject", style: "name", cell: (row) => row.Subject },
      { title: "Problem", cell: (row) => row.Code ?? "All" },
      { title: "Covers", style: "wrap", cell: (row) => row.Only ?? "Present and later problems" },
      timeColumn("Until", "Expires"),
      { title: "User", style: "muted", cell: (row) => row.CreatedBy },
      {
        title: "",
        style: "action",
        cell: (row) => may("MAINTAIN") && button("End", () => end(row, view.refresh)),
      },
    ],
    redraw: view.draw,
  });

  /** @param {Row[]} rows */
  function content(rows) {
    return rows.length > 0
      ? h("section", { class: "card problems" }, table.view(rows))
      : emptyState("ok", "No silences", "Every problem causes a notification.");
  }

  return view;
}

/**
 * @param {Row} row of SHOW SILENCES
 * @param {() => Promise<void>} onEnded
 */
function end({ Name, Subject }, onEnded) {
  confirmAction(
    `End the silence of ${Subject}?`,
    "Its problems cause notifications again.",
    "End",
    () => execute(`DROP SILENCE ${quoteName(Name ?? "")}`).then(onEnded),
  );
}
