/** @file Converts a result to CSV that is safe to open in a spreadsheet. */
import { splitTimestamp } from "../sql/timestamps.js";
import { isNumeric, typeOfCell } from "./values.js";

/** Tells spreadsheets that the file is UTF-8. */
const BYTE_ORDER_MARK = "\uFEFF";

/**
 * Quotes text, and puts an apostrophe before text that a spreadsheet would evaluate. Text that already has
 * apostrophes there gets one more. `./sluice export --spreadsheet` follows the same rule.
 * @param {string} text
 */
function textField(text) {
  // LibreOffice drops NUL characters before it looks for a formula.
  const guarded = /^'*[=+\-@\t\r]/.test(text.replaceAll("\0", "")) ? `'${text}` : text;
  return `"${guarded.replaceAll('"', '""')}"`;
}

/**
 * @param {string | null} value
 * @param {string} type
 */
function valueField(value, type) {
  if (value === null) {
    return "";
  }
  if (type === "TIMESTAMP") {
    const { ms, digits } = splitTimestamp(value);
    const date = new Date(ms);
    return Number.isNaN(date.getTime()) ? value : date.toISOString().replace("Z", `${digits}Z`);
  }
  return (isNumeric(type) && /^-?\d/.test(value)) || type === "BOOLEAN" ? value : textField(value);
}

/** @param {import("../app/api.js").Result} result */
function toCsv({ columns, rows }) {
  const lines = [
    columns.map(({ name }) => textField(name)),
    ...rows.map((row) => row.map((value, i) => valueField(value, typeOfCell(columns, row, i)))),
  ];
  return BYTE_ORDER_MARK + lines.map((fields) => `${fields.join(",")}\r\n`).join("");
}

/**
 * @param {import("../app/api.js").Result} result
 * @param {string} name of the file, without its extension
 */
export function downloadCsv(result, name) {
  saveFile(
    new Blob([toCsv(result)], { type: "text/csv;charset=utf-8" }),
    result.truncated ? `${name}-first-${result.rows.length}-rows.csv` : `${name}.csv`,
  );
}

/**
 * @param {Blob} content
 * @param {string} name
 */
export function saveFile(content, name) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
