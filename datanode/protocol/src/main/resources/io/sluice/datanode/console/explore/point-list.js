/** @file Lists the newest points of a series, for texts that are too long or too many for a band. */
import { execute } from "../app/api.js";
import { quoteSuffix } from "../sql/quote.js";
import { timeCondition } from "../sql/timestamps.js";
import { showMessage } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { formatTimestamp } from "../ui/format.js";
import { errorNotice } from "../ui/states.js";
import { Table } from "../ui/table.js";

const POINTS_MAX = 100;

/**
 * @param {string} path
 * @param {import("../ui/chart.js").Interval} interval
 */
export async function showPoints(path, interval) {
  /** @type {Table<(string | null)[]>} */
  const table = new Table({
    label: path,
    columns: [
      { title: "Time", style: "muted", cell: ([time]) => formatTimestamp(time ?? "") },
      { title: "Value", style: "wrap", cell: ([, value]) => value },
    ],
    redraw: () => {},
  });
  try {
    const { rows } = await execute(
      `SELECT ${quoteSuffix(path)} FROM root WHERE ${timeCondition(interval)}` +
        ` ORDER BY time DESC LIMIT ${POINTS_MAX}`,
    );
    showMessage(
      rows.length < POINTS_MAX ? "The points of this range" : `The newest ${POINTS_MAX} points`,
      rows.length > 0 ? h("div", { class: "card" }, table.view(rows)) : "There are none.",
    );
  } catch (error) {
    showMessage("Points", errorNotice(error));
  }
}
