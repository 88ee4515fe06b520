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

/**
 * The open page, if it has asked to follow Back and Forward by itself.
 * @type {{id: number, listener: (parameters: URLSearchParams) => void} | null}
 */
let follower = null;

/**
 * Lets the current page add steps to the browser's history. A return to one of them does not create the page again.
 * @param {(parameters: URLSearchParams) => void} listener called after such a return
 * @param {AbortSignal} signal of the page
 * @returns {(parameters: Parameters) => void} adds a step
 */
export function followHistory(listener, signal) {
  const own = { id: Math.random(), listener };
  follower = own;
  signal.addEventListener("abort", () => (follower = follower === own ? null : follower));
  history.replaceState(own.id, "");
  return (parameters) => {
    const next = href(currentRoute().page, parameters);
    if (next !== location.hash) {
      history.pushState(own.id, "", next);
    }
  };
}

/** Passes a changed URL to the current page if it is one of that page's steps, and returns whether it was. */
export function returnToStep() {
  const isOwn = follower !== null && follower.id === history.state;
  if (isOwn) {
    follower?.listener(currentRoute().parameters);
  }
  return isOwn;
}
