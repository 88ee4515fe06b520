/** @file Shows one series, or several in one chart. A series that is not numeric is a list of its newest points. */
import { execute } from "../app/api.js";
import { isPlottable, plotValue } from "../query/values.js";
import { quoteSuffix, splitPath } from "../sql/quote.js";
import { timeCondition, toMs } from "../sql/timestamps.js";
import { alignSeries } from "../ui/align.js";
import { Chart, swatch } from "../ui/chart.js";
import { iconButton } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatAge, formatElapsed, formatTimestamp, formatValue, plural } from "../ui/format.js";
import { errorNotice, loadingState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { loadBuckets } from "./downsample.js";

/**
 * @typedef {import("../ui/chart.js").Interval} Interval
 * @typedef {import("./selection.js").Series} Series
 * @typedef {import("./downsample.js").Bucket} Bucket
 * @typedef {(string | null)[]} Point A timestamp and a value.
 */

const LISTED_POINTS_MAX = 100;

export class SeriesPanel {
  element;

  /** @type {Series[]} */
  #series = [];
  #options;
  #closed = new AbortController();
  #header = h("header");
  #body = h("div", { class: "series-body" });
  #overlay = h("div", { class: "overlay" }, loadingState());
  #legend = h("div", { class: "series-legend optional" });
  #footer = h("footer");
  /** @type {Chart | null} */
  #chart = null;
  /** The server's time when the last points were loaded. */
  #now = 0;

  /** @param {{onZoom: (interval: Interval | null) => void, onClose: (path: string) => void}} options */
  constructor(options) {
    this.#options = options;
    this.element = h(
      "section",
      { class: "card series-panel" },
      this.#header,
      h("div", { class: "series-frame" }, this.#body, this.#overlay),
      this.#legend,
      this.#footer,
    );
  }

  /** @param {Series[]} series at least one; if there are several, all must be plottable */
  setSeries(series) {
    this.#series = series;
    this.#drawHeader();
  }

  close() {
    this.#closed.abort();
    this.element.remove();
  }

  /**
   * Loads and shows an interval. A failure is shown in the panel.
   * @param {Interval} interval
   * @param {number} now by the server's clock
   * @param {AbortSignal} signal
   */
  async show(interval, now, signal) {
    this.#now = now;
    this.#drawHeader();
    const { path = "", last, failure } = this.#series[0] ?? {};
    const request = AbortSignal.any([signal, this.#closed.signal]);
    const startedAt = performance.now();
    this.element.classList.toggle("refused", Boolean(failure));
    if (failure) {
      render(this.#overlay, errorNotice(failure));
      return;
    }
    try {
      let count = 0;
      if (last && isPlottable(last.type)) {
        count = await this.#plot(interval, request);
        const elapsed = formatElapsed(performance.now() - startedAt);
        render(this.#footer, `${plural(count, "point")} · drawn in ${elapsed}`);
      } else if (last) {
        count = await this.#list(path, interval, request);
        render(
          this.#footer,
          count < LISTED_POINTS_MAX ? plural(count, "point") : `The newest ${count} points`,
        );
      }
      const reason = last ? "No points in this time range" : "This series has no points";
      render(this.#overlay, count === 0 && h("p", { class: "muted" }, reason));
    } catch (error) {
      if (!request.aborted || request.reason?.name === "TimeoutError") {
        render(this.#overlay, errorNotice(error));
      }
    }
  }

  #drawHeader() {
    const [series, ...others] = this.#series;
    this.element.ariaLabel = others.length > 0 ? "Overlay" : (series?.path ?? "");
    if (!series || others.length > 0) {
      render(this.#header, h("h2", {}, `${this.#series.length} series`));
      return;
    }
    const { path, color, last } = series;
    render(
      this.#header,
      swatch(color),
      h("h2", { class: "truncate", title: path }, path),
      h("span", { class: "tag" }, last?.type),
      h(
        "span",
        { class: "last", title: last && `${last.value} at ${formatTimestamp(last.time)}` },
        last && [
          h("strong", { class: "truncate" }, valueText(series, last.value, last.value)),
          this.#now > 0 && h("span", { class: "muted" }, formatAge(this.#now - toMs(last.time))),
        ],
      ),
      this.#closeButton(path),
    );
  }

  /** @param {string} path */
  #closeButton(path) {
    return iconButton("close", `Close ${path}`, () => this.#options.onClose(path));
  }

  /**
   * @param {Interval} interval
   * @param {AbortSignal} signal
   */
  async #plot(interval, signal) {
    const all = this.#series;
    const isOverlay = all.length > 1;
    const loaded = await Promise.all(
      all.map(({ path, last }) => loadBuckets(path, last?.type ?? "", interval, signal)),
    );
    const { times, aligned } = alignSeries(withSharedTimes(loaded));
    const options = {
      label: this.element.ariaLabel ?? "",
      cursorGroup: "explore",
      onZoom: this.#options.onZoom,
    };
    this.#chart ??= new Chart(options, this.#closed.signal);
    if (!this.#chart.element.isConnected) {
      this.#body.replaceChildren(this.#chart.element);
    }
    const lines = all.map((series, i) =>
      toLine(series, isOverlay ? shortName(series) : "", aligned[i] ?? []),
    );
    const timestamps = new Map(loaded.flat().map(({ time, timestamp }) => [time, timestamp]));
    this.#chart.draw(times, lines, interval, timestamps);
    render(
      this.#legend,
      isOverlay && all.map((series, i) => this.#legendEntry(series, loaded[i] ?? [])),
    );
    return loaded.flat().reduce((sum, { count }) => sum + count, 0);
  }

  /**
   * @param {Series} series
   * @param {Bucket[]} buckets
   */
  #legendEntry(series, buckets) {
    const [min] = buckets.map(({ min }) => min).sort((a, b) => Number(a) - Number(b));
    const [max] = buckets.map(({ max }) => max).sort((a, b) => Number(b) - Number(a));
    return h(
      "div",
      { "data-key": series.path },
      swatch(series.color),
      h("span", { class: "truncate grow", title: series.path }, shortName(series)),
      h("span", { class: "muted" }, min && max ? valueText(series, min, max) : "no points"),
      this.#closeButton(series.path),
    );
  }

  /**
   * @param {string} path
   * @param {Interval} interval
   * @param {AbortSignal} signal
   */
  async #list(path, interval, signal) {
    const { rows } = await execute(
      `SELECT ${quoteSuffix(path)} FROM root WHERE ${timeCondition(interval)}` +
        ` ORDER BY time DESC LIMIT ${LISTED_POINTS_MAX}`,
      { signal },
    );
    /** @type {Table<Point>} */
    const table = new Table({
      label: path,
      columns: [
        { title: "Time", style: "muted", cell: ([time]) => formatTimestamp(time ?? "") },
        { title: "Value", style: "wide", cell: ([, value]) => h("span", { title: value }, value) },
      ],
      redraw: () => {},
    });
    render(this.#body, rows.length > 0 && table.view(rows));
    return rows.length;
  }
}

/**
 * Gives the buckets that start together the time of their earliest point, which keeps the common time axis short.
 * @param {Bucket[][]} series
 */
function withSharedTimes(series) {
  /** @type {Map<number, number>} */
  const earliest = new Map();
  for (const { start, time } of series.flat()) {
    earliest.set(start, Math.min(time, earliest.get(start) ?? time));
  }
  return series.map((buckets) =>
    buckets.map((bucket) => ({ ...bucket, time: earliest.get(bucket.start) ?? bucket.time })),
  );
}

/** @param {Series} series */
function shortName({ path }) {
  return path.replace(/^root\./, "");
}

/**
 * Returns a rounded value, or a range of values, with its unit.
 * @param {Series} series
 * @param {string} min
 * @param {string} max
 */
function valueText({ last, unit }, min, max) {
  const type = last?.type ?? "";
  const format = (/** @type {string} */ text) =>
    type === "BOOLEAN" ? String(plotValue(text) === 1) : formatValue(text, type);
  return [[...new Set([format(min), format(max)])].join(" to "), unit].filter(Boolean).join(" ");
}

/**
 * @param {Series} series
 * @param {string} label
 * @param {(Bucket | null | undefined)[]} buckets
 * @returns {import("../ui/chart.js").Line}
 */
function toLine(series, label, buckets) {
  return {
    label,
    color: series.color,
    unit: series.unit,
    quantity: splitPath(series.path).at(-1),
    binary: series.last?.type === "BOOLEAN",
    values: buckets.map((bucket) => bucket && plotValue(bucket.max)),
    lows: buckets.map((bucket) => bucket && plotValue(bucket.min)),
    text: (i) => valueText(series, buckets[i]?.min ?? "", buckets[i]?.max ?? ""),
  };
}
