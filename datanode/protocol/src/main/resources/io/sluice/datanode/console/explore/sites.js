/** @file The site of a series is its node after `root`. The same tag has the same path below each site. */
import { splitPath } from "../sql/quote.js";
import { compareNames } from "../ui/table.js";
import { loadDetails } from "./catalog.js";

/** The site in a pattern that selects a tag at all sites. */
export const ALL_SITES = "*";

export const SITES_MAX = 2000;
const AGE_MS_MAX = 60_000;

/** @param {string} path */
export function siteOf(path) {
  return splitPath(path)[1] ?? "";
}

/** @param {string} path */
export function tagOf(path) {
  return splitPath(path).slice(2).join(".");
}

/**
 * @param {string} site
 * @param {string} tag
 */
export function pathAt(site, tag) {
  return `root.${site}.${tag}`;
}

/** Knows which sites have the tags of a view. */
export class Sites {
  /** @type {Map<string, string[]>} */
  #byTag = new Map();
  #reloadedAt = Date.now();

  /**
   * @param {string[]} paths
   * @param {AbortSignal} signal
   */
  async load(paths, signal) {
    const isOutdated = Date.now() - this.#reloadedAt > AGE_MS_MAX;
    this.#reloadedAt = isOutdated ? Date.now() : this.#reloadedAt;
    for (const tag of new Set(paths.map(tagOf))) {
      if (tag && (isOutdated || !this.#byTag.has(tag))) {
        const found = await loadDetails(pathAt(ALL_SITES, tag), SITES_MAX, signal);
        this.#byTag.set(
          tag,
          found.map(({ path }) => siteOf(path)),
        );
      }
    }
  }

  /**
   * A series that only one site has, such as the weather, is part of the view at every site.
   * @param {string} path
   */
  #moves(path) {
    return this.#byTag.get(tagOf(path))?.some((site) => site !== siteOf(path)) ?? false;
  }

  /**
   * Returns the sites to which a view can be switched, and its current one, which is "" if it has several.
   * @param {string[]} paths
   */
  choices(paths) {
    const moving = paths.filter((path) => this.#moves(path));
    const [current = "", ...others] = new Set(moving.map(siteOf));
    const sites = new Set(moving.flatMap((path) => this.#byTag.get(tagOf(path)) ?? []));
    return { sites: [...sites].sort(compareNames), current: others.length > 0 ? "" : current };
  }

  /**
   * Returns the paths of the same view at another site.
   * @param {string[]} paths
   * @param {string} site
   */
  switched(paths, site) {
    return [
      ...new Set(paths.map((path) => (this.#moves(path) ? pathAt(site, tagOf(path)) : path))),
    ];
  }
}
