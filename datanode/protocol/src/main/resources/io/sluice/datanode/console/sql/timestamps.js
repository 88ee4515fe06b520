/**
 * @file Converts between the cluster's timestamps and milliseconds since 1970, in which the console measures time.
 *
 * A timestamp in nanoseconds exceeds the integers of a `number`, so it stays text or a `bigint`.
 */

/** @typedef {"ms" | "us" | "ns"} Precision */

const DIGITS_BELOW_MS = { ms: 0, us: 3, ns: 6 };
const TIMESTAMP_MAX = 2n ** 63n - 1n;

/** @type {Precision} */
let precision = "ms";

/** @param {Precision} ofCluster */
export function setPrecision(ofCluster) {
  precision = ofCluster;
}

function ticksPerMs() {
  return 10n ** BigInt(DIGITS_BELOW_MS[precision]);
}

/** Returns the length of one timestamp in milliseconds. */
export function tickMs() {
  return 1 / 10 ** DIGITS_BELOW_MS[precision];
}

/**
 * Returns the whole milliseconds of a timestamp, and the digits that follow them.
 * @param {string} timestamp
 */
export function splitTimestamp(timestamp) {
  const [ticks, perMs] = [BigInt(timestamp), ticksPerMs()];
  const rest = ((ticks % perMs) + perMs) % perMs;
  return { ms: Number((ticks - rest) / perMs), digits: String(perMs + rest).slice(1) };
}

/**
 * Returns milliseconds with a fraction, for positions in a chart. Today's times are rounded to about 250 ns.
 * @param {string | bigint} ticks a timestamp, or the distance between two
 */
export function toMs(ticks) {
  const { ms, digits } = splitTimestamp(String(ticks));
  return ms + Number(`0.${digits}`);
}

/**
 * Returns the first timestamp of a whole millisecond, or the nearest one that a statement accepts.
 * @param {number} ms
 */
export function fromMs(ms) {
  const ticks = BigInt(ms) * ticksPerMs();
  if (ticks > TIMESTAMP_MAX) {
    return TIMESTAMP_MAX;
  }
  return ticks < -TIMESTAMP_MAX ? -TIMESTAMP_MAX : ticks;
}

/**
 * Returns the condition for the timestamps in an interval.
 * @param {{from: number, to: number}} interval whole milliseconds; both ends are included
 */
export function timeCondition({ from, to }) {
  return `time >= ${fromMs(from)} AND time <= ${fromMs(to + 1) - 1n}`;
}
