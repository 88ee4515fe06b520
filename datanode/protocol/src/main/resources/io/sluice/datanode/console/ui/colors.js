/** @file The colors of lines. The first ones come from the theme, and the others suit both themes. */

/** The number of colors in the theme's palette. */
export const COLORS = 8;

const SVG = "http://www.w3.org/2000/svg";

/** Multiples of this angle keep all hues as far apart as possible. */
const GOLDEN_ANGLE = 137.508;

/** @param {string} name */
export function themeColor(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

/** @param {number} color */
function generated(color) {
  return `oklch(${0.56 + 0.09 * (color % 3)} 0.16 ${(color * GOLDEN_ANGLE) % 360})`;
}

/**
 * Returns a color for a canvas.
 * @param {number} color
 */
export function lineColor(color) {
  return color < COLORS ? themeColor(`color-${color}`) : generated(color);
}

/**
 * Returns a square of a line's color. It is an image, because the security policy forbids styles in attributes.
 * @param {number} color
 */
export function swatch(color) {
  const square = document.createElementNS(SVG, "rect");
  square.setAttribute("width", "100%");
  square.setAttribute("height", "100%");
  square.setAttribute("fill", color < COLORS ? `var(--color-${color})` : generated(color));
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("class", "swatch");
  svg.append(square);
  return svg;
}
