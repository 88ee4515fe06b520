/** @file Reads the edges of this cluster from SHOW SENDERS. */
import { execute, namedRows, selectRows } from "../app/api.js";
import { href } from "../app/route.js";
import { loadProblems, toneOf } from "../problems/problems.js";
import { badge, SEVERITY } from "../ui/controls.js";
import { parseUtc, plural, toNumber } from "../ui/format.js";
import { compareNames } from "../ui/table.js";

/**
 * One pipe of one edge. Ages are measured by the server's clock.
 * @typedef {object} Sender
 * @property {string} link the address of its page, which also identifies it
 * @property {string} name
 * @property {string} state
 * @property {string} version of Sluice
 * @property {import("../ui/controls.js").Tone} tone
 * @property {number} rank the position of the state in {@link STATES}
 * @property {number | null} liveLagSeconds
 * @property {number | null} backlogSeconds
 * @property {number | null} backlogBytes
 * @property {number | null} freeDiskBytes
 * @property {number | null} contactAgeMs
 * @property {number | null} dataAgeMs
 * @property {import("../app/api.js").Row[]} problems of its edge, the most severe first
 * @property {import("../app/api.js").Row} row
 */

/**
 * The states, the most urgent first.
 * @type {{name: string, tone: import("../ui/controls.js").Tone}[]}
 */
export const STATES = [
  { name: "Silent", tone: "error" },
  { name: "Refused", tone: "error" },
  { name: "Behind", tone: "warn" },
  { name: "Online", tone: "ok" },
  { name: "Revoked", tone: "info" },
];

/**
 * Shows the state of the connection in its own color, and beside it the problems of an edge that is online.
 * @param {Sender} sender
 */
export function stateBadge({ state, rank, tone, problems }) {
  const own = STATES[rank]?.tone ?? tone;
  return [
    badge(own, state),
    own === "ok" && problems.length > 0 && badge(tone, plural(problems.length, "problem")),
  ];
}

/**
 * Returns the senders, those with problems first, and the problems.
 * @param {AbortSignal} signal
 * @param {string} [where] a WHERE clause that suits both
 */
export async function loadFleet(signal, where = "") {
  const [result, problems] = await Promise.all([
    execute(`SHOW SENDERS ${where}`, { signal, timeZone: "UTC" }),
    loadProblems(signal, where),
  ]);
  const byEdge = Map.groupBy(problems, (problem) => problem.ClusterId);
  const urgency = (/** @type {Sender} */ { tone }) => Math.min(SEVERITY[tone], SEVERITY.info);
  const senders = namedRows(result)
    .map((row) =>
      toSender(row, row.Status ? (byEdge.get(row.ClusterId) ?? []) : [], result.serverTime),
    )
    .sort((a, b) => urgency(a) - urgency(b) || a.rank - b.rank || compareNames(a.name, b.name));
  return { senders, problems };
}

/**
 * Returns the names of the edges by their cluster IDs.
 * @param {AbortSignal} signal
 */
export async function loadNames(signal) {
  const rows = await selectRows("SHOW SENDERS WHERE Status IS NOT NULL", { signal });
  return new Map(rows.map(({ ClusterId, Name }) => [ClusterId, Name]));
}

/**
 * @param {import("../app/api.js").Row} row
 * @param {import("../app/api.js").Row[]} problems
 * @param {number} now
 * @returns {Sender}
 */
function toSender(row, problems, now) {
  const rank = STATES.findIndex(({ name }) => name.toUpperCase() === row.State);
  const state = STATES[rank] ?? { name: row.State ?? "Unknown", tone: "warn" };
  const age = (/** @type {typeof row.State} */ time) => {
    const ms = parseUtc(time);
    return ms === null ? null : now - ms;
  };
  // The figures of a silent edge date from its last heartbeat, and would suggest that nothing is waiting.
  const isCurrent = row.State !== "SILENT" && row.State !== "REVOKED";
  const identity = { edge: row.ClusterId ?? "", pipe: row.Pipe ?? "" };
  return {
    link: href("fleet", row.Status ? identity : { ...identity, address: row.Address ?? "" }),
    name: row.Name ?? row.Address ?? "unnamed",
    state: state.name,
    version: row.Version || "Unknown",
    tone: problems[0] ? toneOf(problems[0]) : state.tone,
    problems,
    rank,
    liveLagSeconds: isCurrent ? toNumber(row.LiveLagSeconds) : null,
    backlogSeconds: isCurrent ? toNumber(row.BacklogSeconds) : null,
    backlogBytes: isCurrent ? toNumber(row.BacklogBytes) : null,
    freeDiskBytes: toNumber(row.FreeDiskBytes),
    contactAgeMs: age(row.LastContact),
    dataAgeMs: age(row.LastData),
    row,
  };
}
