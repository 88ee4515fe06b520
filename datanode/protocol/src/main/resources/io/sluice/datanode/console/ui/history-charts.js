/** @file Small charts of the last hour, from the history that the DataNode keeps. */
import { fetchHistory } from "../app/api.js";
import { Chart } from "./chart.js";
import { h, render } from "./dom.js";
import { UNKNOWN } from "./format.js";
import { Poller } from "./poller.js";
import { pollerState } from "./states.js";

/** @typedef {{name: string, title: string, format: (value: number) => string}} Metric */

const INTERVAL_MS = 5000;
const SHOWN_MS_MIN = 120_000;

/**
 * @param {string | null} pipe the name of a pipe, or null for the node itself
 * @param {Metric[]} metrics
 * @param {AbortSignal} signal
 */
export function historyCharts(pipe, metrics, signal) {
  const source = h("span", { class: "muted" });
  const state = h("div", { class: "optional" });
  const panels = metrics.map((metric) => ({
    metric,
    latest: h("strong"),
    chart: new Chart({ label: metric.title, formatAmount: metric.format }, signal),
  }));
  const grid = h(
    "div",
    { class: "history", hidden: true },
    panels.map(({ metric, latest, chart }) =>
      h("figure", {}, h("figcaption", {}, metric.title, latest), chart.element),
    ),
  );
  const history = new Poller((request) => fetchHistory(pipe, request), draw, INTERVAL_MS, signal);

  function draw() {
    // The page reports an unreachable node; a second notice would only repeat it.
    render(state, history.value === undefined && pollerState(history));
    if (!history.value) {
      return;
    }
    const { dataNodeId, times } = history.value;
    const to = times.at(-1) ?? Date.now();
    const from = Math.min(times[0] ?? to, to - SHOWN_MS_MIN);
    grid.hidden = false;
    render(source, `DataNode ${dataNodeId}, up to one hour`);
    for (const [color, { metric, latest, chart }] of panels.entries()) {
      const values = history.value.metrics[metric.name] ?? [];
      const text = (/** @type {number} */ i) => {
        const value = values[i];
        return typeof value === "number" ? metric.format(value) : UNKNOWN;
      };
      render(latest, text(values.length - 1));
      chart.draw(times, [{ label: metric.title, color, values, text }], { from, to });
    }
  }

  draw();
  return h(
    "section",
    { class: "card" },
    h("header", {}, h("h2", {}, "History"), source),
    state,
    grid,
  );
}
