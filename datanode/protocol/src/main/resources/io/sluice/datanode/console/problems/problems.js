/** @file Reads and shows the rows of SHOW PROBLEMS. */
import { ApiError, selectRows } from "../app/api.js";
import { href } from "../app/route.js";
import { h } from "../ui/dom.js";

/** @typedef {import("../app/api.js").Row} Row */

/** The status while the nodes of a cluster are being upgraded to a version that has a statement. */
const UNSUPPORTED = 300;

/**
 * Returns the problems, the most severe first, for a page that also works without them.
 * @param {AbortSignal} signal
 * @param {string} [where] a WHERE clause
 */
export function loadProblems(signal, where = "") {
  return showIfSupported(`SHOW PROBLEMS ${where}`, signal);
}

/**
 * Executes a SHOW statement. It has no rows while the cluster is being upgraded to a version that has it.
 * @param {string} statement
 * @param {AbortSignal} signal
 */
export async function showIfSupported(statement, signal) {
  try {
    return await selectRows(statement, { signal, timeZone: "UTC" });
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

/**
 * Returns the subject of a problem, as a link if it has a page.
 * @param {Row} problem
 */
export function subjectOf({ Kind, Subject, ClusterId }) {
  /** @type {Record<string, string>} */
  const links = {
    EDGE: href("fleet", { search: ClusterId ?? "" }),
    PIPE: href("pipes", { pipe: Subject ?? "" }),
    NODE: href("nodes"),
  };
  const link = links[Kind ?? ""];
  return link
    ? h("a", { class: "name", href: link }, Subject)
    : h("span", { class: "name" }, Subject);
}
