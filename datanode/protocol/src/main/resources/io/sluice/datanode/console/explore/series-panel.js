/** @file Shows one series: its last value, and a chart or, if it is not numeric, its newest points. */
import { execute } from "../app/api.js";
import { isPlottable, plotValue } from "../query/values.js";
import { quoteSuffix } from "../sql/quote.js";
import { Chart, swatch } from "../ui/chart.js";
import { iconButton } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatAge, formatElapsed, formatTime, plural } from "../ui/format.js";
import { errorNotice, loadingState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { loadBuckets, withGaps } from "./downsample.js";

/**
 * @typedef {import("../ui/chart.js").Interval} Interval
 * @typedef {import("./catalog.js").LastPoint} LastPoint
 * @typedef {(string | null)[]} Point A timestamp and a value.
 */

const LISTED_POINTS_MAX = 100;

export class SeriesPanel {
  element;
  color;

  #path;
  #options;
  #closed = new AbortController();
  #header = h("header");
  #body = h("div", { class: "series-body" });
  #overlay = h("div", { class: "overlay" }, loadingState());
  #footer = h("footer");
  /** @type {Chart | null} */
  #chart = null;

  /**
   * @param {string} path
   * @param {{color: number, onZoom: (interval: Interval | null) => void, onClose: () => void}} options
   */
  constructor(path, options) {
    this.#path = path;
    this.#options = options;
    this.color = options.color;
    this.element = h(
      "section",
      { class: "card series-panel", "aria-label": path },
      this.#header,
      h("div", { class: "series-frame" }, this.#body, this.#overlay),
      this.#footer,
    );
    this.#drawHeader(undefined, 0);
  }

  close() {
    this.#closed.abort();
    this.element.remove();
  }

  /**
   * Loads and shows an interval. A failure is shown in the panel.
   * @param {Interval} interval
   * @param {LastPoint | undefined} last
   * @param {number} now by the server's clock
   * @param {AbortSignal} signal
   */
  async show(interval, last, now, signal) {
    this.#drawHeader(last, now);
    const request = AbortSignal.any([signal, this.#closed.signal]);
    const startedAt = performance.now();
    try {
      let count = 0;
      if (last && isPlottable(last.type)) {
        count = await this.#plot(last.type, interval, request);
        const elapsed = formatElapsed(performance.now() - startedAt);
        render(this.#footer, `${plural(count, "point")} · drawn in ${elapsed}`);
      } else if (last) {
        count = await this.#list(interval, request);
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

  /**
   * @param {LastPoint | undefined} last
   * @param {number} now
   */
  #drawHeader(last, now) {
    render(
      this.#header,
      swatch(this.color),
      h("h2", { class: "truncate", title: this.#path }, this.#path),
      h("span", { class: "tag" }, last?.type),
      h(
        "span",
        { class: "last", title: last && `Last point at ${formatTime(last.time)}` },
        last && [
          h("strong", { class: "truncate" }, last.value),
          h("span", { class: "muted" }, formatAge(now - Number(last.time))),
        ],
      ),
      iconButton("close", `Close ${this.#path}`, this.#options.onClose),
    );
  }

  /**
   * @param {string} type
   * @param {Interval} interval
   * @param {AbortSignal} signal
   */
  async #plot(type, interval, signal) {
    const buckets = await loadBuckets(this.#path, type, interval, signal);
    if (!this.#chart) {
      const options = {
        label: this.#path,
        binary: type === "BOOLEAN",
        onZoom: this.#options.onZoom,
      };
      this.#chart = new Chart(options, this.#closed.signal);
    }
    if (!this.#chart.element.isConnected) {
      this.#body.replaceChildren(this.#chart.element);
    }
    const drawn = withGaps(buckets);
    const line = {
      label: "",
      color: this.color,
      values: drawn.map(({ max }) => plotValue(max)),
      lows: drawn.map(({ min }) => plotValue(min)),
      text: (/** @type {number} */ i) => {
        const { min = "", max = "" } = drawn[i] ?? {};
        return min === max ? min : `${min} to ${max}`;
      },
    };
    this.#chart.draw(
      drawn.map(({ time }) => time),
      [line],
      interval,
    );
    return buckets.reduce((sum, { count }) => sum + count, 0);
  }

  /**
   * @param {Interval} interval
   * @param {AbortSignal} signal
   */
  async #list({ from, to }, signal) {
    const { rows } = await execute(
      `SELECT ${quoteSuffix(this.#path)} FROM root WHERE time >= ${from} AND time <= ${to}` +
        ` ORDER BY time DESC LIMIT ${LISTED_POINTS_MAX}`,
      { signal },
    );
    /** @type {Table<Point>} */
    const table = new Table({
      label: this.#path,
      columns: [
        { title: "Time", style: "muted", cell: ([time]) => formatTime(time ?? "") },
        { title: "Value", style: "wide", cell: ([, value]) => h("span", { title: value }, value) },
      ],
      redraw: () => {},
    });
    render(this.#body, rows.length > 0 && table.view(rows));
    return rows.length;
  }
}
