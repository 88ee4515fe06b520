/** @file Builds the data link that returns the series and the time range of a chart as a table. */
import { browserZone } from "../app/api.js";
import { ALL } from "./time-range.js";
import { addDays } from "./typed-range.js";

/**
 * @typedef {object} Shown What a chart shows.
 * @property {string[]} sources its paths and patterns
 * @property {import("./time-range.js").TimeRange} range
 * @property {import("../ui/chart.js").Interval} interval for which the range stands at the moment
 * @property {string} hold
 * @property {number} now by the server's clock, when the chart was loaded
 */

/**
 * @typedef {object} TableOptions
 * @property {string} every a key of {@link WINDOWS}, or "" for all readings
 * @property {string[]} functions
 * @property {boolean} wide
 * @property {boolean} decimalComma
 * @property {boolean} isFile whether the table is downloaded once, and not refreshed
 */

const DAY_MS = 86_400_000;

/** Series count as live for as long after their last point as they have lasted, and at least for this long. */
const LIVE_MS_MIN = 3_600_000;

/** The clock of a source can be this far ahead. */
const AHEAD_MS_MAX = 60_000;

/** The lengths of windows in ascending order, by the parameter `every`. */
export const WINDOWS = new Map([
  ["1s", { text: "Second", ms: 1000 }],
  ["10s", { text: "10 seconds", ms: 10_000 }],
  ["1m", { text: "Minute", ms: 60_000 }],
  ["5m", { text: "5 minutes", ms: 300_000 }],
  ["15m", { text: "15 minutes", ms: 900_000 }],
  ["hour", { text: "Hour", ms: 3_600_000 }],
  ["day", { text: "Day", ms: DAY_MS }],
]);

/**
 * Returns the start of the window that contains a time, in the browser's time zone.
 * @param {number} time
 * @param {number} lengthMs
 */
function windowStart(time, lengthMs) {
  if (lengthMs === DAY_MS) {
    return new Date(time).setHours(0, 0, 0, 0);
  }
  const offsetMs = new Date(time).getTimezoneOffset() * 60_000;
  return Math.floor((time - offsetMs) / lengthMs) * lengthMs + offsetMs;
}

/**
 * Widens an interval to whole windows, so that the first and the last row are like the others. Its end is excluded.
 * @param {import("../ui/chart.js").Interval} interval
 * @param {string} every
 */
export function wholeWindows({ from, to }, every) {
  const lengthMs = WINDOWS.get(every)?.ms;
  if (lengthMs === undefined) {
    return { from, to: to + 1 };
  }
  const last = windowStart(to - 1, lengthMs);
  return {
    from: windowStart(from, lengthMs),
    to: lengthMs === DAY_MS ? addDays(new Date(last), 1).getTime() : last + lengthMs,
  };
}

/**
 * Returns whether the link of a chart has no end. That of all points would otherwise miss the later ones.
 * @param {Shown} shown
 */
export function followsClock({ range, interval: { from, to }, now }) {
  return range === ALL
    ? to < now + AHEAD_MS_MAX && now - to < Math.max(to - from, LIVE_MS_MIN)
    : typeof range === "string";
}

/**
 * Returns the part of a link after `/data/`.
 * @param {Shown} shown
 * @param {TableOptions} options
 */
export function dataLink(shown, { every, functions, wide, decimalComma, isFile }) {
  const { sources, range, interval, hold } = shown;
  const [from = "", to = ""] = Object.values(wholeWindows(interval, every)).map(
    (time) => new Date(time).toJSON() ?? String(time),
  );
  const isGrowing = !isFile && followsClock(shown);
  const isRelative = typeof range === "string" && range !== ALL;
  const parameters = {
    from: isRelative ? `-${range}` : from,
    ...(!isRelative && !isGrowing && { to }),
    ...(every && { every, functions: functions.join(",") }),
    ...(every && wide && { layout: "wide" }),
    // A changed title would break the program that refreshes a link.
    ...(every && isFile && { mark_held: "true" }),
    hold,
    zone: browserZone(),
    ...(decimalComma && { decimal: "comma" }),
    spreadsheet: "true",
  };
  const query = [...sources.map((path) => ["series", path]), ...Object.entries(parameters)].map(
    ([name, value = ""]) =>
      `${name}=${encodeURIComponent(value).replace(/%(?:2F|3A|2C)/g, decodeURIComponent)}`,
  );
  return `${every ? "windows" : "readings"}.csv?${query.join("&")}`;
}
