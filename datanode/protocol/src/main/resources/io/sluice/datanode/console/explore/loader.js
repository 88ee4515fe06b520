/** @file Loads everything that the charts of a view show. */
import { toMs } from "../sql/timestamps.js";
import { loadExtent } from "./catalog.js";
import { ALL, interval, PRESETS, RECENT } from "./time-range.js";
import { loadTrends } from "./trends.js";
import { addDays } from "./typed-range.js";
import { COMPARISONS } from "./view.js";

/** @typedef {import("./time-range.js").TimeRange} TimeRange */

const WINDOWS_MIN = 300;
const WINDOWS_MAX = 1000;

/**
 * @param {import("./view.js").View} view
 * @param {import("./selection.js").Selection} selection is updated
 * @param {number} width of the charts, in pixels
 * @param {AbortSignal} signal
 * @returns {Promise<import("./lines.js").Loaded & {range: TimeRange}>}
 */
export async function loadView(view, selection, width, signal) {
  const startedAt = performance.now();
  const now = await selection.load(view.series, signal);
  const paths = selection.readable.map(({ path }) => path);
  const isRecent = selection.series.some(
    ({ last }) => last && Math.abs(now - toMs(last.time)) < (PRESETS.get(RECENT) ?? 0),
  );
  const range = view.range ?? (isRecent || paths.length === 0 ? RECENT : ALL);
  const shown = await resolve(range, paths, now, signal);
  const shiftMs = shown.to - addDays(new Date(shown.to), -Number(view.compare)).getTime() || 0;
  const windows = Math.min(WINDOWS_MAX, Math.max(WINDOWS_MIN, Math.round(width)));
  const options = { interval: shown, windows, hold: view.hold, now };
  const [trends, earlierTrends] = await Promise.all([
    loadTrends(paths, { ...options, shiftMs: 0 }, signal),
    loadTrends(view.compare ? paths : [], { ...options, shiftMs }, signal),
  ]);
  return {
    ...options,
    range,
    trends,
    earlierTrends,
    earlier: view.compare && (COMPARISONS.get(view.compare) ?? "").toLowerCase(),
    shiftMs,
    elapsedMs: performance.now() - startedAt,
  };
}

/**
 * Returns the interval that a range stands for at the moment.
 * @param {TimeRange} range
 * @param {string[]} paths
 * @param {number} now
 * @param {AbortSignal} signal
 */
async function resolve(range, paths, now, signal) {
  if (typeof range !== "string") {
    return range;
  }
  const extent = range === ALL && paths.length > 0 ? await loadExtent(paths, signal) : null;
  if (!extent) {
    return interval(now - (PRESETS.get(range) ?? 0), now);
  }
  // The margin shows the step to the last value.
  const marginMs = Math.min((extent.to - extent.from) / 200, Math.max(0, now - extent.to));
  return interval(extent.from, extent.to + Math.max(1, marginMs));
}
