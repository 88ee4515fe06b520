/** @file Reads the pipes that this cluster sends through, and their progress. */
import { selectRows } from "../app/api.js";
import { loadProblems } from "../problems/problems.js";
import { quoteName, quoteText } from "../sql/quote.js";
import { SEVERITY } from "../ui/controls.js";
import { toNumber } from "../ui/format.js";
import { compareNames } from "../ui/table.js";

/**
 * @typedef {import("../app/api.js").Row} Row
 * @typedef {import("../ui/controls.js").Tone} Tone
 * @typedef {{name: string, sink: string, sharesSink: boolean, running: boolean, state: string, tone: Tone}} Pipe
 */

/**
 * Returns the state of a row of SHOW PIPES or SHOW PIPE DETAILS.
 * @param {Row} row
 * @returns {{state: string, tone: Tone}}
 */
export function stateOf({ Status, Message }) {
  if (Status !== "RUNNING") {
    return { state: Status === "STOP" ? "Stopped" : "Dropping", tone: "warn" };
  }
  if (Message === "NORMAL") {
    return { state: "Running", tone: "ok" };
  }
  return Message === "WARN"
    ? { state: "Warning", tone: "warn" }
    : { state: "Error", tone: "error" };
}

/**
 * Returns the outgoing pipes, problems first, and whether other clusters send to this one.
 * @param {AbortSignal} signal
 * @returns {Promise<{outgoing: Pipe[], receives: boolean}>}
 */
export async function loadPipes(signal) {
  const rows = await selectRows("SHOW PIPES", { signal });
  const outgoing = rows
    .filter((row) => row.Role === "sender")
    .map((row, _i, all) => ({
      name: row.Name ?? "",
      sink: row.Remote ?? "",
      sharesSink: all.some((other) => other !== row && other.Remote === row.Remote),
      running: row.Status === "RUNNING",
      ...stateOf(row),
    }))
    .sort((a, b) => SEVERITY[a.tone] - SEVERITY[b.tone] || compareNames(a.name, b.name));
  return { outgoing, receives: rows.length > outgoing.length };
}

/**
 * Returns a pipe's definition and one row for each of its regions, problems first.
 * @param {string} name
 * @param {AbortSignal} signal
 */
export async function loadProgress(name, signal) {
  const [regions, [definition], problems] = await Promise.all([
    selectRows(`SHOW PIPE ${quoteName(name)} DETAILS`, { signal }),
    selectRows(`SHOW CREATE PIPE ${quoteName(name)}`, { signal }),
    loadProblems(signal, `WHERE Kind = 'PIPE' AND Subject = ${quoteText(name)}`),
  ]);
  regions.sort((a, b) => SEVERITY[stateOf(a).tone] - SEVERITY[stateOf(b).tone]);
  return { regions, problems, statement: definition?.Statement ?? "" };
}

/**
 * Combines a column over all regions. The result is unknown if any region's value is.
 * @param {Row[]} regions
 * @param {string} column
 * @param {(a: number, b: number) => number} [combine] the sum by default
 */
export function total(regions, column, combine = (a, b) => a + b) {
  const values = regions.map((row) => toNumber(row[column]));
  return values.reduce((a, b) => (a === null || b === null ? null : combine(a, b)), 0);
}
