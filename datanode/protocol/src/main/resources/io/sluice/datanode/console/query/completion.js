/** @file The list of names that appears below the cursor of the editor. */
import { h, render } from "../ui/dom.js";
import { contextAt, matchingNames } from "./names.js";

const SHOWN_MAX = 50;

export class Completion {
  element = h("div", {
    class: "completions",
    id: "completions",
    role: "listbox",
    "aria-label": "Names",
    hidden: true,
  });

  #input;
  #locate;
  /** @type {string[]} */
  #names = [];
  #typed = "";
  #active = 0;
  /** Enter breaks the line unless the user has moved within the list. */
  #navigated = false;
  /** @type {{key: string, names: Promise<string[]>, request: AbortController} | null} */
  #loaded = null;

  /**
   * @param {HTMLTextAreaElement} input
   * @param {(offset: number) => DOMRect | undefined} locate returns where a character of the text is on the screen
   */
  constructor(input, locate) {
    this.#input = input;
    this.#locate = locate;
    input.setAttribute("aria-controls", this.element.id);
    input.onblur = input.onclick = () => this.close();
    // The text area keeps the focus.
    this.element.onmousedown = (event) => event.preventDefault();
  }

  /** Offers names for the text before the cursor. Names that cannot be loaded are not offered. */
  async update() {
    const { value, selectionStart } = this.#input;
    const context = contextAt(value, selectionStart);
    if (!context) {
      this.close();
      return;
    }
    this.#show([]);
    if (this.#loaded?.key !== context.key) {
      this.close();
      const request = new AbortController();
      this.#loaded = {
        key: context.key,
        names: context.load(request.signal).catch(() => []),
        request,
      };
    }
    const loaded = this.#loaded;
    const names = await loaded.names;
    if (
      loaded === this.#loaded &&
      value === this.#input.value &&
      selectionStart === this.#input.selectionStart
    ) {
      this.#typed = context.typed;
      this.#show(matchingNames(names, context.typed).slice(0, SHOWN_MAX));
    }
  }

  close() {
    this.#loaded?.request.abort();
    this.#loaded = null;
    this.#show([]);
  }

  /**
   * Returns whether the list has used a key.
   * @param {KeyboardEvent} event
   */
  handle({ key, shiftKey }) {
    const count = this.#names.length;
    if (count === 0 || shiftKey) {
      return false;
    }
    if (key === "ArrowDown" || key === "ArrowUp") {
      this.#active = (this.#active + (key === "ArrowDown" ? 1 : count - 1)) % count;
      this.#navigated = true;
      this.#draw();
      return true;
    }
    if (key === "Tab" || (key === "Enter" && this.#navigated)) {
      this.#accept(this.#names[this.#active] ?? "");
      return true;
    }
    if (["Escape", "ArrowLeft", "ArrowRight", "Home", "End"].includes(key)) {
      this.close();
    }
    return false;
  }

  /** @param {string} name */
  #accept(name) {
    const end = this.#input.selectionStart;
    this.#input.setSelectionRange(end - this.#typed.length, end);
    // Unlike setting the value, this can be undone.
    document.execCommand("insertText", false, name);
    this.close();
  }

  /** @param {string[]} names */
  #show(names) {
    this.#names = names;
    this.#active = 0;
    this.#navigated = false;
    this.element.hidden = names.length === 0;
    const place =
      names.length > 0 && this.#locate(this.#input.selectionStart - this.#typed.length - 1);
    if (place) {
      this.element.style.left = `${place.right}px`;
      this.element.style.top = `${place.bottom}px`;
    }
    this.#draw();
  }

  #draw() {
    render(
      this.element,
      this.#names.map((name, i) =>
        h(
          "div",
          {
            id: `completion-${i}`,
            role: "option",
            "aria-selected": String(i === this.#active),
            onclick: () => this.#accept(name),
          },
          name,
        ),
      ),
    );
    const active = this.element.children[this.#active];
    this.#input.setAttribute("aria-activedescendant", active?.id ?? "");
    active?.scrollIntoView({ block: "nearest" });
  }
}
