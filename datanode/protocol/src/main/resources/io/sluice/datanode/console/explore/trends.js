/** @file Loads the lines of a chart, and finds their gaps. */
import { sendLoggedIn } from "../app/api.js";
import { plotValue } from "../query/values.js";
import { tickMs } from "../sql/timestamps.js";

/** @typedef {import("../ui/chart.js").Interval} Interval */

/**
 * A stretch of a line. Its times are positions in the chart, and `to` is excluded. Values are also kept as text,
 * for the precision of 64-bit integers.
 * @typedef {object} Span
 * @property {number} from
 * @property {number} to
 * @property {string} firstTimestamp
 * @property {string} lastTimestamp
 * @property {string} min
 * @property {string} max
 * @property {number | null} low null if no value in it is a finite number
 * @property {number | null} high
 * @property {number | null} level the value at its end
 * @property {number} unknownMs
 * @property {boolean} continues whether it directly follows the previous span, and both are completely known
 */

/**
 * A time in which a value is unknown, or which contains `ms` of such time.
 * @typedef {object} Gap
 * @property {number} from
 * @property {number} to
 * @property {number} ms
 * @property {boolean} exact whether all of it is unknown
 * @property {boolean} [beganEarlier] whether the start of the chart cuts it
 * @property {"now" | "later"} [continues] if the present or the end of the chart cuts it
 */

/**
 * @typedef {object} Trend
 * @property {string} type
 * @property {number} intervalMs the usual time between two readings, or 0 if there is none
 * @property {boolean} onChange whether values are sent on change, and not sampled
 * @property {string} samplingSetBy who has said so
 * @property {boolean} collected whether a collector says how far the series is known
 * @property {number} horizonMs the position up to which the series has been collected and delivered
 * @property {number | null} points null for states
 * @property {string | null} refusal why the line is missing
 * @property {Span[]} spans
 * @property {Gap[]} gaps
 */

/** The newest values are under way, or wait for the next heartbeat, which is no gap. */
const USUAL_DELAY_MS = 45_000;

/** Positions are rounded to about 250 ns. */
const ROUNDING_MS = 0.001;

/**
 * Returns the lines of those series that exist.
 * @param {string[]} paths
 * @param {object} options
 * @param {Interval} options.interval both ends are included
 * @param {number} options.shiftMs how much earlier the values are than their positions
 * @param {number} options.windows
 * @param {string} options.hold
 * @param {number} options.now
 * @param {AbortSignal} signal
 * @returns {Promise<Map<string, Trend>>}
 */
export async function loadTrends(paths, { interval, shiftMs, windows, hold, now }, signal) {
  if (paths.length === 0) {
    return new Map();
  }
  const [from, to] = [interval.from - shiftMs, interval.to - shiftMs];
  const answer = await sendLoggedIn("trends", {
    body: { series: paths, from, to, windows, hold },
    signal,
  });
  return new Map(
    Object.entries(answer.series).map(([path, trend]) => {
      const spans = toSpans(trend.spans, shiftMs);
      // The time before the first point of a series is no gap.
      const start = trend.beganEarlier ? interval.from : (spans[0]?.from ?? interval.to);
      const gaps = trend.refusal
        ? []
        : findGaps(spans, { ...interval, from: start }, now + shiftMs).map((gap) => ({
            ...gap,
            beganEarlier: gap.from <= interval.from,
          }));
      const intervalMs = Number(trend.interval) * tickMs();
      const horizonMs = Number(trend.horizon) * tickMs() + shiftMs;
      return [path, { ...trend, intervalMs, horizonMs, spans, gaps }];
    }),
  );
}

/**
 * @param {[string, string, string, string, string, number][]} rows
 * @param {number} shiftMs
 */
function toSpans(rows, shiftMs) {
  const tick = tickMs();
  /** @type {Span[]} */
  const spans = [];
  for (const [firstTimestamp, lastTimestamp, min, max, end, unknown] of rows) {
    const previous = spans.at(-1);
    const from = Number(firstTimestamp) * tick + shiftMs;
    const finite = [min, max, end].map(plotValue).filter((value) => value !== null);
    spans.push({
      from,
      to: (Number(lastTimestamp) + 1) * tick + shiftMs,
      firstTimestamp,
      lastTimestamp,
      min,
      max,
      low: finite.length > 0 ? Math.min(...finite) : null,
      high: finite.length > 0 ? Math.max(...finite) : null,
      level: plotValue(end),
      unknownMs: unknown * tick,
      continues: previous?.unknownMs === 0 && unknown === 0 && from - previous.to < ROUNDING_MS,
    });
  }
  return spans;
}

/**
 * @param {Span[]} spans
 * @param {Interval} interval
 * @param {number} now
 */
function findGaps(spans, interval, now) {
  const end = Math.min(interval.to, now);
  /** @type {Gap[]} */
  const gaps = [];
  /** @type {(from: number, to: number, ms: number) => void} */
  const add = (from, to, ms) => {
    const previous = gaps.at(-1);
    const exact = ms > to - from - ROUNDING_MS;
    if (from >= end || ms < Math.min(ROUNDING_MS, tickMs())) {
      return;
    }
    // A point is known at its instant even while its source is offline.
    if (previous?.exact && exact && from - previous.to < tickMs() + ROUNDING_MS) {
      Object.assign(previous, { to, ms: to - previous.from });
    } else {
      gaps.push({ from, to, ms, exact });
    }
  };
  let covered = interval.from;
  for (const { from, to, unknownMs } of spans) {
    if (from - covered >= ROUNDING_MS) {
      add(covered, Math.min(from, end), Math.min(from, end) - covered);
    }
    add(from, to, unknownMs);
    covered = to;
  }
  add(covered, end, end - covered);
  const last = gaps.at(-1);
  if (last && last.to >= end) {
    last.continues = end === now ? "now" : "later";
  }
  return gaps.filter(({ from, to }) => to < now || now - from > USUAL_DELAY_MS);
}

/**
 * Returns those of some ascending stretches that touch a range of positions.
 * @template {{from: number, to: number}} T
 * @param {T[]} stretches
 * @param {number} from
 * @param {number} to
 */
export function touching(stretches, from, to) {
  return stretches.filter((stretch) => stretch.to > from && stretch.from <= to);
}
