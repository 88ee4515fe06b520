/** @file Shows a statement that the console suggests. */
import { openInEditor } from "../query/draft.js";
import { button } from "../ui/controls.js";
import { h } from "../ui/dom.js";
import { highlight } from "./highlight.js";

/**
 * @param {string} statement
 * @param {string} [place] where to run it, if not on this cluster
 */
export function snippet(statement, place) {
  return h(
    "div",
    { class: "snippet" },
    h("code", {}, highlight(statement)),
    place
      ? h("span", { class: "muted" }, `Run at ${place}`)
      : button("Open in Query", () => openInEditor(statement)),
  );
}
