/** @file The text of the query editor, which survives changes of the page but not a reload or another login. */
import { currentLogin } from "../app/api.js";
import { href } from "../app/route.js";

let draft = { login: "", text: "" };

function login() {
  return currentLogin()?.csrfToken ?? "";
}

export function loadDraft() {
  return draft.login === login() ? draft.text : "";
}

/** @param {string} text */
export function saveDraft(text) {
  draft = { login: login(), text };
}

/**
 * Shows a statement in the query editor, without running it.
 * @param {string} statement
 */
export function openInEditor(statement) {
  saveDraft(statement);
  location.hash = href("query");
}
