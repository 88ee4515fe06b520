/** @file The login form. */
import { runBanner } from "../query/run-status.js";
import { field } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { messageOf, notice } from "../ui/states.js";
import { logIn } from "./api.js";

/**
 * @param {AbortSignal} signal
 * @param {string} [reason] why the user has to log in
 */
export function loginPage(signal, reason) {
  const user = h("input", {
    name: "user",
    autocomplete: "username",
    autocapitalize: "none",
    required: true,
  });
  const password = h("input", {
    name: "password",
    type: "password",
    autocomplete: "current-password",
    required: true,
  });
  const message = h("div", { class: "optional" }, reason && notice("info", reason));
  const submit = h("button", { class: "primary" }, "Log in");

  /** @param {Event} event */
  async function onsubmit(event) {
    event.preventDefault();
    submit.disabled = true;
    try {
      await logIn(user.value, password.value);
    } catch (error) {
      render(message, notice("error", messageOf(error)));
      submit.disabled = false;
      password.select();
    }
  }

  return h(
    "main",
    { class: "login" },
    h(
      "form",
      { class: "card stack", onsubmit },
      h("img", { src: "icon.svg", alt: "", width: 36, height: 36 }),
      h("div", {}, h("h1", {}, "Log in to Sluice"), h("p", { class: "muted" }, location.host)),
      message,
      runBanner(() => false, signal),
      field("User", user),
      field("Password", password),
      submit,
    ),
  );
}
