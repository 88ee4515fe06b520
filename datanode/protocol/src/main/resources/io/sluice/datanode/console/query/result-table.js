/** @file Shows any result as a table. */
import { h, render } from "../ui/dom.js";
import { formatCount, formatTimestamp, formatValue } from "../ui/format.js";
import { Table } from "../ui/table.js";
import { isNumeric, typeOfCell } from "./values.js";

const COLUMNS_MAX = 200;

/**
 * @param {import("../app/api.js").Result} result
 * @param {string} [zone] the browser's by default
 */
export function resultTable({ columns, rows }, zone) {
  const element = h("div", { class: "result-table" });
  /** @type {Table<(string | null)[]>} */
  const table = new Table({
    label: "Result",
    columns: columns.slice(0, COLUMNS_MAX).map(({ name, type }, i) => ({
      title: name,
      style: styleOf(type),
      cell: (row) => cell(row[i] ?? null, typeOfCell(columns, row, i), zone),
    })),
    redraw: draw,
  });

  function draw() {
    const note = `The table shows ${COLUMNS_MAX} of ${formatCount(columns.length)} columns. The CSV file has all.`;
    render(
      element,
      columns.length > COLUMNS_MAX && h("p", { class: "muted padded" }, note),
      table.view(rows),
    );
  }

  draw();
  return element;
}

/** @param {string} type */
function styleOf(type) {
  if (type === "TIMESTAMP") {
    return "time muted";
  }
  return isNumeric(type) ? "number" : "text";
}

/**
 * @param {string | null} value
 * @param {string} type
 * @param {string | undefined} zone
 */
function cell(value, type, zone) {
  if (value === null) {
    return h("span", { class: "null" }, "null");
  }
  const shown = type === "TIMESTAMP" ? formatTimestamp(value, zone) : formatValue(value, type);
  return shown === value ? value : h("span", { title: value }, shown);
}
