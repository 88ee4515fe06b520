/** @file The query page: runs the statements in the editor, and shows the last result and the history. */
import { ApiError, execute } from "../app/api.js";
import { isDestructive } from "../sql/destructive.js";
import { highlight } from "../sql/highlight.js";
import { locateError, splitStatements, withoutPosition } from "../sql/script.js";
import { button, pageHeader } from "../ui/controls.js";
import { openForm } from "../ui/dialog.js";
import { h, render } from "../ui/dom.js";
import { plural } from "../ui/format.js";
import { emptyState, errorNotice, loadingState, notice } from "../ui/states.js";
import { loadDraft, saveDraft } from "./draft.js";
import { Editor } from "./editor.js";
import { addToHistory, clearHistory, loadHistory } from "./history.js";
import { resultView } from "./result.js";

const ROWS_MAX = 10_000;
const EXAMPLES = ["SHOW DATABASES", "SHOW TIMESERIES LIMIT 100", "SELECT LAST * FROM root.**"];

/** @type {import("../app/route.js").Page} */
export function queryPage(_parameters, signal) {
  const editor = new Editor(loadDraft(), { onChange: saveDraft, onRun: run });
  const toolbar = h("footer", { class: "row" });
  const output = h("div", { class: "output" });
  const history = h("section", { class: "card query-history" });
  /** Ends the current run, and releases its result. */
  let current = new AbortController();
  let running = false;

  function run() {
    const { text, selection } = editor;
    const script = text.slice(selection.start, selection.end);
    const statements = splitStatements(script);
    if (running || statements.length === 0) {
      return;
    }
    const proceed = () => void runScript(text, selection);
    const destructive = statements
      .map(({ start, end }) => script.slice(start, end))
      .filter(isDestructive);
    if (destructive.length > 0) {
      confirmStatements(destructive, proceed);
    } else {
      proceed();
    }
  }

  /**
   * @param {string} text of the editor
   * @param {import("../sql/script.js").Span} selection the part to run
   */
  async function runScript(text, selection) {
    const script = text.slice(selection.start, selection.end);
    const statements = splitStatements(script);
    current.abort();
    current = new AbortController();
    const request = AbortSignal.any([signal, current.signal]);
    addToHistory(script.trim());
    editor.clearError();
    output.replaceChildren(loadingState());
    running = true;
    draw();
    for (const [done, { start, end }] of statements.entries()) {
      const sql = script.slice(start, end);
      try {
        const startedAt = performance.now();
        const result = await execute(sql, { signal: request, rowLimit: ROWS_MAX });
        if (done === statements.length - 1) {
          output.replaceChildren(resultView(result, performance.now() - startedAt, request));
        }
      } catch (error) {
        if (error instanceof ApiError && error.code && editor.text === text) {
          const span = locateError(sql, error.message);
          const offset = selection.start + start;
          editor.markError({ start: offset + span.start, end: offset + span.end });
          error.message = withoutPosition(error.message);
        }
        showFailure(request.aborted ? null : error, done);
        break;
      }
    }
    running = false;
    draw();
  }

  /**
   * @param {unknown} error null if the user stopped waiting
   * @param {number} done the number of statements that succeeded before
   */
  function showFailure(error, done) {
    const stopped = "Stopped waiting. The node may still complete the statement.";
    output.replaceChildren(error === null ? notice("info", stopped) : errorNotice(error));
    if (done > 0) {
      output.append(notice("info", `${plural(done, "earlier statement")} succeeded.`));
    }
  }

  /** @param {string} text */
  function entry(text) {
    const onclick = () => {
      editor.text = text;
      editor.focus();
    };
    return h("button", { class: "plain", title: text, onclick }, h("code", {}, highlight(text)));
  }

  function draw() {
    const entries = loadHistory();
    const clear = () => {
      clearHistory();
      draw();
    };
    render(
      toolbar,
      running
        ? button("Cancel", () => current.abort(), { icon: "close" })
        : button("Run", run, { icon: "start", style: "primary" }),
      h(
        "span",
        { class: "muted" },
        h("kbd", {}, "Ctrl"),
        " ",
        h("kbd", {}, "Enter"),
        " runs the selection, or all statements",
      ),
    );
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

  draw();
  output.append(
    emptyState("query", "Run a statement", "Its result appears here as a table or a chart."),
  );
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

/**
 * @param {string[]} statements
 * @param {() => void} onConfirmed
 */
function confirmStatements(statements, onConfirmed) {
  openForm({
    title:
      statements.length === 1
        ? "Run this statement?"
        : `Run these ${statements.length} statements?`,
    content: [
      h(
        "p",
        {},
        "This deletes or overwrites something, and cannot be undone. Nothing has run yet.",
      ),
      h(
        "div",
        { class: "statements" },
        statements.map((sql) => h("div", { class: "snippet" }, h("code", {}, highlight(sql)))),
      ),
    ],
    action: "Run anyway",
    style: "danger",
    onSubmit: async () => onConfirmed(),
  });
}
