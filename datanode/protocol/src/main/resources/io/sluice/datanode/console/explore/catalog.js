/** @file Reads the tree of paths, and the units and last values of series. */
import { execute, ifForbidden, namedRows, selectRows } from "../app/api.js";
import { quotePath, quotePattern, quoteSuffix, quoteText, splitPath } from "../sql/quote.js";
import { compareNames } from "../ui/table.js";

/**
 * @typedef {{path: string, isSeries: boolean}} Entry
 * @typedef {{time: string, value: string, type: string}} LastPoint
 */

/** The number of series that a search returns. */
export const MATCHES_MAX = 200;

const UNIT_CHARS_MAX = 16;

/**
 * Returns the children of a path, sorted by name.
 * @param {string} path
 * @param {AbortSignal} signal
 * @returns {Promise<Entry[]>}
 */
export async function loadChildren(path, signal) {
  // SHOW CHILD PATHS visits every series below the path, so the levels above the databases avoid it.
  const databases = await selectRows(`SHOW DATABASES ${quotePath(path)}.**`, { signal });
  const depth = splitPath(path).length + 1;
  const above = new Set(
    databases.map((row) =>
      splitPath(row.Database ?? "")
        .slice(0, depth)
        .join("."),
    ),
  );
  const entries =
    above.size > 0
      ? [...above].map((child) => ({ path: child, isSeries: false }))
      : (await selectRows(`SHOW CHILD PATHS ${quotePath(path)}`, { signal })).map((row) => ({
          path: row.ChildPaths ?? "",
          isSeries: row.NodeTypes === "TIMESERIES",
        }));
  return entries.sort((a, b) => compareNames(a.path, b.path));
}

/**
 * Returns the series whose path contains a text or, if it has a `*`, matches it as a pattern. A pattern may omit the
 * start of the path, and the measurement. Returns one more than {@link MATCHES_MAX} if there are too many.
 * @param {string} text
 * @param {AbortSignal} signal
 */
export async function searchSeries(text, signal) {
  if (!text.includes("*")) {
    return listSeries(`root.** WHERE TIMESERIES CONTAINS ${quoteText(text)}`, signal);
  }
  const starts = text.startsWith("root.") ? [text] : [`root.**.${text}`, `root.${text}`];
  for (const suffix of ["", ".**"]) {
    const found = await Promise.all(starts.map((start) => listMatches(start + suffix, signal)));
    const entries = [...new Map(found.flat().map((entry) => [entry.path, entry])).values()];
    if (entries.length > 0) {
      return entries;
    }
  }
  return [];
}

/**
 * @param {string} pattern
 * @param {AbortSignal} signal
 */
function listMatches(pattern, signal) {
  return listSeries(quotePattern(pattern), signal).catch(ifForbidden([]));
}

/**
 * @param {string} clauses of SHOW TIMESERIES
 * @param {AbortSignal} signal
 * @returns {Promise<Entry[]>}
 */
async function listSeries(clauses, signal) {
  return (await selectRows(`SHOW TIMESERIES ${clauses} LIMIT ${MATCHES_MAX + 1}`, { signal }))
    .map((row) => ({ path: row.Timeseries ?? "", isSeries: true }))
    .sort((a, b) => compareNames(a.path, b.path));
}

/**
 * Returns the attribute or the tag `unit` of a series. Returns "" if it has none, or if it cannot be read.
 * @param {string} path
 * @param {AbortSignal} signal
 */
export async function loadUnit(path, signal) {
  try {
    const [row] = await selectRows(`SHOW TIMESERIES ${quotePath(path)}`, { signal });
    const properties = { ...JSON.parse(row?.Tags ?? "{}"), ...JSON.parse(row?.Attributes ?? "{}") };
    return String(properties.unit ?? "").slice(0, UNIT_CHARS_MAX);
  } catch {
    signal.throwIfAborted();
    return "";
  }
}

/**
 * Returns the last point of each series that has one, and the server's time.
 * @param {string[]} paths at least one
 * @param {AbortSignal} signal
 * @returns {Promise<{points: Map<string, LastPoint>, serverTime: number}>}
 */
export async function loadLastPoints(paths, signal) {
  const sql = `SELECT LAST ${paths.map(quoteSuffix).join(", ")} FROM root`;
  const result = await execute(sql, { signal });
  const points = new Map(
    namedRows(result).map((row) => [
      row.Timeseries ?? "",
      { time: row.Time ?? "", value: row.Value ?? "", type: row.DataType ?? "" },
    ]),
  );
  return { points, serverTime: result.serverTime };
}
