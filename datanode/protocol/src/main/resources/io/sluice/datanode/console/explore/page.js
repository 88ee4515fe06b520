/** @file The explore page: the tree of series, and live charts of the selected ones. */
import { NO_PERMISSION } from "../app/api.js";
import { followHistory } from "../app/route.js";
import { splitPath } from "../sql/quote.js";
import { button } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatCount } from "../ui/format.js";
import { Poller } from "../ui/poller.js";
import { emptyState, notice, pollerState } from "../ui/states.js";
import { openDownload } from "./download.js";
import { loadView } from "./loader.js";
import { listViews, saveView } from "./saved-views.js";
import { Selection, SERIES_MAX } from "./selection.js";
import { SeriesPanel } from "./series-panel.js";
import { ALL_SITES, siteOf, Sites } from "./sites.js";
import { interval, rangeControls, RangeField } from "./time-range.js";
import { Toolbar } from "./toolbar.js";
import { SeriesTree } from "./tree.js";
import { parseView, viewParameters } from "./view.js";

/** @typedef {import("./view.js").View} View */

/** Charts are loaded again when they would have moved by a pixel, but within these limits. */
const INTERVAL_MS_MIN = 2000;
const INTERVAL_MS_MAX = 300_000;

/** The tree shows the branches of this many selected series at first. */
const REVEALED_MAX = 8;

/** @type {import("../app/route.js").Page} */
export function explorePage(parameters, signal) {
  let view = parseView(parameters);
  /** The range to which a double click returns. */
  let lastPreset = typeof view.range === "string" ? view.range : null;
  const selection = new Selection();
  const sites = new Sites();
  /** @type {Map<string, SeriesPanel>} */
  const panels = new Map();
  const addStep = followHistory((earlier) => show(parseView(earlier)), signal);
  const rangeField = new RangeField((range) => change({ range }));
  const toolbar = new Toolbar({
    onChange: change,
    onSite: (site) =>
      change({
        series: sites.switched(view.series, site),
        overlay: view.overlay || site === ALL_SITES,
      }),
    onSave: () => saveView(view, (name) => change({ name })),
    onDownload: download,
  });
  const title = h("h1", { class: "truncate" });
  const controls = h("div", { class: "row range-controls" });
  const state = h("div", { class: "optional" });
  const stack = h("div", { class: "series-stack" }, toolbar.element, state);
  const charts = new Poller(load, loaded, INTERVAL_MS_MIN, signal);
  const siteList = new Poller(
    (request) => sites.load(view.series, request),
    drawControls,
    INTERVAL_MS_MAX,
    signal,
  );
  const parents = view.series
    .slice(0, REVEALED_MAX)
    .filter((path) => siteOf(path) !== ALL_SITES)
    .map((path) => splitPath(path).slice(0, -1).join("."));
  const tree = new SeriesTree(
    {
      expanded: [...parameters.getAll("open"), ...parents],
      colorOf: (path) => selection.find(path)?.color,
      onToggle: toggle,
      onDraw: (series) => change({ series, overlay: true, name: "" }),
    },
    signal,
  );

  /** @param {AbortSignal} request */
  async function load(request) {
    const result = await loadView(view, selection, stack.clientWidth, request);
    const pixelMs = (result.interval.to - result.interval.from) / 1000;
    const mayRecover = selection.series.some(
      ({ failure }) => failure && failure.code !== NO_PERMISSION,
    );
    charts.intervalMs = Math.min(
      INTERVAL_MS_MAX,
      Math.max(INTERVAL_MS_MIN, mayRecover ? 0 : pixelMs),
    );
    return result;
  }

  function loaded() {
    stack.ariaBusy = "false";
    if (charts.error === undefined) {
      drawPanels();
    } else {
      charts.intervalMs = INTERVAL_MS_MIN;
    }
    tree.draw();
    drawControls();
  }

  /** Gives each series a panel, or one panel to all that are overlaid. */
  function drawPanels() {
    const groups = Map.groupBy(selection.series, ({ path, last }) =>
      view.overlay && last ? "overlay" : `series ${path}`,
    );
    for (const [key, panel] of panels) {
      if (!groups.has(key)) {
        panel.close();
        panels.delete(key);
      }
    }
    let previous = /** @type {Element} */ (state);
    for (const [key, series] of groups) {
      const panel = panels.get(key) ?? new SeriesPanel({ onZoom: zoom, onClose: toggle });
      panels.set(key, panel);
      if (previous.nextElementSibling !== panel.element) {
        previous.after(panel.element);
      }
      previous = panel.element;
      if (charts.value) {
        panel.show(series, charts.value);
      }
    }
  }

  /** @param {string} path */
  function toggle(path) {
    change({ series: selection.toggled(view.series, path) });
  }

  /** @param {import("../ui/chart.js").Interval | null} zoomed */
  function zoom(zoomed) {
    change({ range: zoomed ? interval(zoomed.from, zoomed.to) : lastPreset });
  }

  function download() {
    if (charts.value) {
      const omitted = selection.unavailable(view.series);
      const sources = view.series.filter((source) => !omitted.includes(source));
      const types = selection.series.map(({ type }) => type).filter(Boolean);
      openDownload(view.name, { ...charts.value, sources }, { types, omitted });
    }
  }

  /** @param {Partial<View>} changes */
  function change(changes) {
    addStep(viewParameters({ ...view, ...changes }));
    show({ ...view, ...changes });
  }

  /** @param {View} next */
  function show(next) {
    view = next;
    lastPreset = typeof view.range === "string" ? view.range : lastPreset;
    rangeField.show(view.range);
    stack.ariaBusy = "true";
    drawControls();
    void charts.refresh();
    void siteList.refresh();
  }

  function drawControls() {
    const isEmpty = view.series.length === 0;
    const shown = isEmpty ? undefined : charts.value;
    const isCurrent = stack.ariaBusy === "false" && charts.error === undefined;
    render(title, view.name || "Explore");
    render(
      controls,
      rangeControls(view.range ?? shown?.range ?? null, shown?.interval, (range) =>
        change({ range }),
      ),
    );
    toolbar.show(
      view,
      sites.choices(view.series),
      isCurrent && selection.unavailable(view.series).length < view.series.length,
    );
    render(
      state,
      isEmpty ? nothingSelected() : pollerState(charts),
      !isEmpty &&
        selection.total > SERIES_MAX &&
        notice(
          "info",
          `Only ${SERIES_MAX} of ${formatCount(selection.total)} series are drawn. A download has all of them.`,
        ),
    );
  }

  signal.addEventListener("abort", () => panels.forEach((panel) => panel.close()));
  rangeField.show(view.range);
  drawControls();
  const saved = button("Saved views", () => listViews(change), { icon: "saved" });
  return h(
    "div",
    { class: "page fixed explore-page" },
    h(
      "header",
      { class: "page-header" },
      h("div", { class: "row title" }, title, saved),
      rangeField.element,
      controls,
    ),
    h("div", { class: "explore" }, tree.element, stack),
  );
}

function nothingSelected() {
  return emptyState(
    "explore",
    "Select a series",
    `Search for words such as "oven temperature", or click up to ${SERIES_MAX} series. Drag across a chart to zoom in, and go back to undo it.`,
  );
}
