/** @file Shows one series, or several in one chart, with their last values and their gaps. */
import { isPlottable } from "../query/values.js";
import { toMs } from "../sql/timestamps.js";
import { swatch } from "../ui/colors.js";
import { button, iconButton } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatAge, formatElapsed, formatLength, formatTimestamp, plural } from "../ui/format.js";
import { errorNotice, notice } from "../ui/states.js";
import { showGaps } from "./gaps.js";
import { naming, toLines, valueText } from "./lines.js";
import { showPoints } from "./point-list.js";
import { ageIfOld } from "./selection.js";
import { TrendChart } from "./trend-chart.js";

/**
 * @typedef {import("./selection.js").Series} Series
 * @typedef {import("./lines.js").Line} Line
 * @typedef {import("./lines.js").Loaded} Loaded
 */

/** A longer legend must be scrolled, so it begins with the series that have gaps. */
const LEGEND_VISIBLE = 10;

export class SeriesPanel {
  element;

  #options;
  #closed = new AbortController();
  #chart;
  #header = h("header");
  #notices = h("div", { class: "series-notices optional" });
  #frame;
  #legend = h("div", { class: "series-legend optional" });
  #footer = h("footer", { class: "optional" });

  /**
   * @param {object} options
   * @param {(interval: import("../ui/chart.js").Interval | null) => void} options.onZoom
   * @param {(path: string) => void} options.onClose
   */
  constructor(options) {
    this.#options = options;
    this.#chart = new TrendChart(options.onZoom, this.#closed.signal);
    this.#frame = h("div", { class: "series-frame" }, this.#chart.element);
    this.#legend.onmouseleave = () => this.#chart.focus(null);
    this.element = h(
      "section",
      { class: "card series-panel" },
      this.#header,
      this.#notices,
      this.#frame,
      this.#legend,
      this.#footer,
    );
  }

  close() {
    this.#closed.abort();
    this.element.remove();
  }

  /**
   * @param {Series[]} all at least one
   * @param {Loaded} loaded
   */
  show(all, loaded) {
    const lines = toLines(all, loaded);
    const present = lines.filter(({ earlier }) => !earlier);
    const [only] = all.length === 1 ? all : [];
    const isBlank =
      present.length > 0 && present.every(({ trend }) => !trend.spans.length && !trend.refusal);
    const hasGaps = (/** @type {Line} */ { trend }) => Number(trend.gaps.length > 0);
    const listed =
      present.length > LEGEND_VISIBLE
        ? present.toSorted((a, b) => hasGaps(b) - hasGaps(a))
        : present;
    this.element.ariaLabel = this.#chart.element.ariaLabel = only?.path ?? "Overlay";
    this.element.classList.toggle("undrawn", lines.length === 0);
    this.element.classList.toggle("compared", loaded.earlier !== "");
    this.element.classList.toggle("band", lines.length <= 2 && lines.every(({ isBand }) => isBand));
    render(this.#header, only ? this.#seriesHeader(only, loaded.now) : overlayHeader(all));
    render(
      this.#notices,
      only?.failure && errorNotice(only.failure),
      !only?.failure &&
        lines.length === 0 &&
        h("p", { class: "muted" }, "This series does not exist, or has no points."),
      isBlank && h("p", { class: "muted" }, "No value is known in this time range."),
      lines.map(
        ({ label, trend }) => trend.refusal && notice("warn", `${label}: ${trend.refusal}`),
      ),
    );
    render(this.#legend, !only && listed.map((line) => this.#legendEntry(line, loaded.now)));
    render(this.#footer, lines.length > 0 && this.#summary(present, loaded));
    this.#frame.hidden = lines.length === 0;
    this.#chart.draw(lines, loaded.interval, loaded.now);
  }

  /**
   * @param {Series} series
   * @param {number} now
   */
  #seriesHeader({ path, color, unit, description, last }, now) {
    return [
      swatch(color),
      h(
        "div",
        { class: "series-name" },
        h("h2", { class: "truncate", title: path }, path),
        description && h("small", { class: "truncate", title: description }, description),
      ),
      h("span", { class: "tag" }, last?.type),
      h(
        "span",
        { class: "last", title: last && `${last.value} at ${formatTimestamp(last.time)}` },
        last && [
          h("span", { class: "muted" }, "Latest"),
          h("strong", { class: "truncate" }, valueText(last.type, unit, last.value, last.value)),
          h("span", { class: "muted" }, formatAge(now - toMs(last.time))),
        ],
      ),
      this.#closeButton(path),
    ];
  }

  /** @param {string} path */
  #closeButton(path) {
    return iconButton("close", `Close ${path}`, () => this.#options.onClose(path));
  }

  /**
   * @param {Line} line
   * @param {number} now
   */
  #legendEntry(line, now) {
    const { series, trend } = line;
    const focus = () => this.#chart.focus(line);
    const age = ageIfOld(series.last, now);
    return h(
      "div",
      { "data-key": series.path, onmouseenter: focus, onclick: focus },
      swatch(series.color),
      h(
        "span",
        {
          class: "truncate grow",
          title: `${series.path}\n${samplingText(trend)}\n${series.description}`,
        },
        line.label,
      ),
      trend.gaps.length > 0 && h("span", { class: "toned warn" }, plural(trend.gaps.length, "gap")),
      h("span", { class: "muted truncate" }, extremesText(line)),
      age && h("span", { class: "age", title: "The age of the last value" }, age),
      this.#closeButton(series.path),
    );
  }

  /**
   * @param {Line[]} lines
   * @param {Loaded} loaded
   */
  #summary(lines, { interval, hold, elapsedMs, earlier }) {
    const gaps = lines.reduce((sum, { trend }) => sum + trend.gaps.length, 0);
    const counted = lines.flatMap(({ trend }) => trend.points ?? []);
    const [only] = lines.length === 1 ? lines : [];
    const facts = [
      only && samplingText(only.trend),
      earlier && `Pale: ${earlier}`,
      lines.some(({ assumedFrom, trend }) => assumedFrom < (trend.spans.at(-1)?.to ?? -Infinity)) &&
        "Dashed: no newer value",
      counted.length > 0 &&
        plural(
          counted.reduce((sum, points) => sum + points),
          "point",
        ),
      `loaded in ${formatElapsed(elapsedMs)}`,
    ];
    return [
      gaps > 0 &&
        button(`Explain ${plural(gaps, "gap")}`, () => showGaps(lines, hold, this.#options.onZoom)),
      only &&
        !isPlottable(only.trend.type) &&
        button("List points", () => showPoints(only.series.path, interval)),
      h("span", {}, facts.filter(Boolean).join(" · ")),
    ];
  }
}

/** @param {import("./trends.js").Trend} trend */
function samplingText({ onChange, intervalMs, samplingSetBy }) {
  const rate = intervalMs > 0 ? `every ${formatLength(intervalMs)}` : "without an interval";
  const setBy = samplingSetBy === "automatic" ? samplingSetBy : `set by ${samplingSetBy}`;
  return `${onChange ? "Sent on change" : `Sampled ${rate}`} (${setBy})`;
}

/** @param {Series[]} all */
function overlayHeader(all) {
  const { common } = naming(all);
  return [
    common && h("h2", { class: "truncate", title: common }, common),
    h(common ? "span" : "h2", { class: common && "tag" }, `${all.length} series`),
  ];
}

/** @param {Line} line */
function extremesText({ trend: { spans, type }, unit, isBand }) {
  if (spans.length === 0) {
    return "no data";
  }
  const values = [...new Set(spans.flatMap(({ min, max }) => [min, max]))];
  const ordered = isBand
    ? values.sort()
    : values.filter((text) => text !== "NaN").sort((a, b) => Number(a) - Number(b));
  return valueText(type, unit, ordered[0] ?? "NaN", ordered.at(-1) ?? "NaN");
}
