/** @file Everything about one pipe: its actions, its problems with their remedies, its progress and its history. */
import { may } from "../app/access.js";
import { execute } from "../app/api.js";
import { toneOf } from "../problems/problems.js";
import { highlight } from "../sql/highlight.js";
import { quoteName } from "../sql/quote.js";
import { snippet } from "../sql/snippet.js";
import { badge, button, definitions, section } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatBytes, formatCount, formatDuration, formatRate, toNumber } from "../ui/format.js";
import { historyCharts } from "../ui/history-charts.js";
import { Poller } from "../ui/poller.js";
import { errorNotice, notice, pollerState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { openDropDialog } from "./drop.js";
import { loadProgress, stateOf, total } from "./pipes.js";
import { remedyFor } from "./remedies.js";
import { verifyPipe } from "./verification.js";

/**
 * @typedef {import("../app/api.js").Row} Row
 * @typedef {import("./pipes.js").Pipe} Pipe
 * @typedef {import("../ui/table.js").TableColumn<Row>} Column
 */

const INTERVAL_MS = 3000;

/** @type {import("../ui/history-charts.js").Metric[]} */
const METRICS = [
  { name: "bytesPerSecond", title: "Rate", format: formatRate },
  { name: "backlogBytes", title: "Backlog in files", format: formatBytes },
  { name: "unsealedRows", title: "Backlog in rows", format: formatCount },
  { name: "secondsBehind", title: "Backlog age", format: formatDuration },
];

/**
 * @param {string} title
 * @param {string} name of a column of SHOW PIPE DETAILS
 * @param {(value: number | null) => string} format
 * @returns {Column}
 */
function amountColumn(title, name, format) {
  const sortKey = (/** @type {Row} */ row) => toNumber(row[name]);
  return { title, style: "number", sortKey, cell: (row) => format(sortKey(row)) };
}

/** @type {Column[]} */
const COLUMNS = [
  { title: "Database", style: "name", cell: (row) => row.Database },
  { title: "Region", style: "number", cell: (row) => row.Region },
  { title: "State", cell: (row) => badge(stateOf(row).tone, stateOf(row).state) },
  amountColumn("Live lag", "LiveLagSeconds", formatDuration),
  amountColumn("Backlog age", "SecondsBehind", formatDuration),
  amountColumn("Files", "BytesLeft", formatBytes),
  amountColumn("Rows", "UnsealedRows", formatCount),
  amountColumn("Rate", "BytesPerSecond", formatRate),
  { title: "Receiver", style: "muted", cell: (row) => row.Receiver },
  {
    title: "Last error",
    style: "wrap muted",
    cell: (row) => row.LastError,
  },
];

export class PipePanel {
  element;

  #pipe;
  #onChanged;
  #progress;
  #regions = new Table({ label: "Regions", columns: COLUMNS, redraw: () => this.#draw() });
  #overview = h("section", { class: "card" });
  #verification = h("div", { class: "optional" });
  #below = h("div", { class: "optional" });
  #signal;
  #busy = false;
  /** @type {unknown} */
  #failure;

  /**
   * @param {Pipe} pipe
   * @param {() => Promise<void>} onChanged called after the user has started, stopped or dropped the pipe
   * @param {AbortSignal} signal
   */
  constructor(pipe, onChanged, signal) {
    this.#pipe = pipe;
    this.#onChanged = onChanged;
    this.#signal = signal;
    const load = (/** @type {AbortSignal} */ request) => loadProgress(pipe.name, request);
    this.#progress = new Poller(load, () => this.#draw(), INTERVAL_MS, signal);
    const history = historyCharts(pipe.name, METRICS, signal);
    this.element = h(
      "div",
      { class: "stack" },
      this.#overview,
      this.#verification,
      history,
      this.#below,
    );
  }

  /** @param {Pipe} pipe the current state of the same pipe */
  update(pipe) {
    this.#pipe = pipe;
    this.#draw();
  }

  #draw() {
    const { name, tone, state } = this.#pipe;
    const progress = this.#progress.value;
    const rows = progress?.regions ?? [];
    const regions = rows.filter((row) => row.Region !== null);
    render(
      this.#overview,
      h("header", {}, h("h2", { class: "large" }, name), badge(tone, state), this.#actions()),
      h(
        "div",
        { class: "stack padded" },
        this.#failure !== undefined && errorNotice(this.#failure),
        pollerState(this.#progress),
        progress && [
          ...notices(this.#pipe, progress.problems, rows),
          figures(regions),
          h(
            "code",
            { class: "definition", "data-key": "definition" },
            highlight(progress.statement),
          ),
        ],
      ),
    );
    render(this.#below, regions.length > 0 && section("Regions", this.#regions.view(regions)));
  }

  #actions() {
    const { name, running } = this.#pipe;
    const verify = () => this.#verification.replaceChildren(verifyPipe(name, this.#signal));
    return h(
      "div",
      { class: "row end" },
      may("MAINTAIN") && button("Verify", verify, { icon: "ok", disabled: !running }),
      running
        ? may("STOP_PIPE") && button("Stop", () => this.#change("STOP"), { icon: "stop" })
        : may("START_PIPE") &&
            button("Start", () => this.#change("START"), { icon: "start", style: "primary" }),
      may("DROP_PIPE") && button("Drop", () => openDropDialog(this.#pipe, this.#onChanged)),
    );
  }

  /** @param {"START" | "STOP"} verb */
  async #change(verb) {
    if (this.#busy) {
      return;
    }
    this.#busy = true;
    try {
      await execute(`${verb} PIPE ${quoteName(this.#pipe.name)}`);
      this.#failure = undefined;
    } catch (error) {
      this.#failure = error;
    }
    this.#busy = false;
    await Promise.all([this.#onChanged(), this.#progress.refresh()]);
  }
}

/** @param {Row[]} regions */
function figures(regions) {
  return definitions("figures", [
    ["Live lag", formatDuration(total(regions, "LiveLagSeconds", Math.max))],
    ["Backlog age", formatDuration(total(regions, "SecondsBehind", Math.max))],
    ["Backlog in files", formatBytes(total(regions, "BytesLeft"))],
    ["Backlog in rows", formatCount(total(regions, "UnsealedRows"))],
    ["Rate", formatRate(total(regions, "BytesPerSecond"))],
    ["Time to go", formatDuration(total(regions, "EstimatedSecondsToGo", Math.max))],
    ["Sent", formatBytes(total(regions, "BytesSent"))],
  ]);
}

/**
 * Returns one notice for each problem, or else for a region that waits, as it does for a schedule.
 * @param {Pipe} pipe
 * @param {Row[]} problems
 * @param {Row[]} regions
 */
function notices(pipe, problems, regions) {
  if (!pipe.running) {
    return [notice("warn", "The pipe sends nothing. Its backlog grows until you start it.")];
  }
  if (problems.length === 0) {
    const waiting = regions.find((region) => region.Message !== "NORMAL");
    return [waiting && notice(stateOf(waiting).tone, waiting.Cause)];
  }
  return problems.map((problem) => {
    const { title, statements } = remedyFor(pipe, problem);
    return notice(
      toneOf(problem),
      title && h("strong", {}, title),
      h("p", { class: "cause" }, problem.Text),
      h("p", {}, problem.Remedy),
      statements?.map(({ sql, place }) => snippet(sql, place)),
    );
  });
}
