/** @file The table of an edge's watched devices. */
import { may } from "../app/access.js";
import { execute } from "../app/api.js";
import { quotePath } from "../sql/quote.js";
import { badge, button } from "../ui/controls.js";
import { confirmAction } from "../ui/dialog.js";
import { formatDuration, toNumber } from "../ui/format.js";
import { Table } from "../ui/table.js";
import { timeColumn } from "./view.js";

/** @typedef {import("../app/api.js").Row} Row */

/** @type {Record<string, [import("../ui/controls.js").Tone, string]>} */
const STATES = {
  STOPPED: ["error", "Stopped"],
  WAITING: ["warn", "Waiting"],
  RESTING: ["info", "Resting"],
  LEARNING: ["info", "Learning"],
  DELIVERING: ["ok", "Delivering"],
};

/**
 * Returns a table for the rows of SHOW SENDER DEVICES.
 * @param {import("./view.js").LiveView} view
 * @returns {Table<Row>}
 */
export function deviceTable(view) {
  return new Table({
    label: "Devices",
    columns: [
      { title: "Path", cell: (row) => row.Path, sortKey: (row) => row.Path ?? null },
      {
        title: "State",
        cell: (row) => badge(...(STATES[row.State ?? ""] ?? ["info", "Unknown"])),
        sortKey: (row) => row.State ?? null,
      },
      timeColumn("Since", "Since"),
      { title: "Cause", cell: (row) => row.Cause },
      {
        title: "Allowed pause",
        style: "number",
        cell: (row) => formatDuration(toNumber(row.LimitSeconds)),
      },
      { title: "Working hours", cell: (row) => row.WorkingHours },
      {
        title: "",
        style: "action",
        cell: (row) =>
          row.State === "STOPPED" &&
          may("MAINTAIN") &&
          button("Retire", () => retire(row.Path ?? "", view.refresh)),
      },
    ],
    redraw: view.draw,
  });
}

/**
 * @param {string} path
 * @param {() => Promise<void>} onRetired
 */
function retire(path, onRetired) {
  const consequence =
    "Its problem ends, as do those of stopped devices below it. Its data remains. If it delivers again, it is watched again.";
  confirmAction(`Retire ${path}?`, consequence, "Retire", () =>
    execute(`RETIRE DEVICE ${quotePath(path)}`).then(onRetired),
  );
}
