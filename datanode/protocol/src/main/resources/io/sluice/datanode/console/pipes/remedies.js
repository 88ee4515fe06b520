/** @file Explains the cause of a pipe's warning or error, and builds the statements that resolve it. */
import { quoteName, quotePath } from "../sql/quote.js";

/**
 * @typedef {object} Remedy
 * @property {string} title
 * @property {string} advice
 * @property {{sql: string, place?: string}[]} [statements] `place` names another cluster on which to run it
 */

/**
 * @typedef {object} Names The objects that a remedy refers to, quoted for use in a statement.
 * @property {string} pipe
 * @property {string} sink
 * @property {number} region
 */

const RECEIVER = "the receiver";

/**
 * The first entry whose pattern matches a cause applies. docs/troubleshooting.md lists the same causes.
 * @type {[RegExp, (names: Names, match: RegExpExecArray) => Remedy][]}
 */
const REMEDIES = [
  [
    /^CONFLICT:/,
    ({ pipe }) => ({
      title: "The receiver rejects some series",
      advice:
        "They have another type or alignment there. List them, resolve the conflict at either end, and release them. All other series are being sent.",
      statements: [
        { sql: `SHOW PIPE ${pipe} QUARANTINE` },
        { sql: `RETRY PIPE ${pipe} QUARANTINE` },
      ],
    }),
  ],
  [
    /^DATABASE:/,
    () => ({
      title: "The receiver cannot create a database",
      advice: "It has a database below that path. The pipe continues when the conflict is gone.",
      statements: [{ sql: "SHOW DATABASES", place: RECEIVER }],
    }),
  ],
  [
    /^SOURCE:/,
    ({ region }) => ({
      title: "A file on this cluster cannot be read",
      advice: "Verify the region's files, and repair them from another replica.",
      statements: [{ sql: `SCRUB REGION ${region}` }],
    }),
  ],
  [
    /^DIVERGED:/,
    ({ pipe }) => ({
      title: "Both ends wrote the same point",
      advice: "List the differences. REPAIR PIPE overwrites the receiver's values with those here.",
      statements: [{ sql: `VERIFY PIPE ${pipe}` }, { sql: `REPAIR PIPE ${pipe}` }],
    }),
  ],
  [
    /^SHARED:/,
    ({ pipe, sink }) => ({
      title: "Another edge writes to the same devices",
      advice:
        "Replace this pipe with one that has its own prefix. The new pipe sends all data again.",
      statements: [
        { sql: `DROP PIPE ${pipe}` },
        { sql: `CREATE PIPE ${pipe} TO ${sink} WITH prefix='root.<edge>'` },
      ],
    }),
  ],
  [
    /^SELECTION:/,
    ({ pipe }) => ({
      title: "The selection matches no series",
      advice: "If the series are not just yet to be written, correct the paths with ALTER PIPE.",
      statements: [{ sql: `SHOW CREATE PIPE ${pipe}` }, { sql: "SHOW TIMESERIES LIMIT 20" }],
    }),
  ],
  [
    /^PROPERTIES:/,
    () => ({
      title: "Tags, attributes or aliases are delayed or skipped",
      advice: "Points are not affected.",
    }),
  ],
  [
    /^REFUSED:.* lacks privilege ([A-Z_]+) on (root\..*)\. Grant/s,
    (_names, [, privilege, path = ""]) => ({
      title: "The sink's user lacks a privilege",
      advice: "Grant it at the receiver. The pipe then continues automatically.",
      statements: [
        { sql: `GRANT USER <user> PRIVILEGES ${privilege} ON ${subtreeOf(path)}`, place: RECEIVER },
      ],
    }),
  ],
  [
    /^REFUSED:.*white list/s,
    () => ({
      title: "The receiver does not allow this address",
      advice: "Add the address to ip_white_list in the receiver's configuration, and reload it.",
      statements: [{ sql: "LOAD CONFIGURATION", place: RECEIVER }],
    }),
  ],
  [
    /^REFUSED:.*password/s,
    ({ sink }) => ({
      title: "The receiver rejects the user or the password",
      advice: "Give the sink a user of the receiving cluster.",
      statements: [{ sql: `ALTER PIPESINK ${sink} (user='<user>', password='<password>')` }],
    }),
  ],
  [
    /^REFUSED:.*already sends to cluster/s,
    ({ pipe }) => ({
      title: "Another pipe already sends to this receiver",
      advice: "A receiver accepts one pipe from each cluster. Drop this pipe or the other one.",
      statements: [{ sql: `DROP PIPE ${pipe}` }],
    }),
  ],
  [
    /two senders with one cluster id|a later leader of this region/,
    () => ({
      title: "This edge may be a clone of another one",
      advice: "If this persists, stop the clone and run ./sluice new-identity on it.",
    }),
  ],
  [
    /certificate|\bTLS\b/,
    ({ sink }) => ({
      title: "The TLS settings of the two ends do not match",
      advice:
        "Check the sink's ssl and trust_store_path attributes, and the certificates at both ends.",
      statements: [{ sql: `SHOW PIPESINK ${sink}` }],
    }),
  ],
  [
    /^UNREACHABLE:/,
    ({ sink }) => ({
      title: "The receiver is unreachable",
      advice:
        "Check the network link, and that the receiver is running. The pipe keeps its backlog and retries automatically. If the address is wrong, change it:",
      statements: [{ sql: `ALTER PIPESINK ${sink} (host='<host>', port=<port>)` }],
    }),
  ],
  [
    /^TRANSFER:/,
    () => ({
      title: "The receiver cannot accept data at the moment",
      advice:
        "It may be stopping, out of space, or without a region leader. The pipe keeps retrying.",
      statements: [{ sql: "SHOW CLUSTER", place: RECEIVER }],
    }),
  ],
  [
    /no reachable leader|has not taken the pipe over/,
    () => ({
      title: "A region of this cluster is unavailable",
      advice: "Start the nodes that are down.",
      statements: [{ sql: "SHOW REGIONS" }],
    }),
  ],
];

/**
 * Returns the pattern for everything below the first node of a path, which is usually an edge's prefix or a database.
 * @param {string} path
 */
function subtreeOf(path) {
  return `${quotePath(/^root\.(?:`(?:[^`]|``)+`|[^.*]+)/.exec(path)?.[0] ?? "root")}.**`;
}

/**
 * @param {import("./pipes.js").Pipe} pipe
 * @param {import("../app/api.js").Row} region a row of SHOW PIPE DETAILS
 * @returns {Remedy}
 */
export function remedyFor(pipe, region) {
  const names = {
    pipe: quoteName(pipe.name),
    sink: quoteName(pipe.sink),
    region: Number(region.Region),
  };
  for (const [pattern, remedy] of REMEDIES) {
    const match = pattern.exec(region.Cause ?? "");
    if (match) {
      return remedy(names, match);
    }
  }
  return {
    title: "Data is delayed",
    advice: "The pipe keeps retrying. The DataNode's sync.log has the history.",
  };
}
