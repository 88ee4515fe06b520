/** @file The OPC UA collectors of the cluster. */
import { may } from "../app/access.js";
import { selectRows } from "../app/api.js";
import { badge, definitions, section } from "../ui/controls.js";

import { formatCount, formatDuration, formatUtc, parseUtc } from "../ui/format.js";
import { Table } from "../ui/table.js";

/** @typedef {import("../app/api.js").Row} Row */

/** @type {Record<string, [import("../ui/controls.js").Tone, string]>} */
const STATES = {
  RUNNING: ["ok", "Running"],
  CONNECTING: ["info", "Connecting"],
  RECOVERING: ["warn", "Recovering"],
  DISCONNECTED: ["error", "Disconnected"],
  STALLED: ["error", "Stalled"],
  EMPTY: ["error", "No variables"],
};

/** @param {Row} row */
function state({ State }) {
  const [tone, label] = STATES[State ?? ""] ?? ["info", State ?? ""];
  return badge(tone, label);
}

/** @param {Row} row */
function variables({ Variables, Rejected }) {
  const count = formatCount(Number(Variables));
  return Number(Rejected) > 0 ? `${count} (${formatCount(Number(Rejected))} rejected)` : count;
}

/** @param {Row} row */
function lastGap({ GapStart, GapEnd }) {
  const [start, end] = [parseUtc(GapStart), parseUtc(GapEnd)];
  if (start === null) {
    return null;
  }
  return end === null
    ? `Since ${formatUtc(GapStart)}`
    : `${formatDuration((end - start) / 1000)} from ${formatUtc(GapStart)}`;
}

/** @type {import("../ui/table.js").TableColumn<Row>[]} */
const COLUMNS = [
  { title: "Collector", style: "name", cell: (row) => row.Name },
  { title: "State", cell: state },
  { title: "Server", cell: (row) => row.Url },
  { title: "Variables", style: "number", cell: variables },
  {
    title: "Buffer",
    style: "number",
    cell: (row) => row.BufferSeconds && formatDuration(Number(row.BufferSeconds)),
  },
  { title: "Last gap", cell: lastGap },
];

/**
 * Returns the rows of SHOW COLLECTORS; none if the user may not see them.
 * @param {AbortSignal} signal
 * @returns {Promise<Row[]>}
 */
export async function loadCollectors(signal) {
  return may("SHOW_PIPES") ? selectRows("SHOW COLLECTORS", { signal }) : [];
}

/**
 * Returns a function that draws the collectors' section.
 * @param {() => void} redraw
 */
export function collectorsSection(redraw) {
  const table = new Table({ label: "Collectors", columns: COLUMNS, redraw });
  return (/** @type {Row[]} */ rows) =>
    section(
      "OPC UA collectors",
      table.view(rows),
      rows.some((row) => row.Cause) &&
        definitions(
          "facts",
          rows.map((row) => [row.Name ?? "", row.Cause || null]),
        ),
    );
}
