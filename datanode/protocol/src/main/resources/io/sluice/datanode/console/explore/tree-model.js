/** @file Which paths of the tree are expanded or found, and the rows that result. */
import { splitPath } from "../sql/quote.js";
import { loadChildren, MATCHES_MAX, searchSeries } from "./catalog.js";

/**
 * @typedef {import("./catalog.js").Entry} Entry
 * @typedef {object} TreeRow
 * @property {"branch" | "series" | "more"} kind "more" stands for children that are not shown yet
 * @property {string} path for "more", the parent's
 * @property {string} label
 * @property {string} [device] for a match of a search, which is shown without its ancestors
 * @property {number} level from 1
 * @property {boolean} [expanded]
 */

const ROOT = "root";

/** The number of children that a branch shows at first, and that "more" adds. */
const CHILDREN_STEP = 200;

export class TreeModel {
  /**
   * The expanded branches, with the number of children that each shows.
   * @type {Map<string, number>}
   */
  #expanded = new Map([[ROOT, CHILDREN_STEP]]);
  /** @type {Map<string, Entry[]>} */
  #children = new Map();
  /** The text that the paths of series must contain, or "" to show the tree. */
  search = "";
  /** @type {{search: string, entries: Entry[]} | null} */
  #matches = null;

  /** Whether the rows are the result of a search that found more series than it lists. */
  get hasMoreMatches() {
    return this.search !== "" && (this.#matches?.entries.length ?? 0) > MATCHES_MAX;
  }

  /**
   * Expands a branch and its ancestors.
   * @param {string} path
   */
  reveal(path) {
    splitPath(path).forEach((_node, i, nodes) => {
      const branch = nodes.slice(0, i + 1).join(".");
      this.#expanded.set(branch, this.#expanded.get(branch) ?? CHILDREN_STEP);
    });
  }

  /** @param {string} path */
  collapse(path) {
    this.#expanded.delete(path);
    this.#children.delete(path);
  }

  /** @param {string} path */
  showMore(path) {
    this.#expanded.set(path, (this.#expanded.get(path) ?? 0) + CHILDREN_STEP);
  }

  /** Makes the next {@link load} read everything again. */
  invalidate() {
    this.#children.clear();
    this.#matches = null;
  }

  /**
   * Loads what the rows lack. An empty result is loaded again, so that the first series appears without a click.
   * @param {AbortSignal} signal
   * @returns {Promise<TreeRow[]>}
   */
  async load(signal) {
    const { search } = this;
    if (search === "") {
      return this.#rowsBelow(ROOT, 1, signal);
    }
    if (this.#matches?.search !== search) {
      this.#matches = { search, entries: await searchSeries(search, signal) };
    }
    return this.#matches.entries.slice(0, MATCHES_MAX).map(({ path }) => ({
      kind: "series",
      path,
      label: splitPath(path).at(-1) ?? path,
      device: splitPath(path).slice(1, -1).join("."),
      level: 1,
    }));
  }

  /**
   * @param {string} parent
   * @param {number} level
   * @param {AbortSignal} signal
   * @returns {Promise<TreeRow[]>}
   */
  async #rowsBelow(parent, level, signal) {
    let children = this.#children.get(parent);
    if (!children?.length) {
      children = await loadChildren(parent, signal);
      this.#children.set(parent, children);
      if (children.length === 1 && children[0] && !children[0].isSeries) {
        this.reveal(children[0].path);
      }
    }
    const limit = this.#expanded.get(parent) ?? 0;
    const shown = children.filter(({ path }, i) => i < limit || this.#expanded.has(path));
    /** @type {TreeRow[]} */
    const rows = [];
    for (const { path, isSeries } of shown) {
      const label = path.slice(parent.length + 1);
      const expanded = !isSeries && this.#expanded.has(path);
      rows.push({ kind: isSeries ? "series" : "branch", path, label, level, expanded });
      rows.push(...(expanded ? await this.#rowsBelow(path, level + 1, signal) : []));
    }
    if (children.length > shown.length) {
      rows.push({
        kind: "more",
        path: parent,
        label: `${children.length - shown.length} more…`,
        level,
      });
    }
    return rows;
  }
}
