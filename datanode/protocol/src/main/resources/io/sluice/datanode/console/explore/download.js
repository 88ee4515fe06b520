/** @file Saves the points of the selected series in a time range as a CSV file. */
import { execute } from "../app/api.js";
import { downloadCsv } from "../query/csv.js";
import { quoteSuffix } from "../sql/quote.js";
import { timeCondition } from "../sql/timestamps.js";
import { showMessage } from "../ui/dialog.js";

import { formatCount } from "../ui/format.js";
import { errorNotice, notice } from "../ui/states.js";

const ROWS_MAX = 100_000;
const VALUES_MAX = 500_000;

/**
 * @param {string[]} paths at least one
 * @param {import("../ui/chart.js").Interval} interval both ends are included
 */
export async function downloadPoints(paths, interval) {
  try {
    const result = await execute(
      `SELECT ${paths.map(quoteSuffix).join(", ")} FROM root WHERE ${timeCondition(interval)}`,
      { rowLimit: Math.min(ROWS_MAX, Math.floor(VALUES_MAX / paths.length)) },
    );
    downloadCsv(result, "series");
    if (result.truncated) {
      const rows = formatCount(result.rows.length);
      showMessage(
        "Download",
        notice(
          "warn",
          `The file contains only the first ${rows} rows. Choose a shorter range, or use ./sluice export.`,
        ),
      );
    }
  } catch (error) {
    showMessage("Download", errorNotice(error));
  }
}
