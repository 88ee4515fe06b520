/** @file The series that the user has selected, with their colors, units and last points. */
import { ApiError } from "../app/api.js";
import { toMs } from "../sql/timestamps.js";
import { formatDuration } from "../ui/format.js";
import { compareNames } from "../ui/table.js";
import { loadDetails, loadLastPoints } from "./catalog.js";
import { ALL_SITES, siteOf } from "./sites.js";

/**
 * @typedef {object} Series
 * @property {string} path
 * @property {number} color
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

  /** Whether the view selects more series than are drawn. */
  isCut = false;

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
   * Returns the paths of a view with one series added or removed. At the limit, a new one replaces the oldest.
   * @param {string[]} sources
   * @param {string} path
   */
  toggled(sources, path) {
    const source = this.find(path)?.source;
    if (source === undefined && !sources.includes(path)) {
      const isFull = Math.max(this.series.length, sources.length) >= SERIES_MAX;
      return [...(isFull ? this.series.map((one) => one.path).slice(1) : sources), path];
    }
    const expanded = sources.flatMap((one) =>
      siteOf(one) === ALL_SITES && this.#bySource.get(one)?.some((found) => found.path === path)
        ? this.series.filter((series) => series.source === one).map((series) => series.path)
        : [one],
    );
    return expanded.filter((one) => one !== path && one !== source);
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
    const found = await Promise.all(sources.map((source) => this.#resolve(source, signal)));
    const all = [...Map.groupBy(found.flat(), ({ path }) => path).values()].flatMap((same) =>
      same.slice(0, 1),
    );
    // Beyond the limit, each pattern loses its last sites, so that every tag remains.
    const position = new Map(found.flatMap((own) => own.map((one, i) => [one, i])));
    const kept = all
      .toSorted((a, b) => (position.get(a) ?? 0) - (position.get(b) ?? 0))
      .slice(0, SERIES_MAX);
    const series = this.#colored(all.filter((one) => kept.includes(one)));
    const now = series.length > 0 ? await loadLast(series, signal) : undefined;
    signal.throwIfAborted();
    this.series = series;
    this.isCut = all.length > SERIES_MAX;
    return now ?? Date.now();
  }

  /**
   * @param {string} source
   * @param {AbortSignal} signal
   */
  async #resolve(source, signal) {
    const found =
      this.#bySource.get(source) ??
      (await loadDetails(source, SERIES_MAX + 1, signal).catch(ifRefused));
    if (found.length > 0) {
      this.#bySource.set(source, found);
    }
    const details =
      found.length > 0
        ? found.toSorted((a, b) => compareNames(a.path, b.path))
        : [{ path: source, unit: "", description: "" }];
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
