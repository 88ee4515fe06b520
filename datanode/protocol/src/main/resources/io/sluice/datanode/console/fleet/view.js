/** @file What the views of the fleet page have in common. */
import { selectRows } from "../app/api.js";
import { h, render } from "../ui/dom.js";
import { formatUtc } from "../ui/format.js";
import { Poller } from "../ui/poller.js";
import { pollerState } from "../ui/states.js";
import { Table } from "../ui/table.js";

/**
 * @typedef {import("../app/api.js").Row} Row
 * @typedef {import("../ui/table.js").TableColumn<Row>} Column
 * @typedef {import("../ui/dom.js").Content} Content
 */

/**
 * @typedef {{element: HTMLElement, draw: () => void, refresh: () => Promise<void>}} LiveView
 * @typedef {LiveView & {controls?: Content}} View The controls are shown in the page's header.
 * @typedef {(parameters: URLSearchParams, signal: AbortSignal) => View} ViewFactory
 */

const INTERVAL_MS = 5000;

/**
 * Returns an element that shows a value and keeps it up to date.
 * @template T
 * @param {(signal: AbortSignal) => Promise<T>} load
 * @param {(value: T) => (HTMLElement | false | null)[] | HTMLElement} content
 * @param {AbortSignal} signal
 * @returns {LiveView}
 */
export function liveView(load, content, signal) {
  const element = h("div", { class: "stack" });
  const poller = new Poller(load, draw, INTERVAL_MS, signal);

  function draw() {
    render(element, pollerState(poller), poller.value !== undefined && content(poller.value));
  }

  draw();
  return { element, draw, refresh: () => poller.refresh() };
}

/**
 * Returns a table whose rows do not change.
 * @param {string} label
 * @param {Column[]} columns
 * @param {Row[]} rows
 */
export function fixedTable(label, columns, rows) {
  const element = h("div", { class: "card" });
  const table = new Table({ label, columns, redraw });

  function redraw() {
    render(element, table.view(rows));
  }

  redraw();
  return element;
}

/**
 * Executes a SHOW statement whose times are for {@link timeColumn}.
 * @param {string} statement
 * @param {AbortSignal} signal
 */
export function showRows(statement, signal) {
  return selectRows(statement, { signal, timeZone: "UTC" });
}

/**
 * @param {string} title
 * @param {string} name of a column of the result
 * @returns {Column}
 */
export function timeColumn(title, name) {
  return { title, cell: (row) => formatUtc(row[name]) };
}
