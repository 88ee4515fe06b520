/** @file Reads the tree of paths and the last values of series. */
import { execute, namedRows, selectRows } from "../app/api.js";
import { quotePath, quoteSuffix, quoteText, splitPath } from "../sql/quote.js";
import { compareNames } from "../ui/table.js";

/**
 * @typedef {{path: string, isSeries: boolean}} Entry
 * @typedef {{time: string, value: string, type: string}} LastPoint
 */

/** The number of series that a search returns. */
export const MATCHES_MAX = 200;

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
 * Returns the series whose path contains a text; one more than {@link MATCHES_MAX} if there are too many.
 * @param {string} text
 * @param {AbortSignal} signal
 * @returns {Promise<Entry[]>}
 */
export async function searchSeries(text, signal) {
  const filter = `TIMESERIES CONTAINS ${quoteText(text)}`;
  const sql = `SHOW TIMESERIES root.** WHERE ${filter} LIMIT ${MATCHES_MAX + 1}`;
  return (await selectRows(sql, { signal }))
    .map((row) => ({ path: row.Timeseries ?? "", isSeries: true }))
    .sort((a, b) => compareNames(a.path, b.path));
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
