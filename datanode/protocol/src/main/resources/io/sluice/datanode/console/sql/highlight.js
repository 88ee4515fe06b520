/** @file Colors the tokens of SQL text. */
import { h } from "../ui/dom.js";
import { tokenize } from "./script.js";

/** Longer text is not colored, so that typing stays fast. */
const COLORED_CHARS_MAX = 20_000;

/**
 * Returns nodes that together contain exactly the given text.
 * @param {string} text
 */
export function highlight(text) {
  /** @type {(Node | string)[]} */
  const nodes = [];
  let done = 0;
  for (const { start, end, kind } of text.length > COLORED_CHARS_MAX ? [] : tokenize(text)) {
    if (kind !== "other") {
      nodes.push(
        text.slice(done, start),
        h("span", { class: `sql-${kind}` }, text.slice(start, end)),
      );
      done = end;
    }
  }
  return [...nodes, text.slice(done)];
}
