/** @file Shows the numeric columns of a result over time. */
import { loadUnit } from "../explore/catalog.js";
import { splitPath } from "../sql/quote.js";
import { toMs } from "../sql/timestamps.js";
import { alignSeries } from "../ui/align.js";
import { Chart } from "../ui/chart.js";
import { COLORS, swatch } from "../ui/colors.js";
import { h } from "../ui/dom.js";
import { formatValue } from "../ui/format.js";
import { emptyState } from "../ui/states.js";
import { isPlottable, plotValue } from "./values.js";

/** Points that are further apart have a window between them. The margin allows for rounded times. */
const GAP_WINDOWS = 1.5;

/** A series, or an aggregate of one whose result has the unit of the series. */
const SERIES_COLUMN =
  /^(?:(root\..*)|(?:avg|sum|extreme|(?:min|max|first|last)_value)\((root\..*)\))$/is;

/**
 * @param {import("../app/api.js").Result} result
 * @param {string | undefined} zone of the time axis, if not the browser's
 * @param {AbortSignal} signal
 */
export function resultChart({ columns, rows }, zone, signal) {
  const plottable = [...columns.entries()].filter(([, { type }]) => isPlottable(type));
  if (
    columns[0]?.type !== "TIMESTAMP" ||
    plottable.length === 0 ||
    new Set(rows.map(([time]) => time)).size < rows.length
  ) {
    return emptyState(
      "explore",
      "This result cannot be drawn",
      "A chart needs a time column, a numeric column, and one row for each timestamp.",
    );
  }
  const drawn = plottable.slice(0, COLORS);
  const sorted = rows
    .map((row) => ({ row, ticks: BigInt(row[0] ?? 0), time: toMs(row[0] ?? 0n) }))
    .sort((a, b) => Number(a.ticks - b.ticks));
  const timestamps = new Map(sorted.map(({ time, ticks }) => [time, String(ticks)]));
  const distances = new Set(
    sorted.slice(1).map(({ ticks }, i) => ticks - (sorted[i]?.ticks ?? 0n)),
  );
  // Each null of GROUP BY is a gap. A raw series is also null in the rows of other series.
  const isWindows =
    distances.size === 1 && drawn.every(([, { name }]) => !name.startsWith("root."));
  const { times, aligned } = alignSeries(
    drawn.map(([column]) =>
      sorted.flatMap(({ row, time }) => (row[column] ? [{ time, text: row[column] }] : [])),
    ),
    isWindows ? GAP_WINDOWS * toMs([...distances][0] ?? 0n) : undefined,
  );
  const first = Math.floor(sorted[0]?.time ?? 0);
  const last = Math.ceil(sorted.at(-1)?.time ?? 0);
  const whole = first < last ? { from: first, to: last } : { from: first - 1000, to: last + 1000 };
  /** @type {import("../ui/chart.js").Line[]} */
  let lines = [];
  const chart = new Chart(
    {
      label: "Chart of the result",
      zone,
      onZoom: (zoomed) => chart.draw(times, lines, zoomed ?? whole, timestamps),
    },
    signal,
  );
  Promise.all(drawn.map(([, column], i) => toLine(column, i, aligned[i] ?? [], signal))).then(
    (loaded) => {
      lines = loaded;
      chart.draw(times, lines, whole, timestamps);
    },
    () => {},
  );
  const omitted = plottable.length - drawn.length;
  return h(
    "div",
    { class: "result-chart" },
    chart.element,
    h(
      "div",
      { class: "legend" },
      drawn.map(([, { name }], color) => h("span", {}, swatch(color), name)),
      omitted > 0 && h("span", { class: "muted" }, `${omitted} more not drawn`),
    ),
  );
}

/**
 * Fails only if the signal is aborted.
 * @param {import("../app/api.js").Column} column
 * @param {number} color
 * @param {({text: string} | null | undefined)[]} points
 * @param {AbortSignal} signal
 * @returns {Promise<import("../ui/chart.js").Line>}
 */
async function toLine({ name, type }, color, points, signal) {
  const path = SERIES_COLUMN.exec(name)?.slice(1).find(Boolean);
  const unit = path ? await loadUnit(path, signal) : "";
  signal.throwIfAborted();
  return {
    label: name,
    color,
    unit,
    quantity: path ? splitPath(path).at(-1) : name.replace(/\(.*/s, ""),
    binary: type === "BOOLEAN",
    values: points.map((point) => point && plotValue(point.text)),
    text: (i) => `${formatValue(points[i]?.text ?? "", type)} ${unit}`.trim(),
  };
}
