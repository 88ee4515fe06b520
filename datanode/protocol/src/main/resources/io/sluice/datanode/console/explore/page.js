/** @file The explore page: the tree of series, and live charts of the selected ones. */
import { saveParameters } from "../app/route.js";
import { isPlottable } from "../query/values.js";
import { splitPath } from "../sql/quote.js";
import { toMs } from "../sql/timestamps.js";
import { button, pageHeader, segments } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { Poller } from "../ui/poller.js";
import { emptyState, pollerState } from "../ui/states.js";
import { downloadPoints } from "./download.js";
import { loadExtent } from "./downsample.js";
import { Selection, SERIES_MAX } from "./selection.js";
import { SeriesPanel } from "./series-panel.js";
import {
  ALL,
  interval,
  parseRange,
  PRESETS,
  rangeControls,
  RangeField,
  rangeText,
  RECENT,
} from "./time-range.js";
import { SeriesTree } from "./tree.js";

/** @typedef {import("./time-range.js").TimeRange} TimeRange */

const INTERVAL_MS = 2000;

/** The tree shows the branches of this many selected series at first. */
const REVEALED_MAX = 8;

/** @type {import("../app/route.js").Page} */
export function explorePage(parameters, signal) {
  const selection = new Selection();
  /** @type {Map<string, SeriesPanel>} */
  const panels = new Map();
  const rangeField = new RangeField(changeRange);
  const toolbar = h("div", { class: "row optional" });
  const controls = h("div", { class: "row" });
  const state = h("div", { class: "optional" });
  const stack = h("div", { class: "series-stack" }, toolbar, state);
  /** The range that the user chose. Without one, it depends on the age of the points. */
  let chosen = parseRange(parameters.get("range"));
  /** The range to which a double click returns. */
  let lastPreset = typeof chosen === "string" ? chosen : null;
  let overlay = parameters.has("overlay");
  selection.replace(parameters.getAll("series"));
  const parents = selection.series
    .slice(0, REVEALED_MAX)
    .map(({ path }) => splitPath(path).slice(0, -1).join("."));
  const charts = new Poller(refreshPanels, draw, INTERVAL_MS, signal);
  const tree = new SeriesTree(
    {
      expanded: [...parameters.getAll("open"), ...parents],
      colorOf: (path) => selection.find(path)?.color,
      onToggle: toggle,
      onDrawAll: (paths) => {
        selection.replace(paths);
        overlay = true;
        changed();
      },
    },
    signal,
  );

  /** @param {AbortSignal} request */
  async function refreshPanels(request) {
    if (selection.series.length === 0) {
      return null;
    }
    const now = await selection.load(request);
    const recentMs = PRESETS.get(RECENT) ?? 0;
    const isRecent = selection.series.every(
      ({ last }) => !last || Math.abs(now - toMs(last.time)) < recentMs,
    );
    const range = chosen ?? (isRecent ? RECENT : ALL);
    const shown = await resolve(range, selection.readablePaths, now, request);
    request.throwIfAborted();
    arrangePanels();
    await Promise.all([...panels.values()].map((panel) => panel.show(shown, now, request)));
    return { range, shown };
  }

  /** Gives each series a panel, or one panel to all that are overlaid. */
  function arrangePanels() {
    const groups = Map.groupBy(
      selection.series.filter(({ unit }) => !overlay || unit !== undefined),
      ({ path, last }) =>
        overlay && last && isPlottable(last.type) ? "overlay" : `series ${path}`,
    );
    for (const [key, panel] of panels) {
      if (!groups.has(key)) {
        panel.close();
        panels.delete(key);
      }
    }
    for (const [key, series] of groups) {
      const panel = panels.get(key) ?? new SeriesPanel({ onZoom: zoom, onClose: toggle });
      panel.setSeries(series);
      if (!panels.has(key)) {
        panels.set(key, panel);
        stack.append(panel.element);
      }
    }
  }

  /** @param {string} path */
  function toggle(path) {
    selection.toggle(path);
    changed();
  }

  /** @param {import("../ui/chart.js").Interval | null} zoomed */
  function zoom(zoomed) {
    changeRange(zoomed ? interval(zoomed.from, zoomed.to) : lastPreset);
  }

  /** @param {string} layout */
  function changeLayout(layout) {
    overlay = layout === "Overlay";
    changed();
  }

  /** @param {TimeRange | null} range */
  function changeRange(range) {
    chosen = range;
    rangeField.show(range);
    lastPreset = typeof range === "string" ? range : lastPreset;
    changed();
  }

  function changed() {
    const saved = new URLSearchParams(selection.series.map(({ path }) => ["series", path]));
    if (chosen) {
      saved.set("range", rangeText(chosen));
    }
    if (overlay) {
      saved.set("overlay", "1");
    }
    saveParameters(saved);
    arrangePanels();
    tree.draw();
    draw();
    void charts.refresh();
  }

  function draw() {
    const isEmpty = selection.series.length === 0;
    const { range = null, shown } = (!isEmpty && charts.value) || {};
    const paths = selection.readablePaths;
    render(controls, rangeControls(chosen ?? range, shown, changeRange));
    render(
      toolbar,
      !isEmpty && [
        segments("Layout", ["Separate", "Overlay"], overlay ? "Overlay" : "Separate", changeLayout),
        h(
          "div",
          { class: "row end" },
          button("Download CSV", () => shown && downloadPoints(paths, shown), {
            icon: "download",
            disabled: !shown || paths.length === 0,
          }),
          button("Clear", () => {
            selection.replace([]);
            changed();
          }),
        ),
      ],
    );
    render(
      state,
      isEmpty
        ? nothingSelected()
        : (charts.error !== undefined || panels.size === 0) && pollerState(charts),
    );
  }

  signal.addEventListener("abort", () => panels.forEach((panel) => panel.close()));
  rangeField.show(chosen);
  arrangePanels();
  draw();
  return h(
    "div",
    { class: "page fixed" },
    pageHeader("Explore", rangeField.element, controls),
    h("div", { class: "explore" }, tree.element, stack),
  );
}

/**
 * Returns the interval that a range stands for at the moment.
 * @param {TimeRange} range
 * @param {string[]} paths
 * @param {number} now
 * @param {AbortSignal} signal
 */
async function resolve(range, paths, now, signal) {
  if (typeof range !== "string") {
    return range;
  }
  const extent = range === ALL && paths.length > 0 ? await loadExtent(paths, signal) : null;
  return extent ? interval(extent.from, extent.to) : interval(now - (PRESETS.get(range) ?? 0), now);
}

function nothingSelected() {
  return emptyState(
    "explore",
    "Select a series",
    `Click up to ${SERIES_MAX}, or search for a pattern such as oven*.temperature. Drag across a chart to zoom in, and double-click it to go back.`,
  );
}
