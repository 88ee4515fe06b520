/** @file A line chart over time, with a tooltip and zooming by mouse. */
import { THEME_CHANGED } from "../app/theme.js";
import uPlot from "../lib/uplot.js";
import { h, render } from "./dom.js";
import { formatTime } from "./format.js";

/**
 * @typedef {{from: number, to: number}} Interval Milliseconds since 1970.
 * @typedef {(number | null | undefined)[]} Values Null interrupts a line, and undefined does not.
 */

/**
 * @typedef {object} Line
 * @property {string} label
 * @property {number} color an index into the theme's palette
 * @property {Values} values
 * @property {Values} [lows] if present, the area between `lows` and `values` is filled
 * @property {(index: number) => string} text the value as the tooltip shows it
 */

/**
 * @typedef {object} ChartOptions
 * @property {string} label describes the chart for screen readers
 * @property {(value: number) => string} [formatAmount] for amounts, whose axis starts at zero
 * @property {boolean} [binary] whether the values are 0 and 1, for false and true
 * @property {(interval: Interval | null) => void} [onZoom] null resets the zoom
 */

/** The number of colors in the theme's palette. */
export const COLORS = 8;

const FONT = "11px Inter, system-ui, sans-serif";
const AXIS_NUMBER = new Intl.NumberFormat("en", { maximumSignificantDigits: 15 });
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

/** @param {string} name */
function themeColor(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

/** @param {number} color */
export function swatch(color) {
  return h("span", { class: `swatch color-${color % COLORS}` });
}

export class Chart {
  /** The chart fills this element. */
  element;

  #options;
  #tooltip = h("div", { class: "tooltip", hidden: true });
  /** @type {uPlot | null} */
  #plot = null;
  /** @type {Line[]} */
  #lines = [];
  /** @type {Interval} */
  #interval = { from: 0, to: 1 };

  /**
   * @param {ChartOptions} options
   * @param {AbortSignal} signal releases the chart
   */
  constructor(options, signal) {
    this.#options = options;
    this.element = h("div", { class: "chart", role: "img", "aria-label": options.label });
    const resizing = new ResizeObserver(() => this.#plot?.setSize(this.#size()));
    resizing.observe(this.element);
    addEventListener(THEME_CHANGED, () => this.#plot?.redraw(false), { signal });
    signal.addEventListener("abort", () => {
      resizing.disconnect();
      this.#plot?.destroy();
    });
  }

  /**
   * @param {number[]} times ascending
   * @param {Line[]} lines the same lines in every call, with new values
   * @param {Interval} interval the part of the time axis to show
   */
  draw(times, lines, interval) {
    this.#lines = lines;
    this.#interval = interval;
    /** @type {uPlot.AlignedData} */
    const data = [
      times,
      ...lines.flatMap(({ values, lows }) => (lows ? [values, lows] : [values])),
    ];
    if (this.#plot) {
      this.#plot.setData(data);
    } else {
      this.#plot = new uPlot(this.#plotOptions(), data, this.element);
      this.#plot.over.append(this.#tooltip);
      this.#plot.over.ondblclick = () => this.#options.onZoom?.(null);
    }
  }

  #size() {
    return {
      width: Math.max(this.element.clientWidth, 200),
      height: Math.max(this.element.clientHeight, 100),
    };
  }

  /** @returns {uPlot.Options} */
  #plotOptions() {
    const { formatAmount, binary, onZoom } = this.#options;
    /** @type {uPlot.Series[]} */
    const series = [{}];
    /** @type {uPlot.Band[]} */
    const bands = [];
    for (const line of this.#lines) {
      series.push(this.#series(line));
      if (line.lows) {
        series.push(this.#series(line));
        bands.push({ series: [series.length - 2, series.length - 1], fill: colorOf(line, "80") });
      }
    }
    return {
      ...this.#size(),
      ms: 1,
      padding: [12, 20, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: Boolean(onZoom), setScale: false, dist: 4 } },
      scales: {
        x: { range: () => [this.#interval.from, this.#interval.to] },
        y: valueScale(this.#options),
      },
      axes: [
        { ...axisStyle(), space: 84, size: 40, values: TIME_LABELS },
        binary ? binaryAxis() : valueAxis(formatAmount),
      ],
      series,
      bands,
      hooks: {
        setCursor: [(plot) => this.#showTooltip(plot)],
        setSelect: [(plot) => this.#zoomToSelection(plot)],
      },
    };
  }

  /**
   * @param {Line} line
   * @returns {uPlot.Series}
   */
  #series(line) {
    const { formatAmount, binary } = this.#options;
    return {
      stroke: colorOf(line),
      fill: formatAmount && colorOf(line, "1f"),
      width: 1.25,
      ...(binary && { paths: uPlot.paths.stepped?.({ align: 1 }) }),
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
    render(
      this.#tooltip,
      h("time", {}, formatTime(time)),
      this.#lines
        .filter(({ values }) => typeof values[index] === "number")
        .map(({ color, label, text }) =>
          h("div", {}, swatch(color), h("span", {}, label), h("strong", {}, text(index))),
        ),
    );
    const onRight = left > plot.over.clientWidth / 2;
    this.#tooltip.style.left = `${left}px`;
    this.#tooltip.classList.toggle("flipped", onRight);
  }

  /** @param {uPlot} plot */
  #zoomToSelection(plot) {
    const { left, width } = plot.select;
    if (width > 0) {
      const from = Math.floor(plot.posToVal(left, "x"));
      const to = Math.ceil(plot.posToVal(left + width, "x"));
      plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
      this.#options.onZoom?.({ from, to });
    }
  }
}

/**
 * @param {Line} line
 * @param {string} [opacity] two hexadecimal digits
 */
function colorOf(line, opacity = "") {
  return () => themeColor(`color-${line.color % COLORS}`) + opacity;
}

/**
 * @param {ChartOptions} options
 * @returns {uPlot.Scale}
 */
function valueScale({ binary, formatAmount }) {
  if (binary) {
    return { range: [-0.2, 1.2] };
  }
  return formatAmount ? { range: (_plot, _min, max) => [0, Math.max(max * 1.15, 3)] } : {};
}

/** @returns {uPlot.Axis} */
function binaryAxis() {
  return { ...axisStyle(), size: 60, splits: () => [0, 1], values: () => ["false", "true"] };
}

/** @returns {uPlot.Axis} */
function axisStyle() {
  return {
    font: FONT,
    stroke: () => themeColor("text-muted"),
    grid: { stroke: () => themeColor("grid"), width: 1 },
    ticks: { show: false },
  };
}

/**
 * @param {ChartOptions["formatAmount"]} formatAmount
 * @returns {uPlot.Axis}
 */
function valueAxis(formatAmount) {
  const format = formatAmount ?? formatNumber;
  return {
    ...axisStyle(),
    space: 26,
    values: (_plot, ticks) => ticks.map((tick) => format(tick)),
    size: (_plot, labels) => Math.max(60, ...(labels ?? []).map(({ length }) => 16 + 7 * length)),
  };
}

/** @param {number} value */
function formatNumber(value) {
  const magnitude = Math.abs(value);
  const extreme = magnitude >= 1e15 || (magnitude > 0 && magnitude < 1e-6);
  return extreme ? Number(value.toPrecision(15)).toExponential() : AXIS_NUMBER.format(value);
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
  const isGap = (/** @type {number} */ i) => i < 0 || i >= values.length || values[i] === null;
  return [...values.keys()].filter((i) => !isGap(i) && isGap(i - 1) && isGap(i + 1));
}
