/** @file Names the lines of a chart, and puts their values into words. */
import { isNumeric } from "../query/values.js";
import { nodeName, splitPath } from "../sql/quote.js";
import { toMs } from "../sql/timestamps.js";
import { formatValue } from "../ui/format.js";

/**
 * @typedef {import("./selection.js").Series} Series
 * @typedef {import("./trends.js").Trend} Trend
 */

/**
 * @typedef {object} Line
 * @property {Series} series
 * @property {Trend} trend
 * @property {string} label tells it from the other lines of its chart
 * @property {number} color
 * @property {string} unit
 * @property {string} quantity
 * @property {boolean} isBand
 * @property {string} earlier the name of the period if it is laid over the present one, or ""
 * @property {number} assumedFrom from this position on, nothing confirms that the value is still current
 */

/**
 * What has been loaded for all charts.
 * @typedef {object} Loaded
 * @property {import("../ui/chart.js").Interval} interval
 * @property {number} now by the server's clock
 * @property {string} hold
 * @property {Map<string, Trend>} trends
 * @property {Map<string, Trend>} earlierTrends
 * @property {string} earlier the name of their period
 * @property {number} shiftMs their distance
 * @property {number} elapsedMs
 */

/** @param {string} path */
export function shortName(path) {
  return splitPath(path).slice(1).map(nodeName).join(".");
}

/**
 * Returns what several series have in common, and a function that names each by the rest of its path.
 * @param {Series[]} all
 */
export function naming(all) {
  const paths = all.map(({ path }) => splitPath(path).slice(1).map(nodeName));
  const [first = []] = paths;
  const isCommon = (/** @type {number} */ i) => paths.every((nodes) => nodes.at(i) === first.at(i));
  const shortest = Math.min(...paths.map(({ length }) => length));
  let [head, tail] = [0, 0];
  while (head + 1 < shortest && isCommon(head)) {
    head++;
  }
  while (head + tail + 1 < shortest && isCommon(-1 - tail)) {
    tail++;
  }
  return {
    common:
      head + tail === 0
        ? ""
        : [...first.slice(0, head), "*", ...first.slice(first.length - tail)].join("."),
    labelOf: (/** @type {string} */ path) => {
      const nodes = splitPath(path).slice(1).map(nodeName);
      return nodes.slice(head, nodes.length - tail).join(".");
    },
  };
}

/**
 * @param {Series[]} all
 * @param {Loaded} loaded
 * @returns {Line[]}
 */
export function toLines(all, { trends, earlierTrends, earlier, shiftMs, hold }) {
  const { labelOf } = naming(all);
  return all.flatMap((series) =>
    [trends, earlierTrends].flatMap((period) => {
      const trend = period.get(series.path);
      if (!trend) {
        return [];
      }
      const isPresent = period === trends;
      const isAssumed = !trend.collected && (hold !== "auto" || trend.intervalMs === 0);
      return {
        series,
        trend,
        label: labelOf(series.path),
        color: series.color,
        unit: series.unit,
        quantity: nodeName(splitPath(series.path).at(-1) ?? ""),
        isBand: !isNumeric(trend.type),
        earlier: isPresent ? "" : earlier,
        assumedFrom:
          isAssumed && series.last ? toMs(series.last.time) + (isPresent ? 0 : shiftMs) : Infinity,
      };
    }),
  );
}

/** @param {Line} line */
export function fullLabel({ label, earlier }) {
  return earlier ? `${label}, ${earlier}` : label;
}

/**
 * Returns a rounded value, or the extremes of several, with the unit.
 * @param {string} type
 * @param {string} unit
 * @param {string} min
 * @param {string} max
 */
export function valueText(type, unit, min, max) {
  const values = [...new Set([min, max].map((text) => formatValue(text, type)))];
  if (isNumeric(type)) {
    return `${values.join(" to ")} ${unit}`.trim();
  }
  return values.length > 1 && type !== "BOOLEAN" ? `${values.join(", ")}, …` : values.join(" and ");
}
