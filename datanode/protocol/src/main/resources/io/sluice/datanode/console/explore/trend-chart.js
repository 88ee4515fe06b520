/** @file A chart of steps and bands. uPlot provides its axes, its cursor and zooming by mouse. */
import { THEME_CHANGED } from "../app/theme.js";
import uPlot from "../lib/uplot.js";
import {
  AXIS_WIDTH,
  placement,
  sizeOf,
  TIME_AXIS_HEIGHT,
  timeAxis,
  valueAxis,
  zoomHook,
} from "../ui/axes.js";
import { lineColor } from "../ui/colors.js";
import { h, render } from "../ui/dom.js";
import { Painter } from "./painter.js";
import { scalesOf } from "./scales.js";
import { describeHits, hitsAt, NEAR } from "./tooltip.js";

/**
 * @typedef {import("../ui/chart.js").Interval} Interval
 * @typedef {import("./lines.js").Line} Line
 */

const TOP_PADDING = 8;
const LANE_HEIGHT = 32;

/** A chart has an axis for each of this many pixels of its width. Further scales have none. */
const WIDTH_PER_AXIS = 190;

export class TrendChart {
  /** The chart fills this element. */
  element = h("div", { class: "chart", role: "img" });

  #onZoom;
  #painter = new Painter();
  #tooltip = h("div", { class: "tooltip", hidden: true });
  /** @type {uPlot | null} */
  #plot = null;
  /** Describes what uPlot cannot change in an existing plot. */
  #layout = "";
  /** @type {Line[]} */
  #lines = [];
  #scales = scalesOf([]);
  /** @type {Interval} */
  #interval = { from: 0, to: 1 };
  #now = 0;
  /** @type {Line | null} */
  #focus = null;

  /**
   * @param {(interval: Interval | null) => void} onZoom null resets the zoom
   * @param {AbortSignal} signal releases the chart
   */
  constructor(onZoom, signal) {
    this.#onZoom = onZoom;
    const resizing = new ResizeObserver(() => {
      this.#plot?.setSize(sizeOf(this.element));
      this.#plot?.setData(this.#data());
    });
    resizing.observe(this.element);
    addEventListener(THEME_CHANGED, () => this.#plot?.redraw(false), { signal });
    signal.addEventListener("abort", () => {
      resizing.disconnect();
      this.#plot?.destroy();
    });
  }

  /**
   * @param {Line[]} lines
   * @param {Interval} interval
   * @param {number} now
   */
  draw(lines, interval, now) {
    const focus = this.#focus;
    this.#focus =
      lines.find(
        ({ series, earlier }) => series.path === focus?.series.path && earlier === focus.earlier,
      ) ?? null;
    this.#lines = lines;
    this.#interval = interval;
    this.#now = now;
    this.#scales = scalesOf(lines);
    const layout = JSON.stringify(
      this.#withAxes().map(({ name, lines: own }) => [name, own.map(({ color }) => color)]),
    );
    if (this.#plot && layout === this.#layout) {
      this.#plot.setData(this.#data());
      return;
    }
    this.#layout = layout;
    this.#plot?.destroy();
    this.#plot = new uPlot(this.#plotOptions(), this.#data(), this.element);
    this.#plot.over.append(this.#tooltip);
    this.#plot.over.ondblclick = () => this.#onZoom(null);
  }

  /**
   * Lets one line stand out, or none.
   * @param {Line | null} line
   */
  focus(line) {
    if (line !== this.#focus) {
      this.#focus = line;
      // uPlot ignores a request that arrives while it draws.
      queueMicrotask(() => this.#plot?.redraw(false));
    }
  }

  #withAxes() {
    const axesMax = Math.max(2, Math.floor(this.element.clientWidth / WIDTH_PER_AXIS));
    return this.#scales.slice(0, axesMax);
  }

  /**
   * uPlot draws no lines here, but each of its scales needs a series.
   * @returns {uPlot.AlignedData}
   */
  #data() {
    return [[this.#interval.from, this.#interval.to], ...this.#scales.map(() => [0, 1])];
  }

  /** Returns the height of the plot, and of its part for lines. The bands share the rest. */
  #heights() {
    const plot = sizeOf(this.element).height - TOP_PADDING - TIME_AXIS_HEIGHT;
    const bands = this.#lines.filter(({ isBand }) => isBand).length;
    const forBands = bands === this.#lines.length ? plot : Math.min(plot / 2, bands * LANE_HEIGHT);
    return { plot, lines: plot - forBands };
  }

  /** @returns {uPlot.Options} */
  #plotOptions() {
    const scales = this.#withAxes().map(({ name }) => name);
    const ticks = (/** @type {number} */ i) => this.#scales[i]?.ticks(this.#heights().lines) ?? [];
    /** @type {() => [number, number]} */
    const range = () => [1 - this.#heights().plot / this.#heights().lines, 1];
    return {
      ...sizeOf(this.element),
      ms: 1,
      padding: [TOP_PADDING, 20, 0, scales.length > 0 ? 0 : AXIS_WIDTH],
      legend: { show: false },
      cursor: {
        y: false,
        points: { show: false },
        drag: { x: true, setScale: false, dist: 4 },
        // Only the chart under the pointer may zoom, so clicks are not shared.
        sync: { key: "explore", filters: { pub: (type) => type === "mousemove" } },
      },
      scales: {
        x: { range: () => [this.#interval.from, this.#interval.to] },
        ...Object.fromEntries(scales.map((scale) => [scale, { range }])),
      },
      axes: [
        timeAxis(),
        ...this.#withAxes().map(({ name, lines }, i) => {
          const [color, ...others] = new Set(lines.map((line) => line.color));
          const stroke = others.length === 0 ? () => lineColor(color ?? 0) : undefined;
          return {
            ...valueAxis(undefined),
            space: 1,
            splits: () => ticks(i).map(({ share }) => share),
            values: () => ticks(i).map(({ label }) => label),
            ...placement(name, scales, stroke),
          };
        }),
      ],
      series: [
        {},
        ...scales.map((scale) => ({ scale, paths: () => null, points: { show: false } })),
      ],
      hooks: {
        draw: [(plot) => this.#paint(plot)],
        setCursor: [(plot) => this.#point(plot)],
        setSelect: [zoomHook(this.#onZoom)],
      },
    };
  }

  /**
   * @param {uPlot} plot
   * @returns {import("./painter.js").Geometry}
   */
  #geometry(plot) {
    const heights = this.#heights();
    const bands = this.#lines.filter(({ isBand }) => isBand);
    const height = (heights.plot - heights.lines) / bands.length;
    const { from, to } = this.#interval;
    const width = plot.bbox.width / uPlot.pxRatio;
    return {
      width,
      linesHeight: heights.lines,
      x: (time) => ((time - from) / (to - from)) * width,
      y: (line) => {
        const scale = this.#scales.find(({ lines }) => lines.includes(line));
        return (value) => heights.lines * (1 - Math.min(1, Math.max(0, scale?.share(value) ?? 0)));
      },
      lane: (line) => ({ top: heights.lines + bands.indexOf(line) * height, height }),
    };
  }

  /** @param {uPlot} plot */
  #paint(plot) {
    const { ctx: context, bbox } = plot;
    context.save();
    context.beginPath();
    context.rect(bbox.left, bbox.top, bbox.width, bbox.height);
    context.clip();
    context.translate(bbox.left, bbox.top);
    context.scale(uPlot.pxRatio, uPlot.pxRatio);
    this.#painter.paint(context, this.#geometry(plot), this.#lines, this.#focus);
    context.restore();
  }

  /** @param {uPlot} plot */
  #point(plot) {
    const { left = -1, top = 0 } = plot.cursor;
    const geometry = this.#geometry(plot);
    const time = plot.posToVal(left, "x");
    const msPerPixel = (this.#interval.to - this.#interval.from) / geometry.width;
    const hits = left < 0 ? [] : hitsAt(this.#lines, geometry, { left, top, time, msPerPixel });
    const [closest] = hits;
    if (closest || !this.#tooltip.hidden) {
      const isNear = closest && closest.distance <= NEAR && plot.over.matches(":hover");
      this.focus(isNear ? closest.line : null);
    }
    this.#tooltip.hidden = !closest;
    render(this.#tooltip, ...describeHits(hits, this.#interval.from, this.#now));
    const width = this.#tooltip.offsetWidth + 24;
    const start = left + width <= geometry.width ? left : left - width;
    this.#tooltip.style.left = `${Math.max(-AXIS_WIDTH, start)}px`;
  }
}
