/** @file Interprets the values of a result by their data type. */

const NUMERIC_TYPES = new Set(["INT32", "INT64", "FLOAT", "DOUBLE"]);

/** @param {string} type */
export function isNumeric(type) {
  return NUMERIC_TYPES.has(type);
}

/** @param {string} type */
export function isPlottable(type) {
  return isNumeric(type) || type === "BOOLEAN";
}

/**
 * Converts a value to a position on a chart's axis. NaN and infinite values have none.
 * @param {string | null | undefined} text
 */
export function plotValue(text) {
  const value = text === "true" || text === "false" ? Number(text === "true") : Number(text ?? NaN);
  return Number.isFinite(value) ? value : null;
}
