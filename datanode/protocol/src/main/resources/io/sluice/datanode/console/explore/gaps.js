/** @file Lists the gaps of a chart. */
import { swatch } from "../ui/colors.js";
import { button } from "../ui/controls.js";
import { showMessage } from "../ui/dialog.js";
import { h, render } from "../ui/dom.js";
import { formatLength, formatSecond, plural } from "../ui/format.js";
import { messageOf } from "../ui/states.js";
import { explain } from "./gap-causes.js";
import { shortName } from "./lines.js";

/**
 * @typedef {import("./lines.js").Line} Line
 * @typedef {import("./trends.js").Gap} Gap
 */

const LISTED_MAX = 20;

/**
 * Says when a gap is. The edges of the chart are not its ends.
 * @param {Gap} gap
 */
export function periodText({ from, to, exact, beganEarlier, continues }) {
  const [first, last] = [from, to].map((time) => formatSecond(Math.floor(time)));
  if (!exact) {
    return `between ${first} and ${last}`;
  }
  const ends = { now: "and still going on", later: `until after ${last}` };
  return `${beganEarlier ? "since before" : "from"} ${first} ${continues ? ends[continues] : `to ${last}`}`;
}

/**
 * @param {Line[]} lines
 * @param {string} hold
 * @param {(interval: import("../ui/chart.js").Interval) => void} onZoom
 */
export function showGaps(lines, hold, onZoom) {
  const all = lines.flatMap((line) => line.trend.gaps.map((gap) => ({ line, gap })));
  const listed = all
    .toSorted((a, b) => b.gap.ms - a.gap.ms)
    .slice(0, LISTED_MAX)
    .map((one) => ({ ...one, cause: h("p", { class: "muted" }, "…") }));
  const closed = new AbortController();
  const dialog = showMessage(
    all.length > LISTED_MAX ? `The longest ${LISTED_MAX} of ${plural(all.length, "gap")}` : "Gaps",
    listed.map(({ line, gap, cause }) => {
      const isCut = gap.exact && (gap.beganEarlier || gap.continues);
      const margin = gap.exact ? (gap.to - gap.from) / 2 : 0;
      return h(
        "div",
        { class: "listed" },
        h(
          "div",
          { class: "grow" },
          h("strong", {}, swatch(line.color), ` ${shortName(line.series.path)}`),
          h("p", {}, `${isCut ? "At least " : ""}${formatLength(gap.ms)}, ${periodText(gap)}`),
          cause,
        ),
        button("Zoom", () => {
          dialog.close();
          onZoom({ from: gap.from - margin, to: gap.to + margin });
        }),
      );
    }),
  );
  dialog.addEventListener("close", () => closed.abort());
  for (const { line, gap, cause } of listed) {
    void explain(line, gap, hold, closed.signal)
      .catch(messageOf)
      .then((text) => render(cause, text));
  }
}
