/** @file Lists the gaps of a chart, and explains each from the series that record them. */
import { may } from "../app/access.js";
import { ifForbidden, selectRows } from "../app/api.js";
import { showRows } from "../fleet/view.js";
import { nodeName, quoteSuffix, quoteText, splitPath } from "../sql/quote.js";
import { toMs } from "../sql/timestamps.js";
import { swatch } from "../ui/colors.js";
import { button } from "../ui/controls.js";
import { showMessage } from "../ui/dialog.js";
import { h, render } from "../ui/dom.js";
import {
  formatDuration,
  formatElapsed,
  formatSecond,
  formatUtc,
  parseUtc,
  plural,
} from "../ui/format.js";
import { messageOf } from "../ui/states.js";
import { loadLastPoints } from "./catalog.js";
import { shortName } from "./lines.js";
import { siteOf } from "./sites.js";

/**
 * @typedef {import("./lines.js").Line} Line
 * @typedef {import("./trends.js").Gap} Gap
 */

const LISTED_MAX = 20;

const NO_CAUSE =
  'The source has recorded no cause, so it or its edge has probably stopped. Only if it sends nothing but changes, choose "Hold until next value", or run ALTER TIMESERIES with SET SAMPLING ON CHANGE.';

const [GOOD, STALE] = ["192", "500"];

/** @param {number} ms */
export function lengthText(ms) {
  return ms < 1000 ? formatElapsed(ms) : formatDuration(ms / 1000);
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
      const [from, to] = [gap.from, gap.to].map((time) => formatSecond(Math.floor(time)));
      const margin = gap.exact ? (gap.to - gap.from) / 2 : 0;
      return h(
        "div",
        { class: "listed" },
        h(
          "div",
          { class: "grow" },
          h("strong", {}, swatch(line.color), ` ${shortName(line.series.path)}`),
          h(
            "p",
            {},
            `${lengthText(gap.ms)}, ${gap.exact ? `from ${from} to` : `between ${from} and`} ${to}`,
          ),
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

/**
 * @param {Line} line
 * @param {Gap} gap
 * @param {string} hold
 * @param {AbortSignal} signal
 */
async function explain({ series: { path }, trend }, gap, hold, signal) {
  if (!gap.exact) {
    return "Zoom in to see when and why.";
  }
  const nodes = splitPath(path);
  // A number needs backquotes, but the name of its qualities has none.
  const bare = path.replace(/\.`(\d+)`$/, ".$1");
  const quality = bare.endsWith("`") ? `${bare.slice(0, -1)}@quality\`` : `${bare}@quality`;
  const above = (/** @type {string} */ name) =>
    nodes.slice(2).map((_node, i) => [...nodes.slice(0, -1 - i), name].join("."));
  /** @type {(paths: string[], untilMs?: number) => Promise<import("./catalog.js").LastPoint[]>} */
  const latest = async (paths, untilMs) => {
    const found = await Promise.all(
      paths.map((one) => loadLastPoints([one], signal, untilMs).catch(ifForbidden(null))),
    );
    return found.flatMap((last) => [...(last?.points.values() ?? [])]);
  };
  const start = Math.floor(gap.from);
  const [[value], [mark], online, shared] = await Promise.all([
    latest([path], start),
    latest([quality], start),
    latest(above("@online"), start),
    latest(above("@quality"), start),
  ]);
  const at = (/** @type {{time: string}} */ { time }) => formatSecond(Math.floor(toMs(time)));
  if (!value) {
    return "The series has no earlier value. It began later, or its older points were deleted or have expired.";
  }
  const offline = online.find((point) => point.value === "false");
  if (offline) {
    return `The source went offline at ${at(offline)}, or its collector lost the connection.`;
  }
  if (value.value === "NaN" && /^(FLOAT|DOUBLE)$/.test(value.type)) {
    return `The source reported NaN instead of a number at ${at(value)}.`;
  }
  if (mark && BigInt(mark.time) >= BigInt(value.time) && (await endsValue(mark, path, signal))) {
    return mark.value === STALE
      ? `The source reported that the value is stale, or that values were lost, at ${at(mark)}.`
      : `The source reported bad quality (${mark.value}) at ${at(mark)}.`;
  }
  const lost = shared.find((one) => one.value === STALE && BigInt(one.time) >= BigInt(value.time));
  if (lost) {
    return `MQTT messages may be missing from ${at(lost)}, because the node was down or lost the connection. The series is unknown until its next value.`;
  }
  if (trend.horizonMs <= gap.from) {
    const remedy = "If the collector or its edge is offline or behind, the rest arrives later.";
    return `The points after this time are not complete yet. ${(await edgeOutage(path, gap, signal)) ?? remedy}`;
  }
  if (hold === "auto" && trend.intervalMs > 0) {
    return `The last reading before it is from ${at(value)}, although the series usually has one every ${lengthText(trend.intervalMs)}. ${(await edgeOutage(path, gap, signal)) ?? NO_CAUSE}`;
  }
  return hold === "auto" || hold === "true"
    ? "The source has recorded this gap in a series that you may not read."
    : `The last value before it is from ${at(value)}, and this view holds a value for at most ${hold}.`;
}

/**
 * Asks the node whether a series is unknown with a quality, because only the node knows the codes.
 * @param {import("./catalog.js").LastPoint} mark
 * @param {string} path
 * @param {AbortSignal} signal
 */
async function endsValue(mark, path, signal) {
  const sql = `SELECT ${quoteSuffix(path)} AS held FROM root HOLD WHERE time = ${mark.time}`;
  return mark.value !== GOOD && (await selectRows(sql, { signal }))[0]?.held === null;
}

/**
 * Says whether the edge of a series was out of contact during a gap, if the user may know that.
 * @param {string} path
 * @param {Gap} gap
 * @param {AbortSignal} signal
 */
async function edgeOutage(path, gap, signal) {
  const statement = `SHOW SENDER OUTAGES ${quoteText(nodeName(siteOf(path)))}`;
  const outages = may("SHOW_PIPES") ? await showRows(statement, signal).catch(() => []) : [];
  const outage = outages.find(
    ({ Began, Ended }) =>
      (parseUtc(Began) ?? 0) < gap.to && (parseUtc(Ended) ?? Infinity) > gap.from,
  );
  if (!outage) {
    return null;
  }
  const period = outage.Ended
    ? `from ${formatUtc(outage.Began)} to ${formatUtc(outage.Ended)}`
    : `since ${formatUtc(outage.Began)}`;
  return `Its edge was out of contact ${period}. Readings that the edge has stored meanwhile arrive with its backlog, and the Fleet page shows how much is left.`;
}
