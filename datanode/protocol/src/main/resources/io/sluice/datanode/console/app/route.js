/** @file Maps pages and their parameters to the fragment of the URL, so that views can be bookmarked. */

/** @typedef {Record<string, string> | URLSearchParams} Parameters */

/**
 * Creates a page. The page stops its work when the signal is aborted.
 * @typedef {(parameters: URLSearchParams, signal: AbortSignal) => HTMLElement} Page
 */

/**
 * @param {string} page
 * @param {Parameters} [parameters]
 */
export function href(page, parameters = {}) {
  const query = new URLSearchParams(parameters).toString();
  return `#/${page}${query && "?"}${query}`;
}

export function currentRoute() {
  const [, page = "", query = ""] = /^#\/(\w+)\??(.*)$/.exec(location.hash) ?? [];
  return { page, parameters: new URLSearchParams(query) };
}

/**
 * Records the state of the current page in the URL, without creating the page again.
 * @param {Parameters} parameters
 */
export function saveParameters(parameters) {
  history.replaceState(null, "", href(currentRoute().page, parameters));
}
