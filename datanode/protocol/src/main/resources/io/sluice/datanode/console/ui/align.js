/** @file Puts series with different timestamps on one time axis, and finds their gaps. */

/** By default, a gap is a distance between two points that is more than this many times the usual one. */
const GAP_FACTOR = 10;

/**
 * Returns the common times, and for each series and time its point. Where a series has no point, the entry is null
 * within a gap, and undefined where its line continues.
 * @template {{time: number}} P
 * @param {P[][]} series the points of each, in ascending order of time
 * @param {number} [step] if given, every longer distance is a gap
 * @returns {{times: number[], aligned: (P | null | undefined)[][]}}
 */
export function alignSeries(series, step) {
  const marked = series.map((points) => withGaps(points, step));
  const times = [...new Set(marked.flatMap((entries) => [...entries.keys()]))].sort(
    (a, b) => a - b,
  );
  const aligned = marked.map((entries) => {
    let inGap = false;
    return times.map((time) => {
      const entry = entries.get(time);
      inGap = entry ? entry.gapFollows : inGap;
      return entry?.point ?? (inGap ? null : undefined);
    });
  });
  return { times, aligned };
}

/**
 * Returns the points by time, with an entry without a point in the middle of each gap.
 * @template {{time: number}} P
 * @param {P[]} points
 * @param {number | undefined} step
 */
function withGaps(points, step) {
  const distances = points.map(({ time }, i) => (points[i + 1]?.time ?? time) - time);
  const usual = distances.toSorted((a, b) => a - b)[Math.floor(distances.length / 2)] ?? 0;
  /** @type {Map<number, {point?: P, gapFollows: boolean}>} */
  const entries = new Map();
  for (const [i, point] of points.entries()) {
    const distance = distances[i] ?? 0;
    const gapFollows = distance > (step ?? GAP_FACTOR * usual);
    entries.set(point.time, { point, gapFollows });
    if (gapFollows) {
      entries.set(point.time + distance / 2, { gapFollows });
    }
  }
  return entries;
}
