/** @file A line chart over time, with a tooltip and zooming by mouse. */
import { THEME_CHANGED } from "../app/theme.js";
import uPlot from "../lib/uplot.js";
import {
  axisStyle,
  AXIS_WIDTH,
  placement,
  scaleNames,
  sizeOf,
  timeAxis,
  valueAxis,
  zoomHook,
} from "./axes.js";
import { lineColor, swatch } from "./colors.js";
import { h, render } from "./dom.js";
import { formatTime, formatTimestamp } from "./format.js";

/**
 * @typedef {{from: number, to: number}} Interval Milliseconds since 1970.
 * @typedef {(number | null | undefined)[]} Values Null interrupts a line, and undefined does not.
 */

/**
 * @typedef {object} Line
 * @property {string} label
 * @property {number} color an index into the theme's palette
 * @property {Values} values
 * @property {string} [unit] lines with the same unit share an axis
 * @property {string} [quantity] stands in for a missing unit, unless that would take too many axes
 * @property {boolean} [binary] whether the values are 0 and 1, for false and true
 * @property {(index: number) => string} text the value as the tooltip shows it
 */

/**
 * @typedef {object} ChartOptions
 * @property {string} label describes the chart for screen readers
 * @property {string} [zone] of the time axis; the browser's by default
 * @property {(value: number) => string} [formatAmount] for amounts, whose axis starts at zero
 * @property {(interval: Interval | null) => void} [onZoom] null resets the zoom
 */

const BINARY = "binary";

export class Chart {
  /** The chart fills this element. */
  element;

  #options;
  #tooltip = h("div", { class: "tooltip", hidden: true });
  /** @type {uPlot | null} */
  #plot = null;
  /** @type {Line[]} */
  #lines = [];
  /**
   * The scale of each line.
   * @type {string[]}
   */
  #scales = [];
  /** @type {Interval} */
  #interval = { from: 0, to: 1 };
  /** @type {Map<number, string>} */
  #timestamps = new Map();

  /**
   * @param {ChartOptions} options
   * @param {AbortSignal} signal releases the chart
   */
  constructor(options, signal) {
    this.#options = options;
    this.element = h("div", { class: "chart", role: "img", "aria-label": options.label });
    const resizing = new ResizeObserver(() => this.#plot?.setSize(sizeOf(this.element)));
    resizing.observe(this.element);
    addEventListener(THEME_CHANGED, () => this.#plot?.redraw(false), { signal });
    signal.addEventListener("abort", () => {
      resizing.disconnect();
      this.#plot?.destroy();
    });
  }

  /**
   * @param {number[]} times ascending
   * @param {Line[]} lines
   * @param {Interval} interval the part of the time axis to show
   * @param {Map<number, string>} [timestamps] the exact ones for which the times stand
   */
  draw(times, lines, interval, timestamps = new Map()) {
    const scaleOf = scaleNames(lines.filter(({ binary }) => !binary));
    const scales = lines.map((line) => (line.binary ? BINARY : scaleOf(line)));
    if (layoutOf(lines, scales) !== layoutOf(this.#lines, this.#scales)) {
      this.#plot?.destroy();
      this.#plot = null;
    }
    this.#lines = lines;
    this.#scales = scales;
    this.#interval = interval;
    this.#timestamps = timestamps;
    /** @type {uPlot.AlignedData} */
    const data = [times, ...lines.map(({ values }) => values)];
    if (this.#plot) {
      this.#plot.setData(data);
    } else {
      this.#plot = new uPlot(this.#plotOptions(), data, this.element);
      this.#plot.over.append(this.#tooltip);
      this.#plot.over.ondblclick = () => this.#options.onZoom?.(null);
    }
  }

  /** @returns {uPlot.Options} */
  #plotOptions() {
    const { formatAmount, onZoom, zone } = this.#options;
    const scales = [...new Set(this.#scales)];
    return {
      ...sizeOf(this.element),
      ms: 1,
      ...(zone && { tzDate: (ms) => uPlot.tzDate(new Date(ms), zone) }),
      padding: [12, 20, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: Boolean(onZoom), setScale: false, dist: 4 } },
      scales: {
        x: { range: () => [this.#interval.from, this.#interval.to] },
        ...Object.fromEntries(scales.map((scale) => [scale, valueScale(scale, formatAmount)])),
      },
      axes: [
        timeAxis(),
        ...scales.map((scale) => {
          const [line, ...others] = this.#lines.filter((_line, i) => this.#scales[i] === scale);
          return {
            ...(scale === BINARY ? binaryAxis() : valueAxis(line?.unit, formatAmount)),
            ...placement(scale, scales, line && others.length === 0 ? colorOf(line) : undefined),
          };
        }),
      ],
      series: [{}, ...this.#lines.map((line, i) => this.#series(line, this.#scales[i]))],
      hooks: {
        setCursor: [(plot) => this.#showTooltip(plot)],
        setSelect: [zoomHook(onZoom)],
      },
    };
  }

  /**
   * @param {Line} line
   * @param {string | undefined} scale
   * @returns {uPlot.Series}
   */
  #series(line, scale) {
    const { formatAmount } = this.#options;
    return {
      scale,
      stroke: colorOf(line),
      fill: formatAmount && colorOf(line, "1f"),
      width: 1.25,
      ...(line.binary && { paths: uPlot.paths.stepped?.({ align: 1 }) }),
      points: { size: 4, fill: colorOf(line), space: 20, filter: isolatedPoints },
    };
  }

  /** @param {uPlot} plot */
  #showTooltip(plot) {
    const { idx: index, left = -1 } = plot.cursor;
    const time = typeof index === "number" ? plot.data[0][index] : undefined;
    this.#tooltip.hidden = time === undefined || left < 0;
    if (typeof index !== "number" || time === undefined) {
      return;
    }
    const entries = this.#lines.flatMap((line) => {
      const at = pointAt(line.values, index);
      return at < 0 ? [] : [{ line, at }];
    });
    const { zone } = this.#options;
    const timestamp = this.#timestamps.get(time);
    render(
      this.#tooltip,
      h(
        "time",
        {},
        timestamp ? formatTimestamp(timestamp, zone) : formatTime(Math.floor(time), zone),
      ),
      entries.map(({ line: { color, label, text }, at }) =>
        h("div", {}, swatch(color), h("span", {}, label), h("strong", {}, text(at))),
      ),
    );
    const onRight = left > plot.over.clientWidth / 2;
    this.#tooltip.style.left = `${left}px`;
    this.#tooltip.classList.toggle("flipped", onRight);
  }
}

/**
 * @param {Line} line
 * @param {string} [opacity] two hexadecimal digits
 */
function colorOf(line, opacity = "") {
  return () => lineColor(line.color) + opacity;
}

/**
 * Describes what uPlot cannot change in an existing plot.
 * @param {Line[]} lines
 * @param {string[]} scales
 */
function layoutOf(lines, scales) {
  return JSON.stringify([lines.map(({ color }) => color), scales]);
}

/**
 * Returns the index of the point from which a line runs through a position, or -1 if the line is interrupted there.
 * @param {Values} values
 * @param {number} index
 */
function pointAt(values, index) {
  const before = values.findLastIndex((value, i) => i <= index && value !== undefined);
  const after = values.find((value, i) => i >= index && value !== undefined);
  return typeof values[before] === "number" && typeof after === "number" ? before : -1;
}

/**
 * @param {string} scale
 * @param {ChartOptions["formatAmount"]} formatAmount
 * @returns {uPlot.Scale}
 */
function valueScale(scale, formatAmount) {
  if (scale === BINARY) {
    return { range: [-0.2, 1.2] };
  }
  return formatAmount ? { range: (_plot, _min, max) => [0, Math.max(max * 1.15, 3)] } : {};
}

/** @returns {uPlot.Axis} */
function binaryAxis() {
  return {
    ...axisStyle(),
    size: AXIS_WIDTH,
    splits: () => [0, 1],
    values: () => ["false", "true"],
  };
}

/**
 * Chooses the points to mark where there are too many to mark all: those that no line reaches.
 * @param {uPlot} plot
 * @param {number} series
 * @param {boolean} markAll
 */
function isolatedPoints(plot, series, markAll) {
  if (markAll) {
    return null;
  }
  const values = plot.data[series] ?? [];
  const defined = [...values.keys()].filter((i) => values[i] !== undefined);
  const isGap = (/** @type {number} */ n) => typeof values[defined[n] ?? -1] !== "number";
  return defined.filter((_i, n) => !isGap(n) && isGap(n - 1) && isGap(n + 1));
}
