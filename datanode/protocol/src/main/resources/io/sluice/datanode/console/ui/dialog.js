/** @file Modal dialogs. The browser traps the focus in them and closes them with Escape. */
import { button, iconButton } from "./controls.js";
import { h, render } from "./dom.js";
import { errorNotice } from "./states.js";

/** @typedef {import("./dom.js").Content} Content */

/**
 * Opens a dialog, which also closes when the user goes to another page.
 * @param {string} title
 * @param {...Content} content
 */
function openDialog(title, ...content) {
  const closed = new AbortController();
  /** @type {() => void} */
  const close = () => dialog.close();
  const dialog = h(
    "dialog",
    { "aria-label": title },
    h("header", {}, h("h2", {}, title), iconButton("close", "Close", close)),
    ...content,
  );
  dialog.onclose = () => {
    closed.abort();
    dialog.remove();
  };
  addEventListener("hashchange", close, { signal: closed.signal });
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/**
 * Opens a dialog that only informs.
 * @param {string} title
 * @param {...Content} content
 */
export function showMessage(title, ...content) {
  return openDialog(title, h("div", { class: "stack" }, ...content));
}

/**
 * Opens a dialog with a form. If the action fails, the dialog stays open and shows the error.
 * @param {object} options
 * @param {string} options.title
 * @param {Content} options.content
 * @param {string} options.action the label of the submit button
 * @param {"primary" | "danger"} [options.style]
 * @param {() => Promise<unknown>} options.onSubmit
 */
export function openForm({ title, content, action, style = "primary", onSubmit }) {
  const failure = h("div", { class: "optional" });
  const submit = h("button", { class: style }, action);
  const cancel = button("Cancel", () => dialog.close());

  /** @param {Event} event */
  async function onsubmit(event) {
    event.preventDefault();
    submit.disabled = true;
    try {
      await onSubmit();
      dialog.close();
    } catch (error) {
      render(failure, errorNotice(error));
      submit.disabled = false;
      submit.scrollIntoView({ block: "nearest" });
    }
  }

  const form = h("form", { class: "stack", onsubmit }, content, failure);
  form.append(h("footer", {}, cancel, submit));
  const dialog = openDialog(title, form);
  const first = form.querySelector("input, select, textarea");
  (first instanceof HTMLElement ? first : cancel).focus();
}

/**
 * Asks before an action that removes something.
 * @param {string} title the question
 * @param {string} consequence
 * @param {string} action the label of the button
 * @param {() => Promise<unknown>} onSubmit
 */
export function confirmAction(title, consequence, action, onSubmit) {
  openForm({ title, content: h("p", {}, consequence), action, style: "danger", onSubmit });
}
