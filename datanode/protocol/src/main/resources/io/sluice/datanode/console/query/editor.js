/** @file The SQL editor: a transparent text area over a colored copy of its text, in which errors are marked. */
import { highlight } from "../sql/highlight.js";
import { h } from "../ui/dom.js";
import { Completion } from "./completion.js";

/** @typedef {import("../sql/script.js").Span} Span */

export class Editor {
  element;

  #input = h("textarea", {
    "aria-label": "SQL statements",
    placeholder: "SELECT LAST * FROM root.**",
    autocapitalize: "none",
    spellcheck: "false",
  });
  #copy = h("pre", { "aria-hidden": "true" });
  #completion = new Completion(this.#input, (offset) => this.#locate(offset));
  #onChange;

  /**
   * @param {string} text
   * @param {{onChange: (text: string) => void, onRun: () => void}} listeners
   */
  constructor(text, { onChange, onRun }) {
    this.#onChange = onChange;
    this.element = h(
      "div",
      { class: "editor" },
      h("div", {}, this.#copy, this.#input),
      this.#completion.element,
    );
    this.#input.oninput = () => {
      this.#changed();
      void this.#completion.update();
    };
    this.#input.onkeydown = (event) => {
      if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        this.#completion.close();
        onRun();
      } else if (this.#completion.handle(event)) {
        event.preventDefault();
      }
    };
    this.text = text;
  }

  get text() {
    return this.#input.value;
  }

  set text(text) {
    this.#input.value = text;
    this.#changed();
  }

  /**
   * The selected part of the text, or all of it if nothing is selected.
   * @returns {Span}
   */
  get selection() {
    const { selectionStart: start, selectionEnd: end } = this.#input;
    return start < end ? { start, end } : { start: 0, end: this.text.length };
  }

  focus() {
    this.#input.focus();
  }

  /**
   * Marks an error until the text changes, and puts the cursor there.
   * @param {Span} span
   */
  markError(span) {
    this.#draw(span);
    this.#input.setSelectionRange(span.start, span.start);
    this.#input.focus();
    this.#copy.querySelector("mark")?.scrollIntoView({ block: "nearest" });
  }

  clearError() {
    this.#draw(null);
  }

  /**
   * Returns where a character of the text is on the screen.
   * @param {number} offset
   */
  #locate(offset) {
    const nodes = document.createNodeIterator(this.#copy, NodeFilter.SHOW_TEXT);
    let start = 0;
    for (let node = nodes.nextNode(); node instanceof Text; node = nodes.nextNode()) {
      if (offset < start + node.length) {
        const range = new Range();
        range.setStart(node, offset - start);
        range.setEnd(node, offset - start + 1);
        return range.getBoundingClientRect();
      }
      start += node.length;
    }
    return undefined;
  }

  #changed() {
    this.#draw(null);
    this.#onChange(this.text);
  }

  /** @param {Span | null} error */
  #draw(error) {
    const { text } = this;
    const { start, end } = error ?? { start: text.length, end: text.length };
    this.#input.ariaInvalid = String(error !== null);
    // The final line break gives an empty last line its height.
    this.#copy.replaceChildren(
      ...highlight(text.slice(0, start)),
      error ? h("mark", {}, text.slice(start, end)) : "",
      ...highlight(`${text.slice(end)}\n`),
    );
  }
}
