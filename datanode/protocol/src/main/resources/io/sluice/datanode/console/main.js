/** @file Starts the console, and switches between the login form and the pages. */
import { currentLogin, onLoginChanged } from "./app/api.js";
import { loginPage } from "./app/login.js";
import { shell } from "./app/shell.js";
import { applyTheme } from "./app/theme.js";

let screen = new AbortController();

/** @param {string} [reason] why the user has to log in */
function show(reason) {
  screen.abort();
  screen = new AbortController();
  if (currentLogin()) {
    document.body.replaceChildren(shell(screen.signal));
  } else {
    document.title = "Log in · Sluice";
    document.body.replaceChildren(loginPage(screen.signal, reason));
    document.querySelector("input")?.focus();
  }
}

applyTheme();
onLoginChanged(show);
show();
