/** @file Chooses between the light and the dark theme. The default follows the system. */

const KEY = "sluice.theme";
const systemIsDark = matchMedia("(prefers-color-scheme: dark)");

/** Dispatched on `window` after the theme has changed. */
export const THEME_CHANGED = "themechange";

function systemTheme() {
  return systemIsDark.matches ? "dark" : "light";
}

export function applyTheme() {
  document.documentElement.dataset.theme = localStorage.getItem(KEY) ?? systemTheme();
  dispatchEvent(new Event(THEME_CHANGED));
}

export function toggleTheme() {
  const theme = document.documentElement.dataset.theme === "dark" ? "light" : "dark";
  if (theme === systemTheme()) {
    localStorage.removeItem(KEY);
  } else {
    localStorage.setItem(KEY, theme);
  }
  applyTheme();
}

systemIsDark.addEventListener("change", applyTheme);
