/** @file Interprets the values of a result by their data type. */

const NUMERIC_TYPES = new Set(["INT32", "INT64", "FLOAT", "DOUBLE"]);
const NUMBER = /^-?\d+(?:\.\d+)?(?:E-?\d+)?$/;
const FORMS = new Map([
  ["BOOLEAN", /^(?:true|false)$/],
  ["TIMESTAMP", /^-?\d+$/],
]);

/** @param {string} type */
export function isNumeric(type) {
  return NUMERIC_TYPES.has(type);
}

/**
 * Returns the type of a value. SELECT LAST returns its values as text, with their type in the next column.
 * @param {import("../app/api.js").Column[]} columns
 * @param {(string | null)[]} row
 * @param {number} i
 */
export function typeOfCell(columns, row, i) {
  const isLast = columns[i]?.name === "Value" && columns[i + 1]?.name === "DataType";
  const named = isLast ? (row[i + 1] ?? "") : "";
  // Any query can give its columns these names.
  const form = isNumeric(named) ? NUMBER : FORMS.get(named);
  return form?.test(row[i] ?? "") ? named : (columns[i]?.type ?? "");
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
