/** @file The explore page: the tree of series, and a live chart for each selected series. */
import { saveParameters } from "../app/route.js";
import { splitPath } from "../sql/quote.js";
import { COLORS } from "../ui/chart.js";
import { pageHeader } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { Poller } from "../ui/poller.js";
import { emptyState, pollerState } from "../ui/states.js";
import { loadLastPoints } from "./catalog.js";
import { loadExtent } from "./downsample.js";
import { SeriesPanel } from "./series-panel.js";
import {
  ALL,
  interval,
  parseRange,
  PRESETS,
  rangeControls,
  rangeText,
  RECENT,
} from "./time-range.js";
import { SeriesTree } from "./tree.js";

/** @typedef {import("./time-range.js").TimeRange} TimeRange */

const INTERVAL_MS = 2000;

/** @type {import("../app/route.js").Page} */
export function explorePage(parameters, signal) {
  /** @type {Map<string, SeriesPanel>} */
  const panels = new Map();
  const controls = h("div", { class: "row" });
  const state = h("div", { class: "optional" });
  const stack = h("div", { class: "series-stack" }, state);
  /** The range that the user chose. Without one, it depends on the age of the points. */
  let chosen = parseRange(parameters.get("range"));
  /** The range to which a double click returns. */
  let lastPreset = typeof chosen === "string" ? chosen : null;
  const selected = [...new Set(parameters.getAll("series"))].slice(0, COLORS);
  const parents = selected.map((path) => splitPath(path).slice(0, -1).join("."));
  const charts = new Poller(refreshPanels, draw, INTERVAL_MS, signal);
  const tree = new SeriesTree(
    {
      expanded: [...parameters.getAll("open"), ...parents],
      colorOf: (path) => panels.get(path)?.color,
      onToggle: toggle,
    },
    signal,
  );

  /** @param {AbortSignal} request */
  async function refreshPanels(request) {
    const paths = [...panels.keys()];
    if (paths.length === 0) {
      return null;
    }
    const { points, serverTime } = await loadLastPoints(paths, request);
    const recentMs = PRESETS.get(RECENT) ?? 0;
    const ages = [...points.values()].map(({ time }) => serverTime - Number(time));
    const range = chosen ?? (ages.every((age) => Math.abs(age) < recentMs) ? RECENT : ALL);
    const shown = await resolve(range, paths, serverTime, request);
    await Promise.all(
      paths.map((path) => panels.get(path)?.show(shown, points.get(path), serverTime, request)),
    );
    return { range, shown };
  }

  /** @param {string} path */
  function add(path) {
    const used = [...panels.values()].map(({ color }) => color);
    const color = [...Array(COLORS).keys()].find((candidate) => !used.includes(candidate)) ?? 0;
    const panel = new SeriesPanel(path, {
      color,
      onZoom: (zoomed) => changeRange(zoomed ? interval(zoomed.from, zoomed.to) : lastPreset),
      onClose: () => toggle(path),
    });
    panels.set(path, panel);
    stack.append(panel.element);
  }

  /** @param {string} path */
  function remove(path) {
    panels.get(path)?.close();
    return panels.delete(path);
  }

  /** @param {string} path */
  function toggle(path) {
    if (!remove(path)) {
      if (panels.size === COLORS) {
        remove([...panels.keys()][0] ?? "");
      }
      add(path);
    }
    tree.draw();
    changed();
  }

  /** @param {TimeRange | null} range */
  function changeRange(range) {
    chosen = range;
    lastPreset = typeof range === "string" ? range : lastPreset;
    changed();
  }

  function changed() {
    const saved = new URLSearchParams([...panels.keys()].map((path) => ["series", path]));
    if (chosen) {
      saved.set("range", rangeText(chosen));
    }
    saveParameters(saved);
    draw();
    void charts.refresh();
  }

  function draw() {
    const { range = null, shown } = (panels.size > 0 && charts.value) || {};
    render(controls, rangeControls(chosen ?? range, shown, changeRange));
    render(
      state,
      panels.size === 0 ? nothingSelected() : charts.error !== undefined && pollerState(charts),
    );
  }

  signal.addEventListener("abort", () => panels.forEach((panel) => panel.close()));
  selected.forEach(add);
  draw();
  return h(
    "div",
    { class: "page fixed" },
    pageHeader("Explore", controls),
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
  const extent = range === ALL ? await loadExtent(paths, signal) : null;
  return extent ? interval(extent.from, extent.to) : interval(now - (PRESETS.get(range) ?? 0), now);
}

function nothingSelected() {
  return emptyState(
    "explore",
    "Select a series",
    `You can compare up to ${COLORS}. Drag across a chart to zoom in, and double-click it to go back.`,
  );
}
