/** @file Starts the console, and switches between the login form and the pages. */
import { currentLogin, onLoginExpired } from "./app/api.js";
import { loginPage } from "./app/login.js";
import { shell } from "./app/shell.js";
import { applyTheme } from "./app/theme.js";

let screen = new AbortController();

/** @param {(signal: AbortSignal) => HTMLElement} create */
function show(create) {
  screen.abort();
  screen = new AbortController();
  document.body.replaceChildren(create(screen.signal));
}

/** @param {string} [notice] why the user has to log in */
function showLogin(notice) {
  document.title = "Log in · Sluice";
  show(() => loginPage(showPages, notice));
  document.querySelector("input")?.focus();
}

function showPages() {
  show((signal) => shell(signal, () => showLogin()));
}

applyTheme();
onLoginExpired(showLogin);
if (currentLogin()) {
  showPages();
} else {
  showLogin();
}
