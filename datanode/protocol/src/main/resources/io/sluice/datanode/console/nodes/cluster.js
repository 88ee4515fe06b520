/** @file Reads the nodes of this cluster and the state of its replicas. */
import { selectRows } from "../app/api.js";
import { SEVERITY } from "../ui/controls.js";

/**
 * @typedef {import("../ui/controls.js").Tone} Tone
 * @typedef {{tone: Tone, row: import("../app/api.js").Row}} Member A node or a replica.
 */

/**
 * @param {import("../app/api.js").Row} row
 * @returns {Member}
 */
function toMember(row) {
  if (row.Status === "Running") {
    return { tone: "ok", row };
  }
  return { tone: row.Status === "Adding" || row.Status === "Removing" ? "warn" : "error", row };
}

/**
 * @param {string} statement
 * @param {AbortSignal} signal
 */
async function loadMembers(statement, signal) {
  const members = (await selectRows(statement, { signal })).map(toMember);
  return members.sort((a, b) => SEVERITY[a.tone] - SEVERITY[b.tone]);
}

/**
 * Returns the nodes, problems first.
 * @param {AbortSignal} signal
 */
export function loadNodes(signal) {
  return loadMembers("SHOW CLUSTER DETAILS", signal);
}

/**
 * Returns the nodes as far as the serving DataNode knows them without a ConfigNode.
 * @param {import("../app/api.js").NodeStatus} status
 */
export function knownNodes({ nodes, dataNodeId }) {
  return nodes.map(({ type, id, host, port }) =>
    toMember({
      NodeType: type,
      NodeID: String(id),
      Status: type === "DataNode" && id === dataNodeId ? "Running" : "Unknown",
      InternalAddress: host,
      InternalPort: String(port),
      Note:
        type === "ConfigNode"
          ? "It is down, or has no majority. Start the ConfigNodes that are down."
          : "",
    }),
  );
}

/**
 * Returns the replicas of all regions, problems first.
 * @param {AbortSignal} signal
 */
export function loadReplicas(signal) {
  return loadMembers("SHOW REGIONS", signal);
}
