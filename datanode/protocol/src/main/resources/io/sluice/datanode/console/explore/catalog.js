/** @file Reads the tree of paths, finds series, and reads their units and last values. */
import { execute, ifForbidden, namedRows, selectRows, sendLoggedIn } from "../app/api.js";
import { quotePath, quoteSuffix, splitPath } from "../sql/quote.js";
import { fromMs, toMs } from "../sql/timestamps.js";
import { compareNames } from "../ui/table.js";

/**
 * @typedef {{path: string, isSeries: boolean}} Entry
 * @typedef {{time: string, value: string, type: string}} LastPoint
 * @typedef {{path: string, type: string, unit: string, description: string}} Details
 */

/**
 * The matches of a search that have the same path below their sites.
 * @typedef {object} Group
 * @property {string} suffix
 * @property {number} rank
 * @property {number} count
 * @property {boolean} complete whether every site that has the suffix matches
 * @property {string[]} sites of the best matches
 * @property {string} description
 */

/** The length of the longest text that a search accepts. */
export const SEARCH_CHARS_MAX = 200;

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
 * Returns the number of series that have all words of a text, and the best of them.
 * @param {string} text
 * @param {AbortSignal} signal
 */
export async function searchSeries(text, signal) {
  /** @type {{total: number, groups: Group[]}} */
  const found = await sendLoggedIn("search", { body: { text }, signal });
  found.groups.sort((a, b) => b.rank - a.rank || compareNames(a.suffix, b.suffix));
  return found;
}

/**
 * Returns the series of a path, in which the site may be `*`. Returns none if the user may not list them.
 * @param {string} path
 * @param {number} limit
 * @param {AbortSignal} signal
 * @returns {Promise<Details[]>}
 */
export async function loadDetails(path, limit, signal) {
  const [, site, ...rest] = splitPath(path);
  const quoted =
    site === "*" && rest.length > 0
      ? `root.*.${quoteSuffix(["root", ...rest].join("."))}`
      : quotePath(path);
  const rows = await selectRows(`SHOW TIMESERIES ${quoted} LIMIT ${limit}`, { signal }).catch(
    ifForbidden([]),
  );
  return rows.map((row) => {
    const properties = { ...JSON.parse(row.Tags ?? "{}"), ...JSON.parse(row.Attributes ?? "{}") };
    return {
      path: row.Timeseries ?? "",
      type: row.DataType ?? "",
      unit: String(properties.unit ?? "").slice(0, UNIT_CHARS_MAX),
      description: String(properties.description ?? row.Alias ?? ""),
    };
  });
}

/**
 * Returns the attribute or the tag `unit` of a series. Returns "" if it has none, or if it cannot be read.
 * @param {string} path
 * @param {AbortSignal} signal
 */
export async function loadUnit(path, signal) {
  const [details] = await loadDetails(path, 1, signal).catch(() => []);
  signal.throwIfAborted();
  return details?.unit ?? "";
}

/**
 * Returns the last point of each series that has one, and the server's time.
 * @param {string[]} paths at least one
 * @param {AbortSignal} signal
 * @param {number} [untilMs] the last millisecond that counts
 * @returns {Promise<{points: Map<string, LastPoint>, serverTime: number}>}
 */
export async function loadLastPoints(paths, signal, untilMs) {
  const where = untilMs === undefined ? "" : ` WHERE time < ${fromMs(untilMs + 1)}`;
  const sql = `SELECT LAST ${paths.map(quoteSuffix).join(", ")} FROM root${where}`;
  const result = await execute(sql, { signal });
  const points = new Map(
    namedRows(result).map((row) => [
      row.Timeseries ?? "",
      { time: row.Time ?? "", value: row.Value ?? "", type: row.DataType ?? "" },
    ]),
  );
  return { points, serverTime: result.serverTime };
}

/**
 * Returns the whole milliseconds around the first and the last point of the given series, or null if they have none.
 * @param {string[]} paths
 * @param {AbortSignal} signal
 */
export async function loadExtent(paths, signal) {
  const calls = paths.map(quoteSuffix).map((series) => `min_time(${series}), max_time(${series})`);
  const { rows } = await execute(`SELECT ${calls.join(", ")} FROM root`, { signal });
  const times = (rows[0] ?? []).filter((time) => time !== null).map(toMs);
  return times.length === 0
    ? null
    : { from: Math.floor(Math.min(...times)), to: Math.ceil(Math.max(...times)) };
}
