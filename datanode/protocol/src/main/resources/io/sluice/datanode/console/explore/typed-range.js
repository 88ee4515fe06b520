/** @file Reads a time range that the user has typed, in the browser's time zone. */

/** A single time stands for the range from this long before it until this long after it. */
const AROUND_MS = 15 * 60_000;

/** Tells the user what {@link parseTypedRange} accepts. */
export const TYPED_RANGE_HELP =
  'Type a time or a range, such as "Tuesday 03:10", "2026-03-03 08:00 to 09:30" or "now-2h to now".';

const WEEKDAYS = ["sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"];

/** A time of day, and its optional zone: UTC, or the sign, hours and minutes of an offset. */
const CLOCK =
  /(?:^|[\st])(\d{1,2}):(\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)?(?:\s*(z|utc|([+-])(0\d|1[0-4]):?([0-5]\d)))?(?:\s|$)/;

/** Two times with a hyphen, as in `08:00-09:30`, are a range. Only ISO 8601 has an offset there. */
const HYPHEN = /((?:^|\s)\d{1,2}:[\d:.,]+)(?:-|\s+-\s+)(?=\d{1,2}:)/;
const RELATIVE = /^now(?:\s*-\s*(\d{1,6})([smhd]))?$/;

/** @type {Record<string, number>} */
const UNIT_MS = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/**
 * Reads a time such as `Tuesday 03:10`, a day such as `2026-03-03`, or two of them with `to` between them.
 * @param {string} text
 * @param {number} now
 * @returns {import("../ui/chart.js").Interval | null} null if the text is not a range
 */
export function parseTypedRange(text, now) {
  if (/\dM\b/.test(text)) {
    // In lower case, six months would become six minutes.
    return null;
  }
  const [start = "", end, ...rest] = text
    .trim()
    .toLowerCase()
    .replace(HYPHEN, "$1 to ")
    .split(/\s+to\s+/);
  let first = parseMoment(start, now, now);
  if (first && first.from > now && /\b(?:mon|tue|wed|thu|fri|sat|sun)/.test(start)) {
    // On Monday afternoon, "Monday 22:00" is a week ago.
    first = parseMoment(start, addDays(new Date(now), -1).getTime(), now);
  }
  if (!first || rest.length > 0) {
    return null;
  }
  if (end === undefined) {
    return first.from < first.to
      ? first
      : { from: first.from - AROUND_MS, to: first.to + AROUND_MS };
  }
  const isClock = /^\d{1,2}:/.test(end);
  if (isClock && CLOCK.exec(start)?.[5] && !CLOCK.exec(end)?.[5]) {
    // The end could be in either zone.
    return null;
  }
  // A time without a day is the next such time, as in "Monday 22:00 to 06:00".
  const { from } = first;
  const last = (isClock ? [-1, 0, 1] : [0])
    .map((days) => parseMoment(end, now, addDays(new Date(from), days).getTime()))
    .find((moment) => moment && moment.to >= from);
  return last && first.from < last.to ? { from: first.from, to: last.to } : null;
}

/**
 * Returns a whole day, or for a time an interval without length.
 * @param {string} text
 * @param {number} now
 * @param {number} usualDay a time on the day that applies if the text names none
 * @returns {import("../ui/chart.js").Interval | null}
 */
function parseMoment(text, now, usualDay) {
  const relative = RELATIVE.exec(text);
  if (relative) {
    const time = now - Number(relative[1] ?? 0) * (UNIT_MS[relative[2] ?? ""] ?? 0);
    return { from: time, to: time };
  }
  const clock = CLOCK.exec(text);
  const dayText = text
    .replace(CLOCK, " ")
    .replace(/\b(?:at|on)\b/g, "")
    .trim();
  const day = clock && dayText === "" ? new Date(usualDay) : parseDay(dayText, now);
  if (!day) {
    return null;
  }
  if (!clock) {
    return { from: day.setHours(0, 0, 0, 0), to: addDays(day, 1).getTime() - 1 };
  }
  const time = timeOn(day, clock);
  return time === null ? null : { from: time, to: time };
}

/**
 * @param {Date} day
 * @param {RegExpExecArray} clock a match of {@link CLOCK}
 */
function timeOn(day, clock) {
  const [hours = 0, minutes = 0, seconds = 0] = clock.slice(1, 4).map((part) => Number(part ?? 0));
  const [fraction = "", zone, sign = "+", zoneHours = 0, zoneMinutes = 0] = clock.slice(4);
  const ms = Number(fraction.padEnd(3, "0").slice(0, 3));
  const isEndOfDay = hours === 24 && minutes + seconds + ms === 0;
  if ((hours > 23 && !isEndOfDay) || minutes > 59 || seconds > 59) {
    return null;
  }
  if (!zone) {
    return day.setHours(hours, minutes, seconds, ms);
  }
  const ahead = Number(`${sign}1`) * (60 * Number(zoneHours) + Number(zoneMinutes));
  return Date.UTC(
    day.getFullYear(),
    day.getMonth(),
    day.getDate(),
    hours,
    minutes - ahead,
    seconds,
    ms,
  );
}

/**
 * A weekday stands for the most recent one, which may be today.
 * @param {string} text
 * @param {number} now
 */
function parseDay(text, now) {
  if (/^\d{4}-\d\d-\d\d$/.test(text)) {
    const date = new Date(`${text}T00:00`);
    return date.getDate() === Number(text.slice(-2)) ? date : null;
  }
  const today = new Date(now);
  const weekday = WEEKDAYS.findIndex((name) => text.length >= 3 && name.startsWith(text));
  const daysAgo =
    weekday < 0 ? ["today", "yesterday"].indexOf(text) : (today.getDay() - weekday + 7) % 7;
  return daysAgo < 0 ? null : addDays(today, -daysAgo);
}

/**
 * @param {Date} date
 * @param {number} days
 */
export function addDays(date, days) {
  return new Date(new Date(date).setDate(date.getDate() + days));
}
