/** @file Reads a time range that the user has typed, in the browser's time zone. */

/** A single time stands for the range from this long before it until this long after it. */
const AROUND_MS = 15 * 60_000;

/** Tells the user what {@link parseTypedRange} accepts. */
export const TYPED_RANGE_HELP =
  'Type a time or a range, such as "Tuesday 03:10", "2026-03-03 08:00 to 09:30" or "now-2h to now".';

const WEEKDAYS = ["sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"];
const CLOCK = /(?:^|[\st])(\d{1,2}):(\d\d)(?::(\d\d)(?:\.(\d{1,3}))?)?(?:\s|$)/;
const OFFSET = /\s([+-])(\d\d):(\d\d)$/;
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
  let last = parseMoment(end, now, first.from);
  if (last && last.to < first.from && /^[\d:.]+$/.test(end)) {
    // As in "Monday 22:00 to 06:00".
    last = parseMoment(end, now, addDays(new Date(first.from), 1).getTime());
  }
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
  const offset = OFFSET.exec(text);
  if (offset) {
    const local = parseMoment(text.slice(0, offset.index), now, usualDay);
    const minutes = Number(`${offset[1]}1`) * (60 * Number(offset[2]) + Number(offset[3]));
    const time =
      local && local.from - (new Date(local.from).getTimezoneOffset() + minutes) * 60_000;
    return time === null ? null : { from: time, to: time };
  }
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
  const [hours = 0, minutes = 0, seconds = 0] = clock.slice(1, 4).map((part) => Number(part ?? 0));
  const time = day.setHours(hours, minutes, seconds, Number((clock[4] ?? "").padEnd(3, "0")));
  return hours < 24 && minutes < 60 && seconds < 60 ? { from: time, to: time } : null;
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

/**
 * Returns the offset that must follow a time which the clocks show twice, and otherwise "".
 * @param {number} time
 */
export function offsetIfRepeated(time) {
  const offset = (/** @type {number} */ at) => -new Date(at).getTimezoneOffset();
  const [own, hour] = [offset(time), 3_600_000];
  if (offset(time - hour) <= own && offset(time + hour) >= own) {
    return "";
  }
  const clock = new Date(Math.abs(own) * 60_000).toJSON()?.slice(11, 16);
  return clock ? ` ${own < 0 ? "-" : "+"}${clock}` : "";
}
