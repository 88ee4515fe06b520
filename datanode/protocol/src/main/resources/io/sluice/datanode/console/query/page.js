/** @file The query page: runs the statements in the editor, and shows the last result and the history. */
import { ApiError, browserZone } from "../app/api.js";
import { changesPassword, isDestructive } from "../sql/destructive.js";
import { highlight } from "../sql/highlight.js";
import { locateError, splitStatements, withoutPosition } from "../sql/script.js";
import { button, pageHeader } from "../ui/controls.js";
import { openForm } from "../ui/dialog.js";
import { h, render } from "../ui/dom.js";
import { emptyState, errorNotice, loadingState, notice } from "../ui/states.js";
import { currentPasswordField } from "../users/forms.js";
import { loadDraft, saveDraft } from "./draft.js";
import { Editor } from "./editor.js";
import { addToHistory, clearHistory, loadHistory } from "./history.js";
import { resultView } from "./result.js";
import { runProgress, runSummary, STOPPED } from "./run-status.js";
import { activeRun, dismissRun, latestRun, onRunChanged, startRun } from "./run.js";
import { chosenZone } from "./zone.js";

/** @typedef {import("./run.js").Run} Run */

const EXAMPLES = ["SHOW DATABASES", "SHOW TIMESERIES LIMIT 100", "SELECT LAST * FROM root.**"];

/** @type {import("../app/route.js").Page} */
export function queryPage(_parameters, signal) {
  const editor = new Editor(loadDraft(), { onChange: saveDraft, onRun: run });
  const toolbar = h("footer", { class: "row" });
  const output = h("div", { class: "output" });
  const history = h("section", { class: "card query-history" });
  /** Releases the result that is shown. */
  let shown = new AbortController();
  /** @type {Run | null} */
  let shownRun = null;

  function run() {
    const { text, selection } = editor;
    const script = text.slice(selection.start, selection.end);
    const statements = splitStatements(script).map(({ start, end }) => ({
      start: selection.start + start,
      end: selection.start + end,
    }));
    if (activeRun() || statements.length === 0) {
      return;
    }
    const proceed = (/** @type {string | undefined} */ password) => {
      addToHistory(script.trim());
      drawHistory();
      editor.clearError();
      void startRun(text, statements, password);
    };
    const destructive = statements
      .map(({ start, end }) => text.slice(start, end))
      .filter(isDestructive);
    if (destructive.length > 0) {
      confirmStatements(destructive, proceed);
    } else {
      proceed(undefined);
    }
  }

  /** An outcome that this page has shown needs no banner on the next screen, unless the logout has caused it. */
  function dismissShownRun() {
    if (shownRun && !(shownRun.login.aborted && shownRun.outcome?.kind === "stopped")) {
      dismissRun();
    }
  }

  function drawRun() {
    const latest = (shownRun = ownRun());
    shown.abort();
    shown = new AbortController();
    drawToolbar();
    if (!latest) {
      output.replaceChildren(
        emptyState("query", "Run a statement", "Its result appears here as a table or a chart."),
      );
    } else if (!latest.outcome) {
      render(output, latest.statements.length > 1 ? runProgress(latest) : loadingState());
    } else {
      output.replaceChildren(outcomeView(latest, latest.outcome));
      if (latest.statements.length > 1) {
        output.append(h("p", { class: "muted" }, runSummary(latest)));
      }
    }
  }

  /**
   * @param {Run} ended
   * @param {import("./run.js").Outcome} outcome
   */
  function outcomeView({ text, statements, done }, outcome) {
    if (outcome.kind === "done") {
      const { result, elapsedMs } = outcome;
      return resultView(result, elapsedMs, chosenZone(), AbortSignal.any([signal, shown.signal]));
    }
    if (outcome.kind === "stopped") {
      return notice("info", STOPPED);
    }
    const { error } = outcome;
    const failed = statements[done];
    if (!(error instanceof ApiError && error.code && failed && editor.text === text)) {
      return errorNotice(error);
    }
    const { start, end } = locateError(text.slice(failed.start, failed.end), error.message);
    editor.markError({ start: failed.start + start, end: failed.start + end });
    return errorNotice(new ApiError(withoutPosition(error.message), error.code));
  }

  /** @param {string} text */
  function entry(text) {
    const onclick = () => {
      editor.text = text;
      editor.focus();
    };
    return h("button", { class: "plain", title: text, onclick }, h("code", {}, highlight(text)));
  }

  function drawToolbar() {
    const running = activeRun();
    render(
      toolbar,
      running
        ? button("Cancel", running.cancel, { icon: "close" })
        : button("Run", run, { icon: "start", style: "primary" }),
      h(
        "span",
        { class: "muted" },
        h("kbd", {}, "Ctrl"),
        " ",
        h("kbd", {}, "Enter"),
        " runs the selection, or all statements",
      ),
      h(
        "span",
        { class: "row end muted", title: "SET TIME_ZONE changes it for this page." },
        `Time zone: ${chosenZone() ?? browserZone()}`,
      ),
    );
  }

  function drawHistory() {
    const entries = loadHistory();
    const clear = () => {
      clearHistory();
      drawHistory();
    };
    render(
      history,
      h(
        "header",
        {},
        h("h2", { class: "grow" }, entries.length > 0 ? "History" : "Examples"),
        entries.length > 0 && button("Clear", clear),
      ),
      h("div", {}, (entries.length > 0 ? entries : EXAMPLES).map(entry)),
    );
  }

  onRunChanged(drawRun, signal);
  signal.addEventListener("abort", dismissShownRun);
  drawRun();
  drawHistory();
  queueMicrotask(() => editor.focus());
  return h(
    "div",
    { class: "page fixed" },
    pageHeader("Query"),
    h(
      "div",
      { class: "query" },
      h("section", { class: "card" }, editor.element, toolbar),
      history,
      output,
    ),
  );
}

/** Returns the latest run, unless it belongs to an earlier login. */
function ownRun() {
  const run = latestRun();
  return run && !run.login.aborted ? run : null;
}

/**
 * @param {string[]} statements
 * @param {(password: string | undefined) => void} onConfirmed
 */
function confirmStatements(statements, onConfirmed) {
  const password = statements.some(changesPassword) ? currentPasswordField() : null;
  openForm({
    title:
      statements.length === 1
        ? "Run this statement?"
        : `Run these ${statements.length} statements?`,
    content: [
      h(
        "p",
        {},
        "This can delete or overwrite something, and cannot be undone. Nothing has run yet.",
      ),
      h(
        "div",
        { class: "statements" },
        statements.map((sql) => h("div", { class: "snippet" }, h("code", {}, highlight(sql)))),
      ),
      password?.element,
    ],
    action: "Run anyway",
    style: "danger",
    onSubmit: async () => onConfirmed(password?.input.value),
  });
}
