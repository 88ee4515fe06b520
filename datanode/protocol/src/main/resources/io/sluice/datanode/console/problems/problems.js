/** @file Reads SHOW PROBLEMS. */
import { ApiError, selectRows } from "../app/api.js";

/** @typedef {import("../app/api.js").Row} Row */

/** The status while the nodes of a cluster are being upgraded to a version that has the list. */
const UNSUPPORTED = 300;

/**
 * Returns the problems, the most severe first, for a page that also works without them.
 * @param {AbortSignal} signal
 * @param {string} [where] a WHERE clause
 */
export async function loadProblems(signal, where = "") {
  try {
    return await selectRows(`SHOW PROBLEMS ${where}`, { signal, timeZone: "UTC" });
  } catch (error) {
    if (error instanceof ApiError && error.code === UNSUPPORTED) {
      return [];
    }
    throw error;
  }
}

/**
 * @param {Row} problem
 * @returns {import("../ui/controls.js").Tone}
 */
export function toneOf(problem) {
  return problem.Severity === "CRITICAL" ? "error" : "warn";
}
