/** @file Builds the statements that resolve a problem of a pipe. */
import { quoteName } from "../sql/quote.js";

/**
 * @typedef {object} Remedy
 * @property {string} [title]
 * @property {{sql: string, place?: string}[]} [statements] `place` names another cluster on which to run it
 */

const RECEIVER = "the receiver";

/**
 * @param {import("./pipes.js").Pipe} affected
 * @param {import("../app/api.js").Row} problem a row of SHOW PROBLEMS
 * @returns {Remedy}
 */
export function remedyFor(affected, problem) {
  const pipe = quoteName(affected.name);
  const sink = quoteName(affected.sink);
  /** @type {Record<string, Remedy>} */
  const byCode = {
    CONFLICT: {
      title: "The receiver rejects some series",
      statements: [
        { sql: `SHOW PIPE ${pipe} QUARANTINE` },
        { sql: `RETRY PIPE ${pipe} QUARANTINE` },
      ],
    },
    SERIES_WAITING: {
      title: "The receiver has no room for new series",
      statements: [
        { sql: `SHOW PIPE ${pipe} QUARANTINE` },
        { sql: "SHOW SPACE QUOTA", place: RECEIVER },
      ],
    },
    DATABASE: {
      title: "The receiver cannot create a database",
      statements: [{ sql: "SHOW DATABASES", place: RECEIVER }],
    },
    SOURCE: {
      title: "A file on this cluster cannot be read",
      statements: [{ sql: "SCRUB REGIONS" }],
    },
    DIVERGED: {
      title: "Both ends wrote the same point",
      statements: [{ sql: `VERIFY PIPE ${pipe}` }, { sql: `REPAIR PIPE ${pipe}` }],
    },
    SHARED: {
      title: "Another edge writes to the same devices",
      statements: [
        { sql: `DROP PIPE ${pipe}` },
        { sql: `CREATE PIPE ${pipe} TO ${sink} WITH prefix='root.<edge>'` },
      ],
    },
    SELECTION: {
      title: "The selection matches no series",
      statements: [{ sql: `SHOW CREATE PIPE ${pipe}` }, { sql: "SHOW TIMESERIES LIMIT 20" }],
    },
    REFUSED: {
      title: "The receiver refuses the pipe",
      statements: [
        { sql: `SHOW PIPESINK ${sink}` },
        { sql: "SHOW SENDERS WHERE State = 'REFUSED'", place: RECEIVER },
        { sql: `ALTER PIPESINK ${sink} (user='<user>', password='<password>')` },
      ],
    },
    UNREACHABLE: {
      title: "The receiver is unreachable",
      statements: [{ sql: `ALTER PIPESINK ${sink} (host='<host>', port=<port>)` }],
    },
    TRANSFER: {
      title: "The receiver cannot accept data at the moment",
      statements: [{ sql: "SHOW PROBLEMS", place: RECEIVER }],
    },
  };
  return byCode[problem.Code ?? ""] ?? {};
}
