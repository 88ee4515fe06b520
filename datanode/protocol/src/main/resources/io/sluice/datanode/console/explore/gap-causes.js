/** @file Explains a gap from the series that record gaps, and from the outages of its edge. */
import { may } from "../app/access.js";
import { ifForbidden, selectRows } from "../app/api.js";
import { showRows } from "../fleet/view.js";
import { nodeName, quoteSuffix, quoteText, splitPath } from "../sql/quote.js";
import { timeCondition, toMs } from "../sql/timestamps.js";
import { formatLength, formatSecond, formatUtc, parseUtc } from "../ui/format.js";
import { loadLastPoints } from "./catalog.js";
import { siteOf } from "./sites.js";

/**
 * @typedef {import("./lines.js").Line} Line
 * @typedef {import("./trends.js").Gap} Gap
 * @typedef {{time: string, value: string}} Point
 */

const NO_CAUSE =
  'The source has recorded no cause, so it or its edge has probably stopped. Only if it sends nothing but changes, choose "Hold until next value", or run ALTER TIMESERIES with SET SAMPLING ON CHANGE.';

const [GOOD, STALE] = ["192", "500"];

/** Only this many points of a series within a gap are searched for its cause. */
const MARKS_MAX = 1000;

/**
 * @param {Line} line
 * @param {Gap} gap
 * @param {string} hold
 * @param {AbortSignal} signal
 */
export async function explain({ series: { path }, trend }, gap, hold, signal) {
  if (!gap.exact) {
    return "Zoom in to see when and why.";
  }
  const nodes = splitPath(path);
  // A number needs backquotes, but the name of its qualities has none.
  const bare = path.replace(/\.`(\d+)`$/, ".$1");
  const quality = bare.endsWith("`") ? `${bare.slice(0, -1)}@quality\`` : `${bare}@quality`;
  const above = (/** @type {string} */ name) =>
    nodes.slice(2).map((_node, i) => [...nodes.slice(0, -1 - i), name].join("."));
  const [before, qualities, online, shared] = await Promise.all([
    loadLastPoints([path], signal, Math.floor(gap.from)),
    loadMarks([quality], gap, signal),
    loadMarks(above("@online"), gap, signal),
    loadMarks(above("@quality"), gap, signal),
  ]);
  const value = before.points.get(path);
  const at = (/** @type {{time: string}} */ { time }) => formatSecond(Math.floor(toMs(time)));
  if (!value) {
    return "The series has no earlier value. It began later, or its older points were deleted or have expired.";
  }
  const follows = (/** @type {Point} */ { time }) => BigInt(time) >= BigInt(value.time);
  if (value.value === "NaN" && /^(FLOAT|DOUBLE)$/.test(value.type)) {
    return `The source reported NaN instead of a number at ${at(value)}.`;
  }
  const offline = online.find((point) => point.value === "false");
  const marks = qualities.filter((point) => point.value !== GOOD && follows(point));
  const kinds = marks.filter(
    (point, i) => marks.findIndex((one) => one.value === point.value) === i,
  );
  const ends = await Promise.all(kinds.map((point) => endsValue(point, path, signal)));
  const mark = kinds.find((_point, i) => ends[i]);
  const lost = shared.find((point) => point.value === STALE && follows(point));
  const causes = [
    offline && {
      point: offline,
      text: `The source went offline at ${at(offline)}, or its collector lost the connection.`,
    },
    mark && {
      point: mark,
      text:
        mark.value === STALE
          ? `The source reported that the value is stale, or that values were lost, at ${at(mark)}.`
          : `The source reported bad quality (${mark.value}) at ${at(mark)}.`,
    },
    lost && {
      point: lost,
      text: `MQTT messages may be missing from ${at(lost)}, because the node was down or lost the connection. The series is unknown until its next value.`,
    },
  ].filter((cause) => typeof cause === "object");
  // A later cause does not explain the time before it, so the earliest one counts.
  const start = (/** @type {Point} */ { time }) => Math.max(gap.from, toMs(time));
  const [first] = causes.sort((a, b) => start(a.point) - start(b.point));
  if (first) {
    return start(first.point) > gap.from
      ? `${first.text} Its last reading is from ${at(value)}.`
      : first.text;
  }
  if (trend.horizonMs <= gap.from) {
    const remedy = "If the collector or its edge is offline or behind, the rest arrives later.";
    return `The points after this time are not complete yet. ${(await edgeOutage(path, gap, signal)) ?? remedy}`;
  }
  if (hold === "auto" && trend.intervalMs > 0) {
    return `The last reading before it is from ${at(value)}, although the series usually has one every ${formatLength(trend.intervalMs)}. ${(await edgeOutage(path, gap, signal)) ?? NO_CAUSE}`;
  }
  return hold === "auto" || hold === "true"
    ? "Points were lost or removed here, or the source has recorded this gap in a series that you may not read."
    : `The last value before it is from ${at(value)}, and this view holds a value for at most ${hold}.`;
}

/**
 * Returns the points with which some series begin a gap, and those within it, the oldest first.
 * @param {string[]} paths
 * @param {Gap} gap
 * @param {AbortSignal} signal
 * @returns {Promise<Point[]>}
 */
async function loadMarks(paths, gap, signal) {
  const from = Math.floor(gap.from);
  const within = timeCondition({ from: from + 1, to: Math.ceil(gap.to) - 1 });
  /** @param {string} path */
  async function load(path) {
    const [before, later] = await Promise.all([
      loadLastPoints([path], signal, from),
      selectRows(`SELECT ${quoteSuffix(path)} FROM root RAW WHERE ${within} LIMIT ${MARKS_MAX}`, {
        signal,
      }),
    ]);
    return [
      ...before.points.values(),
      ...later.map(Object.values).map(([time, value]) => ({ time, value })),
    ];
  }
  const found = await Promise.all(paths.map((path) => load(path).catch(ifForbidden([]))));
  return found.flat().sort((a, b) => toMs(a.time) - toMs(b.time));
}

/**
 * Asks the node whether a series is unknown with a quality, because only the node knows the codes.
 * @param {Point} mark
 * @param {string} path
 * @param {AbortSignal} signal
 */
async function endsValue(mark, path, signal) {
  const sql = `SELECT ${quoteSuffix(path)} AS held FROM root HOLD WHERE time = ${mark.time}`;
  return (await selectRows(sql, { signal }))[0]?.held === null;
}

/**
 * Says whether the edge of a series was out of contact during a gap, if the user may know that.
 * @param {string} path
 * @param {Gap} gap
 * @param {AbortSignal} signal
 */
async function edgeOutage(path, gap, signal) {
  const statement = `SHOW SENDER OUTAGES ${quoteText(nodeName(siteOf(path)))}`;
  const outages = may("SHOW_PIPES") ? await showRows(statement, signal).catch(() => []) : [];
  const outage = outages.find(
    ({ Began, Ended }) =>
      (parseUtc(Began) ?? 0) < gap.to && (parseUtc(Ended) ?? Infinity) > gap.from,
  );
  if (!outage) {
    return null;
  }
  const period = outage.Ended
    ? `from ${formatUtc(outage.Began)} to ${formatUtc(outage.Ended)}`
    : `since ${formatUtc(outage.Began)}`;
  return `Its edge was out of contact ${period}. Readings that the edge has stored meanwhile arrive with its backlog, and the Fleet page shows how much is left.`;
}
