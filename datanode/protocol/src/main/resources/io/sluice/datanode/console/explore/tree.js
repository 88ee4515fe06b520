/** @file The searchable tree of series with their last values. It follows the ARIA pattern for trees. */
import { ifForbidden } from "../app/api.js";
import { swatch } from "../ui/chart.js";
import { button, iconButton, searchField } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatTimestamp, formatValue } from "../ui/format.js";
import { icon } from "../ui/icons.js";
import { Poller } from "../ui/poller.js";
import { emptyState, pollerState } from "../ui/states.js";
import { loadLastPoints, MATCHES_MAX } from "./catalog.js";
import { SERIES_MAX } from "./selection.js";
import { TreeModel } from "./tree-model.js";

/** @typedef {import("./tree-model.js").TreeRow} TreeRow */

const INTERVAL_MS = 3000;
const SEARCH_DELAY_MS = 250;

/** Identifies a row. The row for more children has the path of its parent. */
const keyOf = (/** @type {TreeRow} */ { kind, path }) => `${kind} ${path}`;

export class SeriesTree {
  element;

  #model = new TreeModel();
  #body = h("div", { class: "tree-body" });
  #options;
  #content;
  /** The key of the one row that Tab reaches. */
  #current = "";

  /**
   * @param {object} options
   * @param {string[]} options.expanded the branches to show at first
   * @param {(path: string) => number | undefined} options.colorOf the color of a selected series
   * @param {(path: string) => void} options.onToggle
   * @param {(paths: string[]) => void} options.onDrawAll called with the matches of a search
   * @param {AbortSignal} signal
   */
  constructor(options, signal) {
    this.#options = options;
    options.expanded.forEach((path) => this.#model.reveal(path));
    this.#content = new Poller(
      (request) => this.#load(request),
      () => this.draw(),
      INTERVAL_MS,
      signal,
    );
    let timer = 0;
    const search = searchField("Search by name or pattern", "", (text) => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        this.#model.search = text;
        void this.#content.refresh();
      }, SEARCH_DELAY_MS);
    });
    const reload = iconButton("refresh", "Look for new series", () => {
      this.#model.invalidate();
      return this.#content.refresh();
    });
    this.#body.onkeydown = (event) => this.#navigate(event);
    this.element = h(
      "section",
      { class: "card tree" },
      h("header", {}, search, reload),
      this.#body,
    );
    this.draw();
  }

  /** @param {AbortSignal} signal */
  async #load(signal) {
    const isSearch = this.#model.search !== "";
    const rows = await this.#model.load(signal);
    const paths = rows.filter(({ kind }) => kind === "series").map(({ path }) => path);
    const last =
      paths.length > 0 ? await loadLastPoints(paths, signal).catch(ifForbidden(null)) : null;
    return { rows, lastPoints: last?.points, matches: isSearch ? paths : [] };
  }

  draw() {
    const rows = this.#content.value?.rows;
    const isFirst = this.#current === "";
    if (rows?.[0] && !rows.some((row) => keyOf(row) === this.#current)) {
      this.#current = keyOf(rows[0]);
    }
    const attributes = { role: "tree", "aria-label": "Series", "aria-multiselectable": "true" };
    render(
      this.#body,
      pollerState(this.#content),
      rows?.length === 0 && this.#nothing(),
      this.#drawAllButton(),
      Boolean(rows?.length) &&
        h(
          "div",
          attributes,
          rows?.map((row) => this.#row(row)),
        ),
      this.#model.hasMoreMatches &&
        h("p", { class: "muted padded" }, `Only the first ${MATCHES_MAX} matches are listed.`),
    );
    if (isFirst) {
      const wanted = `branch ${this.#options.expanded[0]}`;
      this.#items()
        .find((item) => item.dataset.key === wanted)
        ?.scrollIntoView({ block: "center" });
    }
  }

  #drawAllButton() {
    const matches = this.#content.value?.matches ?? [];
    const text =
      matches.length > SERIES_MAX ? `Draw the first ${SERIES_MAX}` : `Draw all ${matches.length}`;
    return (
      matches.length > 1 &&
      button(text, () => this.#options.onDrawAll(matches), { icon: "explore" })
    );
  }

  #nothing() {
    return this.#model.search
      ? emptyState(
          "search",
          "No series matches",
          "Search for a part of a path, or for a pattern such as oven*.temperature. Case matters.",
        )
      : emptyState("explore", "No series yet", "A series appears here with its first point.");
  }

  /** @param {TreeRow} row */
  #row(row) {
    const { kind, path, label, level, expanded } = row;
    const color = kind === "series" ? this.#options.colorOf(path) : undefined;
    const last = kind === "series" ? this.#content.value?.lastPoints?.get(path) : undefined;
    const marker = color === undefined ? h("span", { class: "swatch" }) : swatch(color);
    return h(
      "div",
      {
        role: "treeitem",
        class: kind,
        "data-key": keyOf(row),
        "aria-level": level,
        "aria-expanded": kind === "branch" && String(expanded),
        "aria-selected": kind === "series" && String(color !== undefined),
        tabindex: keyOf(row) === this.#current ? 0 : -1,
        title: last ? `${path}\n${last.type}, last point at ${formatTimestamp(last.time)}` : path,
        onclick: () => this.#activate(row),
        onfocus: () => this.#makeCurrent(row),
      },
      Array.from({ length: level - 1 }, () => h("span", { class: "indent" })),
      h(
        "span",
        { class: "marker" },
        kind === "branch" ? icon("right") : kind === "series" && marker,
      ),
      h("span", { class: "label" }, label, row.device && h("small", {}, row.device)),
      last && h("span", { class: "value" }, formatValue(last.value, last.type)),
    );
  }

  /** @param {TreeRow} row */
  #makeCurrent(row) {
    this.#current = keyOf(row);
    for (const item of this.#items()) {
      item.tabIndex = item.dataset.key === this.#current ? 0 : -1;
    }
  }

  #items() {
    return [...this.#body.querySelectorAll("div")].filter((item) => item.role === "treeitem");
  }

  /** @param {TreeRow} row */
  #activate({ kind, path, expanded }) {
    if (kind === "series") {
      this.#options.onToggle(path);
      return;
    }
    if (kind === "more") {
      this.#model.showMore(path);
    } else if (expanded) {
      this.#model.collapse(path);
    } else {
      this.#model.reveal(path);
    }
    void this.#content.refresh();
  }

  /** @param {KeyboardEvent} event */
  #navigate(event) {
    const rows = this.#content.value?.rows ?? [];
    const items = this.#items();
    const index = items.findIndex((item) => item === event.target);
    const row = rows[index];
    if (!row) {
      return;
    }
    const focus = (/** @type {number} */ i) => items[i]?.focus();
    const parent = () => rows.findLastIndex(({ level }, i) => i < index && level < row.level);
    const isClosed = row.kind === "branch" && !row.expanded;
    /** @type {Record<string, () => void>} */
    const actions = {
      ArrowDown: () => focus(index + 1),
      ArrowUp: () => focus(index - 1),
      Home: () => focus(0),
      End: () => focus(rows.length - 1),
      ArrowRight: () => (isClosed ? this.#activate(row) : focus(index + 1)),
      ArrowLeft: () => (row.expanded ? this.#activate(row) : focus(parent())),
      Enter: () => this.#activate(row),
      " ": () => this.#activate(row),
    };
    const action = actions[event.key];
    if (action) {
      event.preventDefault();
      action();
    }
  }
}
