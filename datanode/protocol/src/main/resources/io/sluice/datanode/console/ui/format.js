/** @file Formats numbers, sizes and times for display. An unknown value is shown as a dash. */
import { splitTimestamp } from "../sql/timestamps.js";

/** @typedef {number | null | undefined} Amount */

export const UNKNOWN = "–";

const INTEGER = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const THREE_DIGITS = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
const VALUE_DIGITS = 6;
const HOUR_MS = 3_600_000;
const BYTE_UNITS = ["B", "kB", "MB", "GB", "TB", "PB"];

/**
 * Converts a value of a result to a number, for display or for sorting.
 * @param {string | null | undefined} text
 */
export function toNumber(text) {
  return text === null || text === undefined ? null : Number(text);
}

/** @param {Amount} value */
export function formatCount(value) {
  return typeof value === "number" ? INTEGER.format(value) : UNKNOWN;
}

/**
 * Rounds a FLOAT or DOUBLE to six significant digits, but keeps all digits before the decimal point.
 * Values of other types are returned as they are.
 * @param {string} text
 * @param {string} type
 */
export function formatValue(text, type) {
  const value = Number(text);
  if ((type !== "FLOAT" && type !== "DOUBLE") || !Number.isFinite(value)) {
    return text;
  }
  const isLarge = Math.abs(value) >= 10 ** VALUE_DIGITS && Math.abs(value) < 1e21;
  const rounded = isLarge ? Math.round(value) : Number(value.toPrecision(VALUE_DIGITS));
  return String(rounded);
}

/**
 * @param {number} count
 * @param {string} noun in the singular
 */
export function plural(count, noun) {
  return `${formatCount(count)} ${noun}${count === 1 ? "" : "s"}`;
}

/** @param {Amount} bytes */
export function formatBytes(bytes) {
  if (typeof bytes !== "number") {
    return UNKNOWN;
  }
  let unit = 0;
  let value = bytes;
  for (; value >= 999.5 && unit < BYTE_UNITS.length - 1; unit++) {
    value /= 1000;
  }
  return `${THREE_DIGITS.format(value)} ${BYTE_UNITS[unit]}`;
}

/** @param {Amount} bytesPerSecond */
export function formatRate(bytesPerSecond) {
  return typeof bytesPerSecond === "number" ? `${formatBytes(bytesPerSecond)}/s` : UNKNOWN;
}

/** @param {Amount} seconds */
export function formatDuration(seconds) {
  if (typeof seconds !== "number") {
    return UNKNOWN;
  }
  const total = Math.max(0, Math.round(seconds));
  const days = Math.floor(total / 86_400);
  const hours = Math.floor(total / 3600) % 24;
  const minutes = Math.floor(total / 60) % 60;
  const parts = [`${days} d`, `${hours} h`, `${minutes} min`, `${total % 60} s`];
  const first = [days, hours, minutes, 1].findIndex((value) => value > 0);
  return parts
    .slice(first, first + 2)
    .filter((part, i) => i === 0 || !part.startsWith("0"))
    .join(" ");
}

/** @param {Amount} ms */
export function formatAge(ms) {
  return typeof ms === "number" ? `${formatDuration(ms / 1000)} ago` : "never";
}

/** @param {number} ms */
export function formatElapsed(ms) {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${THREE_DIGITS.format(ms / 1000)} s`;
}

/** @param {number} ms */
export function formatLength(ms) {
  return ms < 1000 ? formatElapsed(ms) : formatDuration(ms / 1000);
}

/**
 * Formats a time as in `2026-03-01 08:00:00.250`, with its offset if the clocks show it twice. A time that is outside
 * the calendar remains a number.
 * @param {number} ms since 1970
 * @param {string} [zone] the browser's by default
 */
export function formatTime(ms, zone) {
  const offset = offsetMs(new Date(ms), zone);
  const local = new Date(ms + offset);
  if (Number.isNaN(local.getTime())) {
    return String(ms);
  }
  const isRepeated =
    offsetMs(new Date(ms - HOUR_MS), zone) > offset ||
    offsetMs(new Date(ms + HOUR_MS), zone) < offset;
  const suffix = isRepeated
    ? ` ${offset < 0 ? "-" : "+"}${new Date(Math.abs(offset)).toISOString().slice(11, 16)}`
    : "";
  return local.toISOString().replace("T", " ").replace("Z", suffix);
}

/**
 * Returns how far the clocks of a zone are ahead of UTC.
 * @param {Date} date
 * @param {string | undefined} timeZone
 */
function offsetMs(date, timeZone) {
  if (timeZone === undefined || Number.isNaN(date.getTime())) {
    return date.getTimezoneOffset() * -60_000;
  }
  const text = date.toLocaleDateString("en", { timeZone, timeZoneName: "longOffset" });
  const [, sign, hours = 0, minutes = 0, seconds = 0] =
    /GMT([+-])(\d+):(\d+)(?::(\d+))?/.exec(text) ?? [];
  return (
    (sign === "-" ? -1000 : 1000) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds))
  );
}

/**
 * Like {@link formatTime}, for a timestamp of a result, with all digits of the cluster's precision.
 * @param {string} timestamp
 * @param {string} [zone]
 */
export function formatTimestamp(timestamp, zone) {
  const { ms, digits } = splitTimestamp(timestamp);
  const shown = formatTime(ms, zone);
  return shown === String(ms) ? timestamp : shown.replace(/\.\d+/, (fraction) => fraction + digits);
}

/**
 * Like {@link formatTime}, without milliseconds.
 * @param {number} timestamp
 */
export function formatSecond(timestamp) {
  return formatTime(timestamp).replace(/\.\d+/, "");
}

/**
 * Reads a time that a SHOW statement has returned in the time zone UTC.
 * @param {string | null | undefined} text
 */
export function parseUtc(text) {
  return text ? Date.parse(`${text}Z`) : null;
}

/**
 * Formats a time that a SHOW statement has returned in the time zone UTC.
 * @param {string | null | undefined} text
 */
export function formatUtc(text) {
  const time = parseUtc(text);
  return time === null ? null : formatSecond(time);
}
