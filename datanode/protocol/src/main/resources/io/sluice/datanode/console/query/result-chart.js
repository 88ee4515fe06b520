/** @file Shows the numeric columns of a result over time. */
import { Chart, COLORS, swatch } from "../ui/chart.js";
import { h } from "../ui/dom.js";
import { emptyState } from "../ui/states.js";
import { isPlottable, plotValue } from "./values.js";

/**
 * @param {import("../app/api.js").Result} result
 * @param {AbortSignal} signal
 */
export function resultChart({ columns, rows }, signal) {
  const plottable = [...columns.entries()].filter(([, { type }]) => isPlottable(type));
  const sorted = rows.toSorted(([a], [b]) => Number(a) - Number(b));
  const times = sorted.map(([time]) => Number(time));
  if (
    columns[0]?.type !== "TIMESTAMP" ||
    plottable.length === 0 ||
    new Set(times).size < times.length
  ) {
    return emptyState(
      "explore",
      "This result cannot be drawn",
      "A chart needs a time column, a numeric column, and one row for each timestamp.",
    );
  }
  const lines = plottable.slice(0, COLORS).map(([column, { name }], color) => ({
    label: name,
    color,
    // A series has no value in the rows of other series. That must not interrupt its line.
    values: sorted.map((row) => plotValue(row[column]) ?? undefined),
    text: (/** @type {number} */ i) => sorted[i]?.[column] ?? "",
  }));
  const [first = 0, last = 0] = [times[0], times.at(-1)];
  const whole = first < last ? { from: first, to: last } : { from: first - 1000, to: last + 1000 };
  const chart = new Chart(
    { label: "Chart of the result", onZoom: (zoomed) => chart.draw(times, lines, zoomed ?? whole) },
    signal,
  );
  chart.draw(times, lines, whole);
  const omitted = plottable.length - lines.length;
  return h(
    "div",
    { class: "result-chart" },
    chart.element,
    h(
      "div",
      { class: "legend" },
      lines.map(({ color, label }) => h("span", {}, swatch(color), label)),
      omitted > 0 && h("span", { class: "muted" }, `${omitted} more not drawn`),
    ),
  );
}
