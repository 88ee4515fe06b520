/** @file Which paths of the tree are expanded or found, and the rows that result. */
import { nodeName, splitPath } from "../sql/quote.js";
import { loadChildren, searchSeries } from "./catalog.js";
import { shortName } from "./lines.js";
import { ALL_SITES, pathAt } from "./sites.js";

/**
 * @typedef {import("./catalog.js").Entry} Entry
 * @typedef {object} TreeRow
 * @property {"branch" | "series" | "more"} kind "more" stands for children that are not shown yet
 * @property {string} path for "more", the parent's
 * @property {string} label
 * @property {string} [details] for a match of a search, which is shown without its ancestors
 * @property {import("./catalog.js").Group} [group] for the branch of a tag that matches at several sites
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
  /** The words to search for, or "" to show the tree. */
  search = "";
  /** @type {{search: string, total: number, groups: import("./catalog.js").Group[]} | null} */
  #matches = null;

  /** The result of the search, or null while the tree is shown. */
  get matches() {
    return this.search === "" ? null : this.#matches;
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
      const found = await searchSeries(search, signal);
      signal.throwIfAborted();
      this.#matches = { search, ...found };
      if (found.groups.length === 1 && found.groups[0]) {
        this.reveal(pathAt(ALL_SITES, found.groups[0].suffix));
      }
    }
    return this.#matches.groups.flatMap((group) => this.#groupRows(group));
  }

  /**
   * @param {import("./catalog.js").Group} group
   * @returns {TreeRow[]}
   */
  #groupRows(group) {
    const { suffix, sites, count, description } = group;
    const path = pathAt(count === 1 ? (sites[0] ?? "") : ALL_SITES, suffix);
    const nodes = splitPath(count === 1 ? path : `root.${suffix}`);
    const label = nodeName(nodes.at(-1) ?? "");
    const details = [shortName(nodes.slice(0, -1).join(".")), description]
      .filter(Boolean)
      .join(" · ");
    if (count === 1) {
      return [{ kind: "series", path, label, details, level: 1 }];
    }
    const expanded = this.#expanded.has(path);
    return [
      { kind: "branch", path, label, details, level: 1, expanded, group },
      ...(expanded ? sites : []).map(
        (site) =>
          /** @type {TreeRow} */ ({
            kind: "series",
            path: pathAt(site, suffix),
            label: nodeName(site),
            level: 2,
          }),
      ),
    ];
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

/**
 * Returns the paths that draw a group. A pattern also selects the sites that join later.
 * @param {import("./catalog.js").Group} group
 */
export function sourcesOf({ suffix, sites, count, complete }) {
  return (complete && count > 1 ? [ALL_SITES] : sites).map((site) => pathAt(site, suffix));
}
