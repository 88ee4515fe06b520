/** @file The searchable tree of series with their last values. It follows the ARIA pattern for trees. */
import { ifForbidden } from "../app/api.js";
import { swatch } from "../ui/colors.js";
import { button, iconButton, searchField } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatCount, formatTimestamp, formatValue } from "../ui/format.js";
import { icon } from "../ui/icons.js";
import { Poller } from "../ui/poller.js";
import { emptyState, pollerState } from "../ui/states.js";
import { loadLastPoints, SEARCH_CHARS_MAX } from "./catalog.js";
import { ageIfOld, SERIES_MAX } from "./selection.js";
import { sourcesOf, TreeModel } from "./tree-model.js";

/**
 * @typedef {import("./tree-model.js").TreeRow} TreeRow
 * @typedef {object} Content
 * @property {TreeRow[]} rows
 * @property {TreeModel["matches"]} matches
 * @property {Awaited<ReturnType<typeof loadLastPoints>> | null} last
 */

const INTERVAL_MS = 3000;
const SEARCH_DELAY_MS = 120;

/** Identifies a row. The row for more children has the path of its parent. */
const keyOf = (/** @type {TreeRow} */ { kind, path }) => `${kind} ${path}`;

export class SeriesTree {
  element;

  #model = new TreeModel();
  #body = h("div", { class: "tree-body" });
  #options;
  /** @type {Poller<Content>} */
  #content;
  /** The key of the one row that Tab reaches. */
  #current = "";

  /**
   * @param {object} options
   * @param {string[]} options.expanded the branches to show at first
   * @param {(path: string) => number | undefined} options.colorOf the color of a selected series
   * @param {(path: string) => void} options.onToggle
   * @param {(paths: string[]) => void} options.onDraw called with the matches of a search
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
    const search = searchField("Search names and descriptions", "", (text) => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        this.#model.search = text.slice(0, SEARCH_CHARS_MAX);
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
    const rows = await this.#model.load(signal);
    const { matches } = this.#model;
    // The matches appear before their values, which can take longer.
    if (this.#content.value && !signal.aborted) {
      this.#content.value = { ...this.#content.value, rows, matches };
      this.draw();
    }
    const paths = rows.filter(({ kind }) => kind === "series").map(({ path }) => path);
    const last =
      paths.length > 0 ? await loadLastPoints(paths, signal).catch(ifForbidden(null)) : null;
    return { rows, matches, last };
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
      this.#remainder(),
    );
    if (isFirst) {
      const wanted = `branch ${this.#options.expanded[0]}`;
      const item = this.#items().find(({ dataset }) => dataset.key === wanted);
      // scrollIntoView would also move the page, and on a phone hide the charts.
      this.#body.scrollTop = (item?.offsetTop ?? 0) - this.#body.clientHeight / 2;
    }
  }

  #drawAllButton() {
    const { total = 0, groups = [] } = this.#content.value?.matches ?? {};
    const draw = () => this.#options.onDraw(groups.flatMap(sourcesOf));
    return (
      groups.length > 1 &&
      total <= SERIES_MAX &&
      button(`Draw all ${total}`, draw, { icon: "explore" })
    );
  }

  #remainder() {
    const { total = 0, groups = [] } = this.#content.value?.matches ?? {};
    const listed = groups.reduce((sum, { sites }) => sum + sites.length, 0);
    const text = `Only ${formatCount(listed)} of ${formatCount(total)} matches are listed. Add a word.`;
    return listed < total && h("p", { class: "muted padded" }, text);
  }

  #nothing() {
    return this.#model.search
      ? emptyState(
          "search",
          "No series matches",
          "Each word must occur in the path, the alias, a tag or an attribute such as the description.",
        )
      : emptyState("explore", "No series yet", "A series appears here with its first point.");
  }

  /** @param {TreeRow} row */
  #row(row) {
    const { kind, path, label, level, expanded, details, group } = row;
    const color = kind === "series" ? this.#options.colorOf(path) : undefined;
    const last = kind === "series" ? this.#content.value?.last?.points.get(path) : undefined;
    const age = ageIfOld(last, this.#content.value?.last?.serverTime ?? 0);
    const marker = color === undefined ? h("span", { class: "swatch unused" }) : swatch(color);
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
        title: [
          path,
          group?.description,
          last && `${last.type}, last point at ${formatTimestamp(last.time)}`,
        ]
          .filter(Boolean)
          .join("\n"),
        onclick: () => this.#activate(row),
        onfocus: () => this.#makeCurrent(row),
      },
      Array.from({ length: level - 1 }, () => h("span", { class: "indent" })),
      h(
        "span",
        { class: "marker" },
        kind === "branch" ? icon("right") : kind === "series" && marker,
      ),
      h("span", { class: "label" }, label, details && h("small", {}, details)),
      last &&
        h(
          "span",
          { class: "value" },
          formatValue(last.value, last.type),
          age && h("small", { class: "age" }, age),
        ),
      group && this.#drawButton(group),
    );
  }

  /** @param {import("./catalog.js").Group} group */
  #drawButton(group) {
    const onclick = (/** @type {Event} */ event) => {
      event.stopPropagation();
      this.#options.onDraw(sourcesOf(group));
    };
    const { complete, count, sites } = group;
    const share = complete || sites.length === count ? "" : `${sites.length} of `;
    return h("button", { tabindex: -1, onclick }, `Draw ${share}${formatCount(count)} sites`);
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
      Enter: () => (row.group ? this.#options.onDraw(sourcesOf(row.group)) : this.#activate(row)),
      " ": () => this.#activate(row),
    };
    const action = actions[event.key];
    if (action) {
      event.preventDefault();
      action();
    }
  }
}
