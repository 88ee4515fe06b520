/** @file Small controls and building blocks that the pages share. */
import { h } from "./dom.js";
import { icon } from "./icons.js";

/**
 * @typedef {"ok" | "warn" | "error" | "info"} Tone
 * @typedef {import("./dom.js").Content} Content
 * @typedef {import("./icons.js").IconName} IconName
 */

/** Orders items so that errors come first, then warnings. */
export const SEVERITY = { error: 0, warn: 1, info: 2, ok: 3 };

/**
 * Shows a state in words, color and shape.
 * @param {Tone} tone
 * @param {string} text
 */
export function badge(tone, text) {
  return h("span", { class: `badge ${tone}` }, icon(tone), text);
}

/**
 * @param {string} text
 * @param {() => unknown} onclick
 * @param {{icon?: IconName, style?: "primary" | "danger", disabled?: boolean}} [options]
 */
export function button(text, onclick, options = {}) {
  const { style, disabled } = options;
  const attributes = { type: "button", class: style, disabled, onclick };
  return h("button", attributes, options.icon && icon(options.icon), text);
}

/**
 * @param {IconName} name
 * @param {string} label
 * @param {() => unknown} onclick
 * @param {boolean} [disabled]
 */
export function iconButton(name, label, onclick, disabled) {
  return h(
    "button",
    { type: "button", class: "quiet", title: label, "aria-label": label, disabled, onclick },
    icon(name),
  );
}

/**
 * A row of buttons of which at most one is pressed.
 * @param {string} label
 * @param {string[]} choices
 * @param {string | undefined} chosen
 * @param {(choice: string) => void} onChoose
 */
export function segments(label, choices, chosen, onChoose) {
  return h(
    "div",
    { class: "segments", role: "group", "aria-label": label },
    choices.map((choice) =>
      h(
        "button",
        { "aria-pressed": String(choice === chosen), onclick: () => onChoose(choice) },
        choice,
      ),
    ),
  );
}

/**
 * A drop-down list.
 * @param {Record<string, string>} choices the text of each value
 * @param {import("./dom.js").Attributes} attributes
 */
export function dropDown(choices, attributes) {
  return h(
    "select",
    attributes,
    Object.entries(choices).map(([value, text]) => h("option", { value }, text)),
  );
}

/**
 * A button that copies the text of an element.
 * @param {string} text
 * @param {HTMLElement} source
 */
export function copyButton(text, source) {
  const copy = button(text, () => {
    // Unlike the Clipboard API, this also works without HTTPS.
    getSelection()?.selectAllChildren(source);
    copy.textContent = document.execCommand("copy") ? "Copied" : "Press Ctrl+C";
  });
  return copy;
}

/**
 * @param {string} label
 * @param {HTMLElement} input
 * @param {string} [hint]
 */
export function field(label, input, hint) {
  return h("label", { class: "field" }, h("span", {}, label), input, hint && h("small", {}, hint));
}

/**
 * @param {string} label
 * @param {HTMLInputElement} input
 */
export function checkbox(label, input) {
  return h("label", { class: "checkbox" }, input, label);
}

/**
 * @param {string} label
 * @param {string} value
 * @param {(text: string) => void} onSearch called with the trimmed text after each change
 */
export function searchField(label, value, onSearch) {
  const input = h("input", { type: "search", value, placeholder: label, "aria-label": label });
  input.spellcheck = false;
  input.oninput = () => onSearch(input.value.trim());
  return h("div", { class: "search" }, icon("search"), input, h("kbd", {}, "/"));
}

/**
 * @param {string} title
 * @param {...Content} actions
 */
export function pageHeader(title, ...actions) {
  return h("header", { class: "page-header" }, h("h1", {}, title), ...actions);
}

/**
 * A card with a title.
 * @param {string} title
 * @param {...Content} content
 */
export function section(title, ...content) {
  return h("section", { class: "card" }, h("header", {}, h("h2", {}, title)), ...content);
}

/**
 * Lists labels with their values, and omits those without a value.
 * @param {"facts" | "figures"} layout one below the other, or large and side by side
 * @param {[string, Content][]} entries
 */
export function definitions(layout, entries) {
  return h(
    "dl",
    { class: layout },
    entries
      .filter(([, value]) => value !== null && value !== undefined)
      .map(([label, value]) => h("div", {}, h("dt", {}, label), h("dd", {}, value))),
  );
}
