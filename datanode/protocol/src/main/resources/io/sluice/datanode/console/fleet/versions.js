/** @file Lists the versions of the edges' settings, and returns to one. */

import { may } from "../app/access.js";
import { quoteName } from "../sql/quote.js";
import { button } from "../ui/controls.js";
import { openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { emptyState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { dryRun } from "./dry-run.js";
import { loadNames } from "./senders.js";
import { pipeClause, targetOf } from "./target.js";
import { liveView, showRows, timeColumn } from "./view.js";

/** @typedef {import("../app/api.js").Row} Row */

const ROWS_MAX = 200;

/**
 * Returns the latest rows of SHOW SENDER VERSIONS, each with the `Name` of its edge if it was made for a cluster ID.
 * @param {AbortSignal} signal
 * @returns {Promise<Row[]>}
 */
async function loadVersions(signal) {
  const [versions, names] = await Promise.all([
    showRows(`SHOW SENDER VERSIONS LIMIT ${ROWS_MAX}`, signal),
    loadNames(signal),
  ]);
  return versions.map((row) => ({ ...row, Name: names.get(row.Senders) }));
}

/** @type {import("./view.js").ViewFactory} */
export function versionsView(_parameters, signal) {
  const view = liveView(loadVersions, content, signal);
  /** @type {Table<Row>} */
  const table = new Table({
    label: "Versions",
    columns: [
      { title: "Version", style: "number", cell: (row) => row.Version },
      timeColumn("Time", "Time"),
      { title: "User", cell: (row) => row.User },
      {
        title: "Change",
        style: "muted",
        cell: (row) => (row.Change === "FOUND" ? "had before" : row.Change?.toLowerCase()),
      },
      { title: "Edges", style: "name", cell: (row) => row.Name ?? row.Senders },
      { title: "Attribute", cell: (row) => row.Attribute },
      {
        title: "Value",
        style: "wrap",
        cell: (row) => row.Value && h("pre", { class: "stored" }, row.Value),
      },
      {
        title: "",
        style: "action",
        cell: (row) =>
          may("CREATE_PIPE", "MAINTAIN") &&
          row.Change !== "FOUND" &&
          Number(row.Version) > 0 &&
          button("Undo", () => revert(Number(row.Version) - 1, row, view.refresh)),
      },
    ],
    redraw: view.draw,
  });

  /** @param {Row[]} rows */
  function content(rows) {
    return rows.length > 0
      ? [
          h("section", { class: "card" }, table.view(rows)),
          rows.length === ROWS_MAX &&
            h("small", {}, "SHOW SENDER VERSIONS lists the older versions."),
        ]
      : emptyState(
          "fleet",
          "No versions",
          "Each change of settings becomes a version, to which you can return.",
        );
  }

  return view;
}

/**
 * @param {number} version
 * @param {Row} row has the `Senders` and the `Pipe`
 * @param {() => Promise<void>} onChanged
 * @param {string} [attribute] the only one to return
 */
export function revert(version, row, onChanged, attribute = "") {
  const target = targetOf(row);
  const statement = () =>
    `ALTER SENDERS ${target.quoted()}${pipeClause(row)} REVERT ${attribute && quoteName(attribute)} TO VERSION ${version}`;
  openForm({
    title: `Return ${target.name} to version ${version}`,
    content: [
      h(
        "p",
        {},
        `This undoes all later changes ${attribute && `of ${attribute} `}at these edges. It becomes a new version, which you can undo too.`,
      ),
      target.element,
      dryRun(statement),
    ],
    action: "Return",
    onSubmit: () => target.send(statement(), onChanged),
  });
}
