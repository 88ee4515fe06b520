/** @file A table with sorting and paging. It creates elements for one page of rows only. */
import { iconButton } from "./controls.js";
import { h } from "./dom.js";
import { formatCount } from "./format.js";

/**
 * @template T
 * @typedef {object} TableColumn
 * @property {string} title
 * @property {(row: T) => import("./dom.js").Content} cell
 * @property {string} [style] CSS classes: "number" aligns right, "wide" takes the remaining width
 * @property {(row: T) => string | number | null} [sortKey] makes the column sortable
 */

const PAGE_ROWS = 100;
const collator = new Intl.Collator("en", { numeric: true });

/**
 * Compares names so that `site9` comes before `site10`.
 * @param {string} a
 * @param {string} b
 */
export function compareNames(a, b) {
  return collator.compare(a, b);
}

/** @template T */
export class Table {
  #options;
  #page = 0;
  /** @type {TableColumn<T> | null} */
  #sortedBy = null;
  #descending = false;

  /**
   * @param {object} options
   * @param {string} options.label
   * @param {TableColumn<T>[]} options.columns
   * @param {(row: T) => import("./dom.js").Attributes} [options.rowAttributes]
   * @param {() => void} options.redraw called when the user has sorted or paged
   */
  constructor(options) {
    this.#options = options;
  }

  showFirstPage() {
    this.#page = 0;
  }

  /**
   * Returns the elements for `render`.
   * @param {T[]} rows in the order that applies until the user sorts them
   */
  view(rows) {
    const { label, columns, rowAttributes } = this.#options;
    this.#page = Math.min(this.#page, Math.max(0, Math.ceil(rows.length / PAGE_ROWS) - 1));
    const first = this.#page * PAGE_ROWS;
    const body = this.#sorted(rows)
      .slice(first, first + PAGE_ROWS)
      .map((row) =>
        h(
          "tr",
          rowAttributes?.(row),
          columns.map(({ style, cell }) => h("td", { class: style }, cell(row))),
        ),
      );
    const headings = columns.map((column) => this.#heading(column));
    return [
      h(
        "div",
        { class: "table", role: "region", "aria-label": label, tabindex: 0 },
        h("table", {}, h("thead", {}, h("tr", {}, headings)), h("tbody", {}, body)),
      ),
      rows.length > PAGE_ROWS && this.#pager(first, first + body.length, rows.length),
    ];
  }

  /** @param {T[]} rows */
  #sorted(rows) {
    const key = this.#sortedBy?.sortKey;
    if (!key) {
      return rows;
    }
    const direction = this.#descending ? -1 : 1;
    return rows.toSorted((rowA, rowB) => {
      const [a, b] = [key(rowA), key(rowB)];
      if (a === null || b === null) {
        return Number(a === null) - Number(b === null);
      }
      const numeric = typeof a === "number" && typeof b === "number";
      return direction * (numeric ? a - b : compareNames(String(a), String(b)));
    });
  }

  /** @param {TableColumn<T>} column */
  #heading(column) {
    const order = this.#descending ? "descending" : "ascending";
    return h(
      "th",
      { scope: "col", class: column.style, "aria-sort": column === this.#sortedBy && order },
      column.sortKey
        ? h("button", { class: "plain", onclick: () => this.#sortBy(column) }, column.title)
        : column.title,
    );
  }

  /** @param {TableColumn<T>} column */
  #sortBy(column) {
    const largestFirst = column.style === "number";
    this.#descending = column === this.#sortedBy ? !this.#descending : largestFirst;
    this.#sortedBy = column;
    this.#goTo(0);
  }

  /** @param {number} page */
  #goTo(page) {
    this.#page = page;
    this.#options.redraw();
  }

  /**
   * @param {number} first
   * @param {number} end
   * @param {number} total
   */
  #pager(first, end, total) {
    return h(
      "footer",
      { class: "pager" },
      `${formatCount(first + 1)}–${formatCount(end)} of ${formatCount(total)}`,
      iconButton("left", "Previous page", () => this.#goTo(this.#page - 1), first === 0),
      iconButton("right", "Next page", () => this.#goTo(this.#page + 1), end === total),
    );
  }
}
