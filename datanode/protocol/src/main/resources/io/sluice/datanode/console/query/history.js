/** @file The statements that the user has run, kept in the browser for each user. */
import { accountId } from "../app/access.js";
import { currentLogin } from "../app/api.js";
import { mayContainPassword } from "../sql/script.js";

const ENTRIES_MAX = 50;
const ENTRY_CHARS_MAX = 10_000;

function key() {
  return `sluice.history.${currentLogin()?.user}`;
}

/**
 * Returns the entries, the newest first.
 * @returns {string[]}
 */
export function loadHistory() {
  const stored = JSON.parse(localStorage.getItem(key()) ?? "null");
  // A dropped user of the same name may have left them.
  return stored?.account === accountId() ? stored.entries : [];
}

/**
 * Adds an entry, unless it is very long or may contain a password.
 * @param {string} text
 */
export function addToHistory(text) {
  if (text.length <= ENTRY_CHARS_MAX && !mayContainPassword(text)) {
    const entries = [text, ...loadHistory().filter((entry) => entry !== text)];
    localStorage.setItem(
      key(),
      JSON.stringify({ account: accountId(), entries: entries.slice(0, ENTRIES_MAX) }),
    );
  }
}

export function clearHistory() {
  localStorage.removeItem(key());
}
