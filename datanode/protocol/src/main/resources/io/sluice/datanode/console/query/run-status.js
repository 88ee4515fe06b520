/** @file Shows how far a script has come, on the Query page and above any other screen. */
import { button } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatCount, plural } from "../ui/format.js";
import { messageOf, notice } from "../ui/states.js";
import { dismissRun, latestRun, onRunChanged } from "./run.js";

/** @typedef {import("./run.js").Run} Run */

export const STOPPED = "Stopped waiting. The node may still complete the statement.";

/** @param {Run} run that is in progress */
export function runProgress({ done, statements: { length } }) {
  return h(
    "div",
    { class: "row grow run-progress" },
    `Running statement ${formatCount(done + 1)} of ${formatCount(length)}`,
    h("progress", { max: length, value: done, "aria-label": "Completed statements" }),
  );
}

/** @param {Run} run that has ended */
export function runSummary({ done, statements, text }) {
  const next = statements[done];
  if (!next) {
    return `${plural(done, "statement")} succeeded.`;
  }
  const line = text.slice(0, next.start).split("\n").length;
  const later = statements.length - done - 1;
  return [
    `The script stopped at statement ${formatCount(done + 1)}, in line ${formatCount(line)}.`,
    done > 0 && `${plural(done, "earlier statement")} succeeded.`,
    later > 0 && `${plural(later, "later statement")} did not run.`,
  ]
    .filter(Boolean)
    .join(" ");
}

/**
 * Creates the banner for a run that the Query page does not show. It stays until the user dismisses it.
 * @param {(run: Run) => boolean} isOnPage
 * @param {AbortSignal} signal
 */
export function runBanner(isOnPage, signal) {
  const element = h("div", { class: "banner optional run-banner" });
  const draw = () => {
    const run = latestRun();
    render(element, run && !isOnPage(run) && bannerOf(run));
  };
  onRunChanged(draw, signal);
  addEventListener("hashchange", draw, { signal });
  draw();
  return element;
}

/** @param {Run} run */
function bannerOf(run) {
  const { outcome } = run;
  if (!outcome) {
    const cancel = button("Cancel script", run.cancel);
    return notice("info", h("div", { class: "row" }, runProgress(run), cancel));
  }
  const text = `${runSummary(run)} ${remarkOn(run, outcome)}`;
  return notice(
    outcome.kind === "done" ? "ok" : "error",
    h("div", { class: "row" }, h("span", { class: "grow" }, text), button("Dismiss", dismissRun)),
  );
}

/**
 * @param {Run} run
 * @param {import("./run.js").Outcome} outcome
 */
function remarkOn({ login }, outcome) {
  if (outcome.kind === "stopped") {
    return STOPPED;
  }
  // The node's text can name data that the next user may not see.
  if (login.aborted) {
    return "";
  }
  return outcome.kind === "done" ? outcome.result.note : messageOf(outcome.error);
}
