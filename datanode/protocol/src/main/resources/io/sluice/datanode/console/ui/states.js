/** @file What a view shows instead of data, or above it: loading, empty, failed and outdated. */
import { ApiError, NO_PERMISSION } from "../app/api.js";
import { button } from "./controls.js";
import { h } from "./dom.js";
import { formatSecond } from "./format.js";
import { icon } from "./icons.js";

/**
 * @typedef {import("./dom.js").Content} Content
 * @typedef {import("./poller.js").Poller<unknown>} AnyPoller
 */

export function loadingState() {
  return h(
    "div",
    { class: "loading", role: "status", "aria-label": "Loading", "data-key": "loading" },
    [1, 2, 3].map(() => h("div")),
  );
}

/**
 * @param {import("./icons.js").IconName} symbol
 * @param {string} title
 * @param {string} text what the user can do next
 * @param {...Content} actions
 */
export function emptyState(symbol, title, text, ...actions) {
  return h(
    "div",
    { class: "empty", "data-key": title },
    icon(symbol),
    h("h2", {}, title),
    h("p", {}, text),
    ...actions,
  );
}

/**
 * @param {import("./controls.js").Tone} tone
 * @param {...Content} content
 */
export function notice(tone, ...content) {
  return h(
    "div",
    { class: `notice ${tone}`, role: tone === "error" ? "alert" : "status" },
    icon(tone),
    h("div", {}, ...content),
  );
}

/** @param {unknown} error */
export function errorNotice(error) {
  const code = error instanceof ApiError ? error.code : undefined;
  return notice("error", messageOf(error), code && h("span", { class: "code" }, `Status ${code}`));
}

/**
 * Returns the state of a poller that has no value yet, a warning if its value is outdated, and otherwise null.
 * @param {AnyPoller} poller
 */
export function pollerState(poller) {
  const { value, error } = poller;
  if (error === undefined) {
    return value === undefined ? loadingState() : null;
  }
  if (value !== undefined) {
    const title = h("strong", {}, `Not updated since ${formatSecond(poller.loadedAt)}. `);
    return h(
      "div",
      { class: "outdated", "data-key": "outdated" },
      notice("error", title, messageOf(error)),
    );
  }
  if (error instanceof ApiError && error.code === NO_PERMISSION) {
    return emptyState("lock", "You do not have access to this", error.message);
  }
  const retry = button("Try again", () => poller.refresh(), { icon: "refresh" });
  return emptyState("error", "Cannot load the data", messageOf(error), retry);
}

/** @param {unknown} error */
export function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}
