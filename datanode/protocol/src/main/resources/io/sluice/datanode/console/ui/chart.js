/** @file A line chart over time, with a tooltip and zooming by mouse. */
import { THEME_CHANGED } from "../app/theme.js";
import uPlot from "../lib/uplot.js";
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
 * @property {Values} [lows] if present, the area between `lows` and `values` is filled
 * @property {string} [unit] lines with the same unit share an axis
 * @property {string} [quantity] stands in for a missing unit, unless that would take too many axes
 * @property {boolean} [binary] whether the values are 0 and 1, for false and true
 * @property {(index: number) => string} text the value as the tooltip shows it
 */

/**
 * @typedef {object} ChartOptions
 * @property {string} label describes the chart for screen readers
 * @property {(value: number) => string} [formatAmount] for amounts, whose axis starts at zero
 * @property {string} [cursorGroup] charts of the same group share their cursor
 * @property {(interval: Interval | null) => void} [onZoom] null resets the zoom
 */

/** The number of colors in the theme's palette. */
export const COLORS = 8;

/** With more lines, the tooltip lists those that are closest to the pointer. */
const TOOLTIP_LINES_MAX = 8;

/** If the lines without a unit have more quantities than this, they all share one axis. */
const QUANTITIES_MAX = 3;

const FONT = "11px Inter, system-ui, sans-serif";
const AXIS_NUMBER = new Intl.NumberFormat("en", { maximumSignificantDigits: 15 });
const BINARY = "binary";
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
  /** @type {Map<number, string>} */
  #timestamps = new Map();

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
   * @param {Line[]} given
   * @param {Interval} interval the part of the time axis to show
   * @param {Map<number, string>} [timestamps] the exact ones for which the times stand
   */
  draw(times, given, interval, timestamps = new Map()) {
    const quantities = new Set(
      given.filter(({ unit, binary }) => !unit && !binary).map(({ quantity }) => quantity),
    );
    const lines =
      quantities.size > QUANTITIES_MAX ? given.map((line) => ({ ...line, quantity: "" })) : given;
    if (layoutOf(lines) !== layoutOf(this.#lines)) {
      this.#plot?.destroy();
      this.#plot = null;
    }
    this.#lines = lines;
    this.#interval = interval;
    this.#timestamps = timestamps;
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
    const { formatAmount, cursorGroup, onZoom } = this.#options;
    const byScale = [...Map.groupBy(this.#lines, scaleOf)];
    /** @type {uPlot.Series[]} */
    const series = [{}];
    /** @type {uPlot.Band[]} */
    const bands = [];
    for (const line of this.#lines) {
      series.push(this.#series(line));
      if (line.lows) {
        series.push(this.#series(line));
        bands.push({
          series: [series.length - 2, series.length - 1],
          fill: colorOf(line, this.#lines.length > 1 ? "40" : "80"),
        });
      }
    }
    return {
      ...this.#size(),
      ms: 1,
      padding: [12, 20, 0, 0],
      legend: { show: false },
      cursor: {
        y: false,
        drag: { x: Boolean(onZoom), setScale: false, dist: 4 },
        ...(cursorGroup && { sync: { key: cursorGroup, filters: { pub: isCursorEvent } } }),
      },
      scales: {
        x: { range: () => [this.#interval.from, this.#interval.to] },
        ...Object.fromEntries(byScale.map(([scale]) => [scale, valueScale(scale, formatAmount)])),
      },
      axes: [
        { ...axisStyle(), space: 84, size: 40, values: TIME_LABELS },
        ...byScale.map(([scale, lines], i) => ({
          ...(scale === BINARY ? binaryAxis() : valueAxis(formatAmount, lines[0]?.unit)),
          ...(i > 0 && { grid: { show: false } }),
          ...(byScale.length > 1 &&
            scale !== BINARY &&
            !lines[0]?.unit && { label: lines[0]?.quantity, labelFont: FONT, labelSize: 16 }),
          ...(byScale.length > 1 &&
            lines.length === 1 &&
            lines[0] && { stroke: colorOf(lines[0]) }),
          scale,
          side: i % 2 === 0 ? LEFT : RIGHT,
        })),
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
    const { formatAmount } = this.#options;
    return {
      scale: scaleOf(line),
      stroke: colorOf(line),
      fill: formatAmount && colorOf(line, "1f"),
      width: 1.25,
      ...(line.binary && { paths: uPlot.paths.stepped?.({ align: 1 }) }),
      points: { size: 4, fill: colorOf(line), space: 20, filter: isolatedPoints },
    };
  }

  /** @param {uPlot} plot */
  #showTooltip(plot) {
    const { idx: index, left = -1, top = 0 } = plot.cursor;
    const time = typeof index === "number" ? plot.data[0][index] : undefined;
    this.#tooltip.hidden = time === undefined || left < 0;
    if (typeof index !== "number" || time === undefined) {
      return;
    }
    const entries = this.#lines.flatMap((line) => {
      const at = pointAt(line.values, index);
      const y = plot.valToPos(line.values[at] ?? 0, scaleOf(line));
      return at < 0 ? [] : [{ line, at, distance: Math.abs(y - top) }];
    });
    const omitted = entries.length - TOOLTIP_LINES_MAX;
    if (omitted > 0) {
      entries.sort((a, b) => a.distance - b.distance).splice(TOOLTIP_LINES_MAX);
    }
    const timestamp = this.#timestamps.get(time);
    render(
      this.#tooltip,
      h("time", {}, timestamp ? formatTimestamp(timestamp) : formatTime(Math.floor(time))),
      entries.map(({ line: { color, label, text }, at }) =>
        h("div", {}, swatch(color), h("span", {}, label), h("strong", {}, text(at))),
      ),
      omitted > 0 && h("div", { class: "muted" }, `${omitted} more`),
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

/** @param {Line} line */
function scaleOf({ binary, unit, quantity = "" }) {
  if (binary) {
    return BINARY;
  }
  return unit ? `unit ${unit}` : `quantity ${quantity}`;
}

/**
 * Describes what uPlot cannot change in an existing plot.
 * @param {Line[]} lines
 */
function layoutOf(lines) {
  return JSON.stringify(lines.map((line) => [line.color, scaleOf(line)]));
}

/**
 * Only the chart under the pointer may zoom, so clicks are not shared.
 * @param {string} type
 */
function isCursorEvent(type) {
  return type === "mousemove";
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
 * @param {string | undefined} unit
 * @returns {uPlot.Axis}
 */
function valueAxis(formatAmount, unit) {
  const format = formatAmount ?? formatNumber;
  return {
    ...axisStyle(),
    space: 26,
    values: (_plot, ticks) => ticks.map((tick) => `${format(tick)} ${unit ?? ""}`.trim()),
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
  const defined = [...values.keys()].filter((i) => values[i] !== undefined);
  const isGap = (/** @type {number} */ n) => typeof values[defined[n] ?? -1] !== "number";
  return defined.filter((_i, n) => !isGap(n) && isGap(n - 1) && isGap(n + 1));
}
