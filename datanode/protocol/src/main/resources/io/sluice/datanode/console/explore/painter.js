/** @file Paints lines as steps, booleans and states as bands, and the shades of gaps. */
import { FONT } from "../ui/axes.js";
import { lineColor, themeColor } from "../ui/colors.js";
import { fullLabel } from "./lines.js";

/**
 * @typedef {import("./lines.js").Line} Line
 * @typedef {import("./trends.js").Span} Span
 */

/**
 * Where things are within the plot, in CSS pixels.
 * @typedef {object} Geometry
 * @property {number} width
 * @property {number} linesHeight the bands are below this
 * @property {(time: number) => number} x
 * @property {(line: Line) => (value: number) => number} y
 * @property {(line: Line) => {top: number, height: number}} lane
 */

/** A lane that is at least this high has the name of its series above the band. */
const NAMED_LANE_HEIGHT = 26;
const NAME_HEIGHT = 14;

/** A gap is at least this wide, so that it is visible in any range. */
const GAP_WIDTH_MIN = 2;

const DASH_LENGTH = 5;
const DASH_PERIOD = 8;

export class Painter {
  /**
   * The color of each state, in the order of their first appearance.
   * @type {Map<string, number>}
   */
  #stateColors = new Map();

  /**
   * @param {CanvasRenderingContext2D} context whose origin is the top left corner of the plot
   * @param {Geometry} geometry
   * @param {Line[]} lines
   * @param {Line | null} focus stands out, and only its gaps are shaded
   */
  paint(context, geometry, lines, focus) {
    const curves = lines.filter(({ isBand }) => !isBand);
    const isFocused = (/** @type {Line} */ line) => line.series.path === focus?.series.path;
    const hasFocus = curves.some(isFocused) && !curves.every(isFocused);
    shadeGaps(
      context,
      geometry,
      curves.filter((line) => !line.earlier && (!hasFocus || isFocused(line))),
    );
    const depth = (/** @type {Line} */ line) => 2 * Number(isFocused(line)) + Number(!line.earlier);
    for (const line of curves.toSorted((a, b) => depth(a) - depth(b))) {
      context.globalAlpha = (line.earlier ? 0.35 : 1) * (hasFocus && !isFocused(line) ? 0.1 : 1);
      paintSteps(context, geometry, line, hasFocus && line === focus ? 2 : 1.5);
    }
    for (const line of lines.filter(({ isBand }) => isBand)) {
      this.#paintBand(context, geometry, line, lines.length > 1);
    }
  }

  /**
   * @param {CanvasRenderingContext2D} context
   * @param {Geometry} geometry
   * @param {Line} line
   * @param {boolean} isNamed
   */
  #paintBand(context, { x, width, lane }, line, isNamed) {
    const whole = lane(line);
    const above = isNamed && whole.height >= NAMED_LANE_HEIGHT ? NAME_HEIGHT : 1;
    const [top, height] = [whole.top + above, Math.max(1, whole.height - above)];
    const [text, muted] = [themeColor("text"), themeColor("text-muted")];
    Object.assign(context, {
      globalAlpha: 1,
      font: FONT,
      textAlign: "left",
      textBaseline: "middle",
    });
    context.fillStyle = themeColor("surface");
    context.fillRect(0, whole.top, width, whole.height);
    context.fillStyle = muted;
    if (above === NAME_HEIGHT) {
      context.fillText(fullLabel(line), 0, whole.top + NAME_HEIGHT / 2 + 1);
    }
    // Short states come last, so that their neighbors do not cover them.
    for (const span of line.trend.spans.toSorted((a, b) => b.to - b.from - (a.to - a.from))) {
      const [left, length] = [x(span.from), Math.max(1, x(span.to) - x(span.from))];
      Object.assign(context, this.#bandStyle(line, span, muted));
      context.globalAlpha *= line.earlier ? 0.5 : 1;
      context.fillRect(left, top, length, height);
      const fits = height >= 12 && length > 24 && context.measureText(span.min).width + 10 < length;
      if (fits && span.min === span.max) {
        Object.assign(context, { globalAlpha: 1, fillStyle: text });
        context.fillText(span.min, left + 5, top + height / 2 + 0.5);
      }
    }
    Object.assign(context, { globalAlpha: 0.6, strokeStyle: muted, lineWidth: 1 });
    hatch(context, gapArea(x, [line], top, height), width, top, height);
    Object.assign(context, { globalAlpha: 0.9, fillStyle: muted });
    const end = line.trend.spans.at(-1)?.to ?? -Infinity;
    dash(context, x(line.assumedFrom), x(end), top + height - 1.5, 1.5);
  }

  /**
   * @param {Line} line
   * @param {Span} span
   * @param {string} muted
   */
  #bandStyle({ trend, color }, { min, max }, muted) {
    if (trend.type === "BOOLEAN") {
      const strength = Number(min === "true") + Number(max === "true");
      return { fillStyle: lineColor(color), globalAlpha: [0.08, 0.35, 0.6][strength] };
    }
    if (min !== max) {
      return { fillStyle: muted, globalAlpha: 0.7 };
    }
    if (!this.#stateColors.has(min)) {
      this.#stateColors.set(min, this.#stateColors.size);
    }
    return { fillStyle: lineColor(this.#stateColors.get(min) ?? 0), globalAlpha: 0.45 };
  }
}

/**
 * @param {Geometry["x"]} x
 * @param {Line[]} lines
 * @param {number} top
 * @param {number} height
 */
function gapArea(x, lines, top, height) {
  const area = new Path2D();
  for (const { from, to } of lines.flatMap(({ trend }) => trend.gaps)) {
    area.rect(x(from), top, Math.max(GAP_WIDTH_MIN, x(to) - x(from)), height);
  }
  return area;
}

/**
 * The shade is darker where more lines are unknown. Among several, a bar at its top has the color of the line.
 * @param {CanvasRenderingContext2D} context
 * @param {Geometry} geometry
 * @param {Line[]} lines
 */
function shadeGaps(context, { x, linesHeight }, lines) {
  const shade = themeColor("text-muted");
  Object.assign(context, { fillStyle: shade, globalAlpha: 0.08 });
  context.fill(gapArea(x, lines, 0, linesHeight));
  for (const line of lines) {
    Object.assign(context, { fillStyle: shade, globalAlpha: 0.1 / lines.length });
    context.fill(gapArea(x, [line], 0, linesHeight));
    if (lines.length > 1) {
      Object.assign(context, { fillStyle: lineColor(line.color), globalAlpha: 0.5 });
      context.fill(gapArea(x, [line], 0, 6));
    }
  }
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Path2D} area
 * @param {number} width
 * @param {number} top
 * @param {number} height
 */
function hatch(context, area, width, top, height) {
  context.save();
  context.clip(area);
  context.beginPath();
  for (let left = -height; left < width; left += 6) {
    context.moveTo(left, top + height);
    context.lineTo(left + height, top);
  }
  context.stroke();
  context.restore();
}

/**
 * A span with several values is a vertical bar through all of them, so that no spike is lost. Steps consist of
 * rectangles, which a browser fills many times faster than it strokes a path that crosses itself.
 * @param {CanvasRenderingContext2D} context
 * @param {Geometry} geometry
 * @param {Line} line
 * @param {number} thickness
 */
function paintSteps(context, geometry, line, thickness) {
  const { x } = geometry;
  const y = geometry.y(line);
  const half = thickness / 2;
  const assumed = x(line.assumedFrom);
  /** @type {(left: number, right: number, value: number) => void} */
  const level = (left, right, value) => {
    const certain = Math.min(right, assumed);
    if (left < certain) {
      context.fillRect(left, y(value) - half, certain - left, thickness);
    }
    dash(context, Math.max(left, assumed), right, y(value) - half, thickness);
  };
  context.fillStyle = lineColor(line.color);
  /** @type {number | null} */
  let previous = null;
  for (const span of line.trend.spans) {
    const { low, high } = span;
    if (low !== null && high !== null) {
      const [left, right] = [x(span.from), x(span.to)];
      const change = low === high ? left : (left + right) / 2;
      const before = span.continues ? previous : null;
      if (before !== null) {
        level(left, change - half, before);
      }
      // An infinity hides the finite extreme of its span, so the bar reaches the edge.
      const top = y(span.max === "Infinity" ? Infinity : Math.max(high, before ?? high));
      const bottom = y(span.min === "-Infinity" ? -Infinity : Math.min(low, before ?? low));
      // A single point gets a larger mark.
      const reach = before === null && bottom - top < 1 && right - left < 2 ? thickness : half;
      context.fillRect(change - reach, top - reach, 2 * reach, bottom - top + 2 * reach);
      level(change + half, right, span.level ?? high);
    }
    previous = span.level;
  }
}

/**
 * Fills the dashes of a horizontal line. They have fixed positions, so that adjacent spans continue them.
 * @param {CanvasRenderingContext2D} context
 * @param {number} left
 * @param {number} right
 * @param {number} top
 * @param {number} thickness
 */
function dash(context, left, right, top, thickness) {
  const from = Math.max(0, left);
  for (let start = from - (from % DASH_PERIOD); start < right; start += DASH_PERIOD) {
    const [first, last] = [Math.max(from, start), Math.min(right, start + DASH_LENGTH)];
    if (first < last) {
      context.fillRect(first, top, last - first, thickness);
    }
  }
}
