/**
 * @file Reads a series at the resolution of a chart.
 *
 * The server divides the interval into buckets and returns the smallest and the largest value of each, so a
 * spike of a single point remains visible. It takes these from rollups and the statistics of pages where it can.
 */
import { execute } from "../app/api.js";
import { quoteSuffix } from "../sql/quote.js";
import { durationText, fromMs, toMs } from "../sql/timestamps.js";

/**
 * The points of one bucket. The values are text, to keep the precision of 64-bit integers.
 * @typedef {{time: number, timestamp: string, start: number, count: number, min: string, max: string}} Bucket
 */

const BUCKETS = 1000n;

/** The widths of the server's rollups in milliseconds, in descending order. */
const ROLLUP_WIDTHS = [86_400_000, 10_800_000, 3_600_000, 900_000];

/**
 * Rounds a long step up to a multiple of a rollup's width, so that the server reads no points.
 * @param {bigint} step
 */
function aligned(step) {
  const width = ROLLUP_WIDTHS.map(fromMs).find((ticks) => 2n * step > ticks) ?? 1n;
  return ((step + width - 1n) / width) * width;
}

/**
 * Returns the buckets that have points. A bucket's time, in milliseconds, and its timestamp are those of its first point.
 * @param {string} path
 * @param {string} type
 * @param {import("../ui/chart.js").Interval} interval both ends are included
 * @param {AbortSignal} signal
 * @returns {Promise<Bucket[]>}
 */
export async function loadBuckets(path, type, { from, to }, signal) {
  const series = quoteSuffix(path);
  const value = type === "BOOLEAN" ? `cast(${series} AS INT32)` : series;
  const first = fromMs(from);
  const step = aligned((fromMs(to) - first + BUCKETS - 1n) / BUCKETS || 1n);
  // Buckets keep their boundaries while a live interval moves, so that the line does not flicker.
  const start = first - (((first % step) + step) % step);
  const { rows } = await execute(
    `SELECT min_time(${series}), count(${series}), min_value(${value}), max_value(${value}) FROM root` +
      ` WHERE time >= ${first} GROUP BY ([${start}, ${fromMs(to + 1)}), ${durationText(step)})`,
    { signal },
  );
  return rows.flatMap(([bucket, time, count, min, max]) =>
    bucket && time && min && max
      ? [{ time: toMs(time), timestamp: time, start: toMs(bucket), count: Number(count), min, max }]
      : [],
  );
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
