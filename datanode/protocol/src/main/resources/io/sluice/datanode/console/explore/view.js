/** @file What the Explore page shows, and its form in the URL and in a saved view. */
import { parseRange, rangeText } from "./time-range.js";

/**
 * @typedef {object} View
 * @property {string[]} series paths, in which the site may be `*`
 * @property {import("./time-range.js").TimeRange | null} range null if it depends on the age of the points
 * @property {boolean} overlay whether all series share one chart
 * @property {string} compare a key of {@link COMPARISONS}
 * @property {string} hold a key of {@link HOLDS}
 * @property {string} name of the saved view from which this one comes, or ""
 */

/** The earlier periods that can be laid over the present one, by their distance in days. */
export const COMPARISONS = new Map([
  ["", "No comparison"],
  ["1", "Previous day"],
  ["7", "Previous week"],
]);

/** How long a value lasts, by the parameter `hold` of a data link. */
export const HOLDS = new Map([
  ["auto", "Hold: automatic"],
  ["true", "Hold until next value"],
  ["1m", "Hold for 1 minute"],
  ["10m", "Hold for 10 minutes"],
  ["1h", "Hold for 1 hour"],
  ["25h", "Hold for 25 hours"],
]);

/**
 * Reads a view, and ignores what it does not understand.
 * @param {URLSearchParams} parameters
 * @returns {View}
 */
export function parseView(parameters) {
  const [compare, hold] = [parameters.get("compare") ?? "", parameters.get("hold") ?? ""];
  return {
    series: [...new Set(parameters.getAll("series"))],
    range: parseRange(parameters.get("range")),
    overlay: parameters.has("overlay"),
    compare: COMPARISONS.has(compare) ? compare : "",
    hold: HOLDS.has(hold) ? hold : "auto",
    name: parameters.get("view") ?? "",
  };
}

/**
 * Returns everything about a view except its name and its series.
 * @param {View} view
 * @returns {Record<string, string>}
 */
export function settingsOf({ range, overlay, compare, hold }) {
  return {
    ...(range && { range: rangeText(range) }),
    ...(overlay && { overlay: "1" }),
    ...(compare && { compare }),
    ...(hold !== "auto" && { hold }),
  };
}

/** @param {View} view */
export function viewParameters(view) {
  return new URLSearchParams([
    ...(view.name ? [["view", view.name]] : []),
    ...view.series.map((path) => ["series", path]),
    ...Object.entries(settingsOf(view)),
  ]);
}
