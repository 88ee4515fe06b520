/** @file The balancer's state, and the steps that it is executing or has planned. */
import { selectRows } from "../app/api.js";
import { badge, section } from "../ui/controls.js";
import { formatBytes, formatDuration } from "../ui/format.js";
import { Table } from "../ui/table.js";

/** @typedef {import("../app/api.js").Row} Row */

/** @type {Record<string, import("../ui/controls.js").Tone>} */
const TONES = { Even: "ok", Waiting: "warn", Uneven: "warn", Degraded: "warn" };

/** @type {Record<string, (row: Row) => string>} */
const STEPS = {
  TOTAL: () => "All steps",
  SPLIT: () => "Split off",
  MOVE: (row) => `Move from DataNode ${row.FromNode} to ${row.ToNode}`,
  ADD: (row) => `Add a replica on DataNode ${row.ToNode}`,
  REMOVE: (row) => `Remove the replica on DataNode ${row.FromNode}`,
  LEAD: (row) => `Let DataNode ${row.ToNode} lead`,
  KEEP: () => "Keep in place",
};

/** @param {Row} row */
function progress(row) {
  const bytes = Number(row.Bytes);
  return bytes > 0 ? `${formatBytes(Number(row.CopiedBytes))} of ${formatBytes(bytes)}` : null;
}

/** @param {Row} row */
function timeToGo(row) {
  const seconds = Number(row.SecondsLeft);
  return seconds > 0 ? formatDuration(seconds) : null;
}

/** @type {import("../ui/table.js").TableColumn<Row>[]} */
const COLUMNS = [
  { title: "Step", style: "name", cell: (row) => STEPS[row.Action ?? ""]?.(row) ?? row.Action },
  { title: "Status", cell: (row) => badge(TONES[row.Status ?? ""] ?? "info", row.Status ?? "") },
  { title: "Regions", style: "wrap half", cell: (row) => row.Regions },
  { title: "Copied", style: "number", cell: progress },
  { title: "Time to go", style: "number", cell: timeToGo },
  { title: "Note", style: "wrap", cell: (row) => row.Message },
];

/**
 * Returns the rows of SHOW BALANCER; none while the leading ConfigNode is too old to have one.
 * @param {AbortSignal} signal
 * @returns {Promise<Row[]>}
 */
export function loadBalancer(signal) {
  return selectRows("SHOW BALANCER", { signal }).catch(() => []);
}

/**
 * Returns a function that draws the balancer's section.
 * @param {() => void} redraw
 */
export function balancerSection(redraw) {
  const table = new Table({ label: "Balancer", columns: COLUMNS, redraw });
  return (/** @type {Row[]} */ rows) => section("Balancer", table.view(rows));
}
