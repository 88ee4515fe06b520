/** @file Asks edges to verify, repair or fetch data, and lists the results. */
import { may } from "../app/access.js";
import { execute } from "../app/api.js";
import { parseTypedRange, TYPED_RANGE_HELP } from "../explore/typed-range.js";
import { quotePattern, splitPatterns } from "../sql/quote.js";
import { timeCondition } from "../sql/timestamps.js";
import { badge, button, field } from "../ui/controls.js";
import { confirmAction, openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { emptyState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { answerButton, inspect } from "./inspection.js";
import { edgeTarget } from "./target.js";
import { liveView, showRows, timeColumn } from "./view.js";

/**
 * @typedef {import("./senders.js").Sender} Sender
 * @typedef {import("../app/api.js").Row} Row
 * @typedef {import("./view.js").Column} Column
 */

/** @type {Record<string, [import("../ui/controls.js").Tone, string]>} */
const STATES = {
  PENDING: ["info", "Pending"],
  RUNNING: ["info", "Running"],
  DONE: ["ok", "Done"],
  DIFFERENT: ["warn", "Different"],
  FAILED: ["error", "Failed"],
};

const WITHDRAWAL =
  "A request is withdrawn from all edges that it was made for, and its results are removed.";

const COMPARISONS = {
  Verify:
    "The edge compares its data with this cluster's. This transfers hashes, and changes nothing.",
  Repair:
    "The edge sends missing and changed rows again. This overwrites corrections that were made in this cluster.",
};

/**
 * @param {boolean} withNames whether the rows are of several edges
 * @param {import("./view.js").LiveView} view
 * @returns {Table<Row>}
 */
export function requestTable(withNames, view) {
  /** @type {Column[]} */
  const names = withNames
    ? [
        {
          title: "Edge",
          style: "name",
          cell: (row) => row.Name,
          sortKey: (row) => row.Name ?? null,
        },
      ]
    : [];
  return new Table({
    label: "Requests",
    columns: [
      ...names,
      timeColumn("Time", "Time"),
      { title: "Request", style: "wrap half", cell: (row) => row.Request },
      {
        title: "State",
        cell: (row) => badge(...(STATES[row.State ?? ""] ?? ["warn", "Unknown"])),
        sortKey: (row) => row.State ?? null,
      },
      { title: "Result", style: "wrap", cell: (row) => row.Result },
      { title: "User", style: "muted", cell: (row) => row.User },
      {
        title: "",
        style: "action",
        cell: (row) =>
          may("MAINTAIN") && [
            stopButton(row, view.refresh),
            dismissButton([row], view.refresh),
            answerButton(row),
          ],
      },
    ],
    redraw: view.draw,
  });
}

/** @type {import("./view.js").ViewFactory} */
export function requestsView(_parameters, signal) {
  const view = liveView((request) => showRows("SHOW SENDER REQUESTS", request), content, signal);
  const table = requestTable(true, view);

  /** @param {Row[]} rows */
  function content(rows) {
    return rows.length > 0
      ? h("section", { class: "card" }, table.view(rows))
      : emptyState(
          "fleet",
          "No requests",
          "You can ask edges to verify or repair their data, or to send the raw data of a time range.",
        );
  }

  return { ...view, controls: may("MAINTAIN") && requestButtons(null, view.refresh) };
}

/**
 * @param {Sender | null} sender null asks which edges are meant
 * @param {() => Promise<void>} onSent
 */
export function requestButtons(sender, onSent) {
  return [
    sender && button("Inspect", () => inspect(sender, onSent)),
    button("Verify", () => compare("Verify", sender, onSent)),
    button("Repair", () => compare("Repair", sender, onSent)),
    button("Fetch data", () => fetchData(sender, onSent)),
  ];
}

/**
 * @param {keyof typeof COMPARISONS} action
 * @param {Sender | null} sender
 * @param {() => Promise<void>} onSent
 */
function compare(action, sender, onSent) {
  const target = edgeTarget(sender);
  openForm({
    title: `${action} ${target.name}`,
    content: [h("p", {}, COMPARISONS[action]), target.element],
    action,
    style: action === "Repair" ? "danger" : "primary",
    onSubmit: () => target.send(`${action.toUpperCase()} SENDERS ${target.quoted()}`, onSent),
  });
}

/**
 * @param {Sender | null} sender
 * @param {() => Promise<void>} onSent
 */
function fetchData(sender, onSent) {
  const target = edgeTarget(sender);
  const path = h("input", {
    name: "path",
    placeholder: "root.plant.oven",
    required: true,
    pattern: "\\s*root(\\..+)?\\s*",
  });
  const range = h("input", {
    name: "range",
    placeholder: "Tuesday 03:00 to 04:00",
    required: true,
    autocomplete: "off",
  });
  openForm({
    title: `Fetch raw data from ${target.name}`,
    content: [
      target.element,
      field(
        "Device or database",
        path,
        "The edge's own path, without its prefix. All series below it are fetched.",
      ),
      field("Time range", range, "A single time stands for the 30 minutes around it."),
    ],
    action: "Fetch",
    onSubmit: async () => {
      const times = parseTypedRange(range.value, Date.now());
      if (!times) {
        throw new Error(TYPED_RANGE_HELP);
      }
      const paths = splitPatterns(path.value).map(quotePattern);
      const query = `SELECT ** FROM ${paths.join(", ")} WHERE ${timeCondition(times)}`;
      await target.send(`FETCH SENDERS ${target.quoted()} FROM (${query})`, onSent);
    },
  });
}

/**
 * @param {Row} row of SHOW SENDER REQUESTS
 * @param {() => Promise<void>} onStopped
 */
function stopButton(row, onStopped) {
  const stop = () =>
    confirmAction("Stop this request?", WITHDRAWAL, "Stop", () => withdraw([row]).then(onStopped));
  return (row.State === "PENDING" || row.State === "RUNNING") && button("Stop", stop);
}

/**
 * Returns the button that removes the requests that have failed or found differences, and thus ends their problem.
 * @param {Row[]} rows of SHOW SENDER REQUESTS
 * @param {() => Promise<void>} onDismissed
 */
export function dismissButton(rows, onDismissed) {
  const failed = rows.filter(({ State }) => State === "FAILED" || State === "DIFFERENT");
  const dismiss = () =>
    confirmAction(
      `Dismiss ${failed.length === 1 ? "this request" : `these ${failed.length} requests`}?`,
      `${failed.map(({ Request }) => Request).join("; ")}. ${WITHDRAWAL}`,
      "Dismiss",
      () => withdraw(failed).then(onDismissed),
    );
  return failed.length > 0 && button("Dismiss", dismiss);
}

/** @param {Row[]} rows of SHOW SENDER REQUESTS */
async function withdraw(rows) {
  for (const { Id } of rows) {
    await execute(`STOP SENDER REQUEST ${Number(Id)}`);
  }
}
