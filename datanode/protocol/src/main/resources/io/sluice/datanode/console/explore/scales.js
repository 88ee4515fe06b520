/** @file Maps the values of lines to heights. It works for all numbers, which the scales of uPlot do not. */
import { formatNumber, scaleNames } from "../ui/axes.js";

/** @typedef {import("./lines.js").Line} Line */

const TICK_DISTANCE = 28;

export class Scale {
  #bottom;
  #top;

  /**
   * @param {string} name
   * @param {Line[]} lines with at least one finite value
   */
  constructor(name, lines) {
    this.name = name;
    this.lines = lines;
    let [min, max] = [Infinity, -Infinity];
    for (const { low, high } of lines.flatMap(({ trend }) => trend.spans)) {
      min = Math.min(min, low ?? min);
      max = Math.max(max, high ?? max);
    }
    const margin = Math.max(max / 12 - min / 12, Math.abs(max) * (min === max ? 0.1 : 1e-12)) || 1;
    this.#bottom = Math.max(-Number.MAX_VALUE, min - margin);
    this.#top = Math.min(Number.MAX_VALUE, max + margin);
  }

  /**
   * Returns 0 for the bottom and 1 for the top. Halves cannot overflow.
   * @param {number} value
   */
  share(value) {
    return (value / 2 - this.#bottom / 2) / (this.#top / 2 - this.#bottom / 2);
  }

  /**
   * Returns round values for an axis.
   * @param {number} height in pixels
   */
  ticks(height) {
    const count = Math.max(2, Math.floor(height / TICK_DISTANCE));
    const least = this.#top / count - this.#bottom / count;
    const power = 10 ** Math.floor(Math.log10(least));
    const step = power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
    const unit = this.lines.find((line) => line.unit)?.unit ?? "";
    return Array.from(
      { length: count + 1 },
      (_, i) => (Math.ceil(this.#bottom / step) + i) * step + 0,
    )
      .filter((value) => value <= this.#top)
      .map((value) => ({
        share: this.share(value),
        label: `${formatNumber(value)} ${unit}`.trim(),
      }));
  }
}

/**
 * Returns the scales of the lines that have a finite value, the one with the most lines first.
 * @param {Line[]} lines
 */
export function scalesOf(lines) {
  const curves = lines.filter(({ isBand }) => !isBand);
  // A new site has no units yet, but its tags are those of the others.
  const measured = (/** @type {Line} */ line) => {
    const units = curves.filter(({ quantity, unit }) => unit && quantity === line.quantity);
    const [usual] = [...Map.groupBy(units, ({ unit }) => unit).values()].sort(
      (a, b) => b.length - a.length,
    );
    return line.unit ? line : (usual?.[0] ?? line);
  };
  const nameOf = scaleNames(curves.map(measured));
  const drawn = curves.filter(({ trend }) => trend.spans.some(({ low }) => low !== null));
  return [...Map.groupBy(drawn, (line) => nameOf(measured(line)))]
    .map(([name, own]) => new Scale(name, own))
    .sort((a, b) => b.lines.length - a.lines.length);
}
