/** @file Runs VERIFY PIPE as a background task, and shows its progress and its result. */
import { execute, namedRows, selectRows } from "../app/api.js";
import { resultTable } from "../query/result-table.js";
import { quoteName } from "../sql/quote.js";
import { snippet } from "../sql/snippet.js";
import { button, section } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatSecond } from "../ui/format.js";
import { errorNotice, notice } from "../ui/states.js";

const INTERVAL_MS = 1000;

/**
 * Returns the element that shows the verification. If the user leaves the page, the task continues.
 * @param {string} pipe
 * @param {AbortSignal} signal
 */
export function verifyPipe(pipe, signal) {
  const status = h("div", { class: "stack padded" }, notice("info", "Starting the comparison…"));
  const card = section("Verification", status);

  async function run() {
    let [task] = await selectRows(`VERIFY PIPE ${quoteName(pipe)} DETACHED`, { signal });
    const id = Number(task?.TaskId);
    const stop = () =>
      execute(`STOP TASK ${id}`).catch((error) => render(status, errorNotice(error)));
    while (task?.Status === "RUNNING") {
      const progress = h("span", { class: "grow" }, `Comparing both ends. ${task.Progress ?? ""}`);
      render(status, notice("info", h("div", { class: "row" }, progress, button("Cancel", stop))));
      await new Promise((resolve) => setTimeout(resolve, INTERVAL_MS));
      task = (await selectRows("SHOW TASKS", { signal })).find((row) => Number(row.TaskId) === id);
    }
    const result = await execute(`SHOW TASK ${id}`, { signal });
    const rows = namedRows(result);
    // A row without a device summarizes a region.
    const summaries = rows.filter((row) => row.Region !== null && !row.Device);
    render(
      status,
      verdict(pipe, rows, formatSecond(Date.now())),
      summaries.map(({ Region, Note }) => h("p", { class: "muted" }, `Region ${Region}: ${Note}`)),
    );
    const differing = result.rows.filter((_row, i) => rows[i]?.Device);
    if (differing.length > 0) {
      card.append(resultTable({ ...result, rows: differing }));
    }
  }

  run().catch((error) => render(status, errorNotice(error)));
  return card;
}

/**
 * Only a row with a region shows that the receiver was asked.
 * @param {string} pipe
 * @param {import("../app/api.js").Row[]} rows
 * @param {string} time of the comparison
 */
function verdict(pipe, rows, time) {
  if (rows.every((row) => row.Region === null)) {
    return notice("warn", "Nothing was compared, because the pipe selects no database.");
  }
  const isEqual = rows.every((row) => !row.Device && row.Note?.startsWith("equal"));
  if (!isEqual) {
    return differences(pipe, rows, time);
  }
  if (rows.some((row) => row.Note?.includes("recorded loss"))) {
    return notice(
      "warn",
      `The compared rows were equal at ${time}, but the pipe has recorded a loss.`,
    );
  }
  return rows.some((row) => row.Note?.includes("not compared"))
    ? notice("ok", `At ${time}, both ends had the same data in the times that were compared.`)
    : notice("ok", `At ${time}, both ends had the same data.`);
}

/**
 * @param {string} pipe
 * @param {import("../app/api.js").Row[]} rows
 * @param {string} time
 */
function differences(pipe, rows, time) {
  const has = (/** @type {string} */ column) => rows.some((row) => Number(row[column]) > 0);
  return notice(
    "warn",
    h("strong", {}, `At ${time}, the two ends differed, or not everything could be compared`),
    has("Extra") &&
      h(
        "p",
        {},
        "Extra rows exist only at the receiver. Somebody wrote them there, or deleted them here while the pipe sends no deletions. If they are wrong, run DELETE FROM at the receiver, with the pipe's prefix in the path and the times below. A repair does not remove them.",
      ),
    has("Changed") &&
      h(
        "p",
        {},
        "A row also counts as changed if only the receiver has a value for one of its series. If a row still differs after a repair, delete that value at the receiver.",
      ),
    (has("Missing") || has("Changed") || !has("Extra")) && [
      h(
        "p",
        {},
        "This statement sends missing and changed rows again, and overwrites the receiver's:",
      ),
      snippet(`REPAIR PIPE ${quoteName(pipe)}`),
    ],
  );
}
