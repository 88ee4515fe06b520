/** @file The axes of charts over time, and which lines share one. */
import { themeColor } from "./colors.js";

/**
 * @typedef {import("../lib/uplot.js").default.Axis} Axis
 * @typedef {object} Measured
 * @property {number} color
 * @property {string} [unit] lines with the same unit share an axis
 * @property {string} [quantity] stands in for a missing unit, unless that would take too many axes
 */

export const FONT = "11px Inter, system-ui, sans-serif";

/** The width of a value axis with short labels. */
export const AXIS_WIDTH = 60;

/** The height of the time axis. */
export const TIME_AXIS_HEIGHT = 40;

/** If the lines without a unit have more quantities than this, they all share one axis. */
const QUANTITIES_MAX = 3;

const AXIS_NUMBER = new Intl.NumberFormat("en", { maximumSignificantDigits: 15 });
const [RIGHT, LEFT] = [1, 3];
const [SECOND, MINUTE, DAY] = [1000, 60_000, 86_400_000];

/** For each tick spacing: the label, and the labels at the start of a year, month, day, hour, minute and second. */
const TIME_LABELS = [
  [365 * DAY, "{YYYY}", null, null, null, null, null, null, 1],
  [28 * DAY, "{MMM}", "\n{YYYY}", null, null, null, null, null, 1],
  [DAY, "{MMM} {D}", "\n{YYYY}", null, null, null, null, null, 1],
  [MINUTE, "{HH}:{mm}", "\n{MMM} {D}", null, "\n{MMM} {D}", null, null, null, 1],
  [SECOND, "{HH}:{mm}:{ss}", "\n{MMM} {D}", null, "\n{MMM} {D}", null, null, null, 1],
  [1, "{ss}.{fff}", "\n{HH}:{mm}", null, "\n{HH}:{mm}", null, "\n{HH}:{mm}", null, 1],
];

/**
 * Returns a function that names the scale of each of these lines.
 * @param {Measured[]} lines
 * @returns {(line: Measured) => string}
 */
export function scaleNames(lines) {
  const quantities = new Set(lines.filter(({ unit }) => !unit).map(({ quantity }) => quantity));
  return ({ unit, quantity = "" }) =>
    unit ? `unit ${unit}` : `quantity ${quantities.size > QUANTITIES_MAX ? "" : quantity}`;
}

/** @returns {Axis} */
export function axisStyle() {
  return {
    font: FONT,
    stroke: () => themeColor("text-muted"),
    grid: { stroke: () => themeColor("grid"), width: 1 },
    ticks: { show: false },
  };
}

/** @returns {Axis} */
export function timeAxis() {
  return { ...axisStyle(), space: 84, size: TIME_AXIS_HEIGHT, values: TIME_LABELS };
}

/**
 * Returns what places the axis of a scale among the others, and tells them apart.
 * @param {string} scale
 * @param {string[]} scales
 * @param {(() => string) | undefined} stroke the color of the scale's only line
 * @returns {Axis}
 */
export function placement(scale, scales, stroke) {
  const index = scales.indexOf(scale);
  const quantity = /^quantity (.+)/s.exec(scale)?.[1];
  return {
    scale,
    side: index % 2 === 0 ? LEFT : RIGHT,
    ...(index > 0 && { grid: { show: false } }),
    ...(scales.length > 1 && quantity && { label: quantity, labelFont: FONT, labelSize: 16 }),
    ...(scales.length > 1 && stroke && { stroke }),
  };
}

/**
 * @param {string | undefined} unit
 * @param {(value: number) => string} [format]
 * @returns {Axis}
 */
export function valueAxis(unit, format = formatNumber) {
  return {
    ...axisStyle(),
    space: 26,
    values: (_plot, ticks) => ticks.map((tick) => `${format(tick)} ${unit ?? ""}`.trim()),
    size: (_plot, labels) =>
      Math.max(AXIS_WIDTH, ...(labels ?? []).map(({ length }) => 16 + 7 * length)),
  };
}

/** @param {number} value */
export function formatNumber(value) {
  const magnitude = Math.abs(value);
  const extreme = magnitude >= 1e15 || (magnitude > 0 && magnitude < 1e-6);
  return extreme ? Number(value.toPrecision(15)).toExponential() : AXIS_NUMBER.format(value);
}

/**
 * Returns the hook that reports the whole milliseconds across which the user has dragged.
 * @param {((interval: {from: number, to: number}) => void) | undefined} onZoom
 * @returns {(plot: import("../lib/uplot.js").default) => void}
 */
export function zoomHook(onZoom) {
  return (plot) => {
    const { left, width } = plot.select;
    plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
    if (width > 0) {
      onZoom?.({
        from: Math.floor(plot.posToVal(left, "x")),
        to: Math.ceil(plot.posToVal(left + width, "x")),
      });
    }
  };
}

/**
 * Returns the size of a plot that fills an element.
 * @param {HTMLElement} element
 */
export function sizeOf({ clientWidth, clientHeight }) {
  return { width: Math.max(clientWidth, 200), height: Math.max(clientHeight, 80) };
}
