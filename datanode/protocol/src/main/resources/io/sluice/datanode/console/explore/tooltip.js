/** @file Finds the line under the pointer, and describes the values at that time. */
import { toMs } from "../sql/timestamps.js";
import { swatch } from "../ui/colors.js";
import { h } from "../ui/dom.js";
import { formatAge, formatDuration, formatTimestamp } from "../ui/format.js";
import { periodText } from "./gaps.js";
import { fullLabel, valueText } from "./lines.js";
import { touching } from "./trends.js";

/**
 * @typedef {import("./lines.js").Line} Line
 * @typedef {import("./trends.js").Span} Span
 * @typedef {{line: Line, span?: Span, gap?: import("./trends.js").Gap, distance: number}} Hit
 */

/** With more lines, the tooltip lists those that are closest to the pointer. */
const LINES_MAX = 8;
const GAPS_MAX = 3;

/** A spike is one pixel wide, so the pointer need not hit it exactly. */
const REACH = 4;

/** The pointer is on a line if it is at most this far from it. */
export const NEAR = 12;

/**
 * Returns what each line has at the time of the pointer, the closest first. For the line under the pointer, it returns the closest part.
 * @param {Line[]} lines
 * @param {import("./painter.js").Geometry} geometry
 * @param {{left: number, top: number, time: number, msPerPixel: number}} pointer
 * @returns {Hit[]}
 */
export function hitsAt(lines, { x, y, lane }, { left, top, time, msPerPixel }) {
  const [from, to] = [time - REACH * msPerPixel, time + REACH * msPerPixel];
  /** @type {(value: number, least: number, most: number) => number} */
  const outside = (value, least, most) => Math.max(0, least - value, value - most);
  const hits = lines.map((line) => {
    const position = y(line);
    /** @param {Span} span */
    const distanceOf = (span) => {
      const sideways = outside(left, x(span.from), x(span.to));
      if (line.isBand) {
        const band = lane(line);
        return sideways + outside(top, band.top, band.top + band.height);
      }
      if (span.low === null || span.high === null) {
        return Number.MAX_VALUE;
      }
      const [upper, lower] = [position(span.high), position(span.low)];
      // Where lines overlap, the one whose middle is closest wins.
      return sideways / 2 + outside(top, upper, lower) + Math.abs(top - (upper + lower) / 2) / 100;
    };
    const near = touching(line.trend.spans, from, to);
    const [nearest] = near
      .map((span) => ({ span, distance: distanceOf(span) }))
      .sort((a, b) => a.distance - b.distance);
    const [current] = touching(near, time, time);
    const [gap] = touching(line.trend.gaps, time - msPerPixel, time + msPerPixel);
    return { line, gap, current, span: nearest?.span, distance: nearest?.distance ?? Infinity };
  });
  return hits
    .filter(({ span, gap }) => span ?? gap)
    .sort((a, b) => a.distance - b.distance || 0)
    .map(({ current, ...hit }, i) =>
      i === 0 && hit.distance <= NEAR ? hit : { ...hit, span: current ?? hit.span },
    );
}

/**
 * @param {Hit[]} hits the closest first
 * @param {number} start of the range, at which a value may already have held
 * @param {number} now
 */
export function describeHits(hits, start, now) {
  const [first, ...rest] = hits;
  if (!first) {
    return [];
  }
  const unknown = rest.filter(({ gap, line }) => gap && !line.earlier).slice(0, GAPS_MAX);
  const listed = [...new Set([...unknown, ...rest])].slice(0, LINES_MAX - 1);
  const omitted = rest.length - listed.length;
  return [
    h("div", { class: "pointed" }, entry(first)),
    notes(first, start, now).map((note) => h("p", { class: "muted" }, note)),
    listed.map((hit) => h("div", {}, entry(hit))),
    omitted > 0 && h("p", { class: "muted" }, `${omitted} more`),
  ];
}

/** @param {Hit} hit */
function entry({ line, span, gap }) {
  const value = span && valueText(line.trend.type, line.unit, span.min, span.max);
  return [
    swatch(line.color),
    h("span", { class: "truncate" }, fullLabel(line)),
    h("strong", { class: "truncate" }, span ? `${value}${gap ? ", with a gap" : ""}` : "no data"),
  ];
}

/**
 * @param {Hit} hit
 * @param {number} start of the range, at which a value may already have held
 * @param {number} now
 */
function notes({ line, span, gap }, start, now) {
  const notes = [];
  if (span && span.min !== span.max) {
    notes.push(`${formatTimestamp(span.firstTimestamp)} to ${formatTimestamp(span.lastTimestamp)}`);
  } else if (span && span.to > line.assumedFrom && line.series.last) {
    const { time } = line.series.last;
    notes.push(`Last value, from ${formatTimestamp(time)}, ${formatAge(now - toMs(time))}`);
  } else if (span && span.from > start) {
    notes.push(`From ${formatTimestamp(span.firstTimestamp)}`);
  } else if (span) {
    notes.push("Unchanged since the start of the range");
  }
  if (gap && !line.earlier) {
    notes.push(
      gap.exact
        ? `Unknown ${periodText(gap)}`
        : `Unknown for ${formatDuration(Math.ceil(gap.ms / 1000))}. Zoom in to see when.`,
    );
  }
  return notes;
}
