/** @file The series that the user has selected, with their colors, units and last points. */
import { ApiError } from "../app/api.js";
import { toMs } from "../sql/timestamps.js";
import { formatDuration } from "../ui/format.js";
import { compareNames } from "../ui/table.js";
import { loadDetails, loadLastPoints } from "./catalog.js";
import { ALL_SITES, siteOf, SITES_MAX, tagOf } from "./sites.js";

/**
 * @typedef {object} Series
 * @property {string} path
 * @property {number} color
 * @property {string} type "" if it does not exist
 * @property {string} unit "" if it has none
 * @property {string} description
 * @property {string} source the path or pattern of the view that selects it
 * @property {import("./catalog.js").LastPoint} [last]
 * @property {ApiError} [failure] why the node refuses to read it
 */

export const SERIES_MAX = 64;

/** After this time, new sites and changed units are looked up. */
const DETAILS_AGE_MS_MAX = 60_000;

/** A value is old from this age on. */
const OLD_MS = 120_000;

/**
 * Returns the age of a last point that is old, and otherwise "".
 * @param {import("./catalog.js").LastPoint | undefined} last
 * @param {number} now
 */
export function ageIfOld(last, now) {
  const ageMs = last ? now - toMs(last.time) : 0;
  return ageMs < OLD_MS
    ? ""
    : `${formatDuration(ageMs / 1000)
        .split(" ", 2)
        .join(" ")} ago`;
}

export class Selection {
  /** @type {Series[]} */
  series = [];

  /** The number of series that the view selects, which can be more than are drawn. */
  total = 0;

  /** @type {Map<string, import("./catalog.js").Details[]>} */
  #bySource = new Map();
  #forgottenAt = Date.now();

  /** The series that have points which the user may read. */
  get readable() {
    return this.series.filter(({ last }) => last);
  }

  /** @param {string} path */
  find(path) {
    return this.series.find((series) => series.path === path);
  }

  /**
   * Returns the paths of a view with one series added or removed. At the limit, a new one comes first, so that it is drawn.
   * @param {string[]} sources
   * @param {string} path
   */
  toggled(sources, path) {
    const drawn = this.find(path);
    if (!drawn && this.total >= SERIES_MAX) {
      return [path, ...sources.filter((one) => one !== path)];
    }
    if (!drawn && !sources.includes(path)) {
      return [...sources, path];
    }
    const expanded = sources.flatMap((source) => {
      const paths = this.#bySource.get(source)?.map((one) => one.path) ?? [];
      return siteOf(source) === ALL_SITES && paths.includes(path) ? paths : [source];
    });
    return [...new Set(expanded)].filter((one) => one !== path && one !== drawn?.source);
  }

  /**
   * Returns those paths of a view that a table cannot have, because they do not exist or cannot be read.
   * @param {string[]} sources
   */
  unavailable(sources) {
    return sources.filter((source) => {
      const own = this.series.filter((series) => series.source === source);
      return own.length > 0 && own.every(({ type, failure }) => type === "" || failure);
    });
  }

  /**
   * Finds the series of a view, loads their last points, and returns the server's time.
   * @param {string[]} sources
   * @param {AbortSignal} signal
   */
  async load(sources, signal) {
    if (Date.now() - this.#forgottenAt > DETAILS_AGE_MS_MAX) {
      this.#bySource.clear();
      this.#forgottenAt = Date.now();
    }
    const resolved = drawable(sources, (source) => source);
    const found = await Promise.all(resolved.map((source) => this.#resolve(source, signal)));
    const all = [...Map.groupBy(found.flat(), ({ path }) => path).values()].flatMap((same) =>
      same.slice(0, 1),
    );
    const series = this.#colored(drawable(all, ({ path }) => path));
    const now = series.length > 0 ? await loadLast(series, signal) : undefined;
    signal.throwIfAborted();
    this.series = series;
    this.total = all.length + sources.length - resolved.length;
    return now ?? Date.now();
  }

  /**
   * @param {string} source
   * @param {AbortSignal} signal
   */
  async #resolve(source, signal) {
    const found =
      this.#bySource.get(source) ??
      (await loadDetails(source, SITES_MAX, signal).catch(ifRefused)).sort((a, b) =>
        compareNames(a.path, b.path),
      );
    if (found.length > 0) {
      this.#bySource.set(source, found);
    }
    const details =
      found.length > 0 ? found : [{ path: source, type: "", unit: "", description: "" }];
    return details.map((one) => ({ ...one, source }));
  }

  /**
   * A series keeps its color, and a new one gets the first that is free.
   * @param {Omit<Series, "color">[]} all
   * @returns {Series[]}
   */
  #colored(all) {
    const kept = all.map(({ path }) => this.find(path)?.color);
    const free = [...Array(SERIES_MAX).keys()].filter((color) => !kept.includes(color));
    return all.map((series, i) => ({ ...series, color: kept[i] ?? free.shift() ?? 0 }));
  }
}

/**
 * Returns as many items as a view can draw. Beyond that, each tag loses its last sites, so that every tag remains.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => string} pathOf
 */
function drawable(items, pathOf) {
  const byTag = Map.groupBy(items, (item) => tagOf(pathOf(item)));
  const ranked = [...byTag.values()]
    .flatMap((sites) => [...sites.entries()])
    .sort(([a], [b]) => a - b);
  const kept = new Set(ranked.slice(0, SERIES_MAX).map(([, item]) => item));
  return items.filter((item) => kept.has(item));
}

/**
 * The query for the last point shows why the node refuses a path.
 * @param {unknown} error
 * @returns {never[]}
 */
function ifRefused(error) {
  if (error instanceof ApiError && error.code) {
    return [];
  }
  throw error;
}

/**
 * One series that the node refuses fails the whole query, so a refused group is divided until that series is alone.
 * @param {Series[]} group
 * @param {AbortSignal} signal
 * @returns {Promise<number | undefined>} the server's time, unless it has refused all series
 */
async function loadLast(group, signal) {
  try {
    const { points, serverTime } = await loadLastPoints(
      group.map(({ path }) => path),
      signal,
    );
    group.forEach((series) =>
      Object.assign(series, { last: points.get(series.path), failure: undefined }),
    );
    return serverTime;
  } catch (error) {
    if (!(error instanceof ApiError && error.code)) {
      throw error;
    }
    if (group.length <= 1) {
      group.forEach((series) => Object.assign(series, { last: undefined, failure: error }));
      return undefined;
    }
    const middle = Math.floor(group.length / 2);
    return (
      await Promise.all(
        [group.slice(0, middle), group.slice(middle)].map((half) => loadLast(half, signal)),
      )
    ).find(Boolean);
  }
}
