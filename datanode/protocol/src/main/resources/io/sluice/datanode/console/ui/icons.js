/** @file Line icons on a 16 by 16 grid. */

const SVG = "http://www.w3.org/2000/svg";
const CIRCLE = "M8 1.75a6.25 6.25 0 1 0 0 12.5a6.25 6.25 0 0 0 0-12.5";

const PATHS = {
  fleet: "M2 2h4.5v4.5H2zM9.5 2H14v4.5H9.5zM2 9.5h4.5V14H2zM9.5 9.5H14V14H9.5z",
  problems: "M2.5 11.5h11L12 9.5V6a4 4 0 0 0-8 0v3.5zM6.5 14h3",
  pipes: "M1.5 5h10M9 2.5L11.5 5L9 7.5M4.5 11h10M12 8.5l2.5 2.5l-2.5 2.5",
  nodes: "M2 2.5h12V7H2zM2 9h12v4.5H2zM4.5 4.75h.1M4.5 11.25h.1",
  explore: "M1.5 9h2.5l2-6l3.5 10l2-5h3",
  query: "M2.5 4l4 4l-4 4M8.5 12.5h5",
  users: "M8 2.5a2.75 2.75 0 1 0 0 5.5a2.75 2.75 0 0 0 0-5.5M2.75 14a5.25 4 0 0 1 10.5 0",
  search: "M7 2.5a4.5 4.5 0 1 0 0 9a4.5 4.5 0 0 0 0-9M10.5 10.5L14 14",
  theme: `${CIRCLE}M8 1.75v12.5M8 5.5l3-2.5M8 9l5-4M8 12.5l6-5`,
  logout: "M6.5 2.5h-4v11h4M6.5 8H14M11 5l3 3l-3 3",
  ok: `${CIRCLE}M5.25 8.25l2 2l3.5-4.25`,
  info: `${CIRCLE}M8 7.5V11M8 5h.01`,
  warn: "M8 2l6.5 11.5h-13zM8 6.5v3M8 11.5h.01",
  error: `${CIRCLE}M8 4.75V8.5M8 11h.01`,
  lock: "M3.5 7h9v7h-9zM5.5 7V4.5a2.5 2.5 0 0 1 5 0V7",
  close: "M4 4l8 8M12 4l-8 8",
  plus: "M8 3v10M3 8h10",
  minus: "M3 8h10",
  left: "M10 3.5L5.5 8l4.5 4.5",
  right: "M6 3.5L10.5 8L6 12.5",
  start: "M4.5 2.75v10.5L13 8z",
  stop: "M5.5 3v10M10.5 3v10",
  download: "M8 2v8.5M4.5 7L8 10.5L11.5 7M2.5 13.5h11",
  saved: "M4 2h8v12l-4-3l-4 3z",
  refresh: "M13.5 8a5.5 5.5 0 1 1-1.8-4.07M12.5 1.5v3h-3",
};

/** @typedef {keyof typeof PATHS} IconName */

/**
 * Creates a decorative icon in the color of the surrounding text.
 * @param {IconName} name
 */
export function icon(name) {
  const path = document.createElementNS(SVG, "path");
  path.setAttribute("d", PATHS[name]);
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("class", "icon");
  svg.setAttribute("viewBox", "0 0 16 16");
  svg.setAttribute("aria-hidden", "true");
  svg.append(path);
  return svg;
}
