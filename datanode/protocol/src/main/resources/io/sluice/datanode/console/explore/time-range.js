/** @file The time range of the charts: a preset that follows the clock or the data, or a fixed interval. */
import { iconButton, segments } from "../ui/controls.js";
import { h } from "../ui/dom.js";
import { formatSecond, formatTime } from "../ui/format.js";
import { parseTypedRange, TYPED_RANGE_HELP } from "./typed-range.js";

/**
 * @typedef {import("../ui/chart.js").Interval} Interval
 * @typedef {string | Interval} TimeRange The name of a preset, or a fixed interval.
 */

/** The preset that covers all points. */
export const ALL = "All";

/** The preset for series that are being written. */
export const RECENT = "15m";

const MINUTE = 60_000;
const INTERVAL_MS_MIN = 10;
const FIELD_CHARS_MIN = 30;

/** The largest timestamp that a browser can convert to a date. */
const TIME_MAX = 8.64e15;

/** The length of each preset that ends now. */
export const PRESETS = new Map([
  ["5m", 5 * MINUTE],
  [RECENT, 15 * MINUTE],
  ["1h", 60 * MINUTE],
  ["6h", 360 * MINUTE],
  ["24h", 1440 * MINUTE],
  ["7d", 7 * 1440 * MINUTE],
  ["30d", 30 * 1440 * MINUTE],
  ["1y", 365 * 1440 * MINUTE],
]);

/**
 * Returns an interval of whole milliseconds that a chart can show.
 * @param {number} from
 * @param {number} to
 * @returns {Interval}
 */
export function interval(from, to) {
  const padding = Math.max(0, INTERVAL_MS_MIN - (to - from)) / 2;
  const clamp = (/** @type {number} */ time) =>
    Math.max(-TIME_MAX, Math.min(TIME_MAX, Math.round(time)));
  return { from: clamp(from - padding), to: clamp(to + padding) };
}

/**
 * Reads a range from the URL. Returns null for anything else.
 * @param {string | null} text
 * @returns {TimeRange | null}
 */
export function parseRange(text) {
  const [, from, to] = /^(-?\d{1,16})_(-?\d{1,16})$/.exec(text ?? "") ?? [];
  if (from && to && Number(from) < Number(to)) {
    return interval(Number(from), Number(to));
  }
  return text === ALL || PRESETS.has(text ?? "") ? text : null;
}

/** @param {TimeRange} range */
export function rangeText(range) {
  return typeof range === "string" ? range : `${range.from}_${range.to}`;
}

/**
 * Returns the buttons that choose, move and zoom the range.
 * @param {TimeRange | null} range
 * @param {Interval | undefined} shown the interval that the range currently stands for
 * @param {(range: TimeRange) => void} onChange
 */
export function rangeControls(range, shown, onChange) {
  /**
   * @param {import("../ui/icons.js").IconName} symbol
   * @param {string} label
   * @param {number} moveFrom how far the start moves, as a fraction of the length
   * @param {number} moveTo the same for the end
   */
  function mover(symbol, label, moveFrom, moveTo) {
    const { from, to } = (typeof range === "object" && range) || shown || { from: 0, to: 0 };
    const moved = interval(from + (to - from) * moveFrom, to + (to - from) * moveTo);
    return iconButton(symbol, label, () => onChange(moved), !shown);
  }

  const preset = typeof range === "string" ? range : undefined;
  return [
    shown && preset && h("span", { class: "live", "data-key": "live" }, "Live"),
    h(
      "div",
      { class: "row tight movers" },
      mover("left", "Earlier", -0.5, -0.5),
      mover("minus", "Zoom out", -0.5, 0.5),
      mover("plus", "Zoom in", 0.25, -0.25),
      mover("right", "Later", 0.5, 0.5),
    ),
    segments("Time range", [...PRESETS.keys(), ALL], preset, onChange),
  ];
}

/**
 * Returns an interval as the user can type it. The end has no date if it is that of the start.
 * @param {Interval} interval
 */
function intervalText({ from, to }) {
  const [first = "", last = ""] = [from, to].map((time) =>
    to - from < MINUTE ? formatTime(time) : formatSecond(time),
  );
  const [day, , offset] = first.split(" ");
  // After an offset, a time without a day would need one too.
  return `${first} to ${offset ? last : last.replace(`${day} `, "")}`;
}

/** The field that shows a fixed range, and in which the user can type one. */
export class RangeField {
  #input = h("input", {
    name: "range",
    "aria-label": "Time or time range",
    placeholder: "Go to a time, such as Tuesday 03:10",
    autocomplete: "off",
    enterkeyhint: "go",
  });
  element = h("form", { class: "range" }, this.#input);

  /** @param {(range: TimeRange) => void} onChange */
  constructor(onChange) {
    this.#input.oninput = () => this.#input.setCustomValidity("");
    this.element.onsubmit = (event) => {
      event.preventDefault();
      const typed = parseTypedRange(this.#input.value, Date.now());
      if (typed) {
        onChange(interval(typed.from, typed.to));
      } else {
        this.#input.setCustomValidity(TYPED_RANGE_HELP);
        this.#input.reportValidity();
      }
    };
  }

  /** @param {TimeRange | null} range */
  show(range) {
    this.#input.value = range && typeof range === "object" ? intervalText(range) : "";
    this.#input.size = Math.max(FIELD_CHARS_MIN, this.#input.value.length);
    this.#input.setCustomValidity("");
  }
}
