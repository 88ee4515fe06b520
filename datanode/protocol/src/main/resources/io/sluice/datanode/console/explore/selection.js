/** @file The series that the user has selected, with their colors, units and last points. */
import { ApiError } from "../app/api.js";
import { loadLastPoints, loadUnit } from "./catalog.js";

/**
 * @typedef {object} Series
 * @property {string} path
 * @property {number} color
 * @property {string} [unit] "" if it has none, and undefined until it is loaded
 * @property {import("./catalog.js").LastPoint} [last]
 * @property {ApiError} [failure] why the node refuses to read it
 */

export const SERIES_MAX = 64;

export class Selection {
  /** @type {Series[]} */
  series = [];

  /** The paths of the series that have points which the user may read. */
  get readablePaths() {
    return this.series.filter(({ last }) => last).map(({ path }) => path);
  }

  /** @param {string} path */
  find(path) {
    return this.series.find((series) => series.path === path);
  }

  /** @param {string[]} paths */
  replace(paths) {
    this.series = [...new Set(paths)].slice(0, SERIES_MAX).map((path, color) => ({ path, color }));
  }

  /**
   * Adds or removes a series. At the limit, a new one replaces the oldest.
   * @param {string} path
   */
  toggle(path) {
    if (this.find(path)) {
      this.series = this.series.filter((series) => series.path !== path);
      return;
    }
    const kept = this.series.slice(1 - SERIES_MAX);
    const isFree = (/** @type {number} */ color) => kept.every((series) => series.color !== color);
    this.series = [...kept, { path, color: [...Array(SERIES_MAX).keys()].find(isFree) ?? 0 }];
  }

  /**
   * Loads the last points and the missing units, and returns the server's time.
   * @param {AbortSignal} signal
   */
  async load(signal) {
    const [now] = await Promise.all([
      loadLast(this.series, signal),
      ...this.series.map(async (series) => {
        series.unit ??= await loadUnit(series.path, signal);
      }),
    ]);
    return now ?? Date.now();
  }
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
