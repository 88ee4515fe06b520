/** @file Reads the privileges of a user, and grants and revokes them. */
import { may } from "../app/access.js";
import { execute, selectRows } from "../app/api.js";
import { quoteName, quotePattern, splitPatterns } from "../sql/quote.js";

/**
 * Privileges that a user has on one pattern.
 * @typedef {object} Grant
 * @property {string} role "" for the user's own
 * @property {string} pattern
 * @property {string[]} privileges
 * @property {boolean} grantable
 */

/**
 * The common sets of privileges. One that is not `global` applies to a pattern.
 * @type {{label: string, privileges: string, global?: boolean}[]}
 */
export const ACCESS = [
  { label: "Read data", privileges: "READ_TIMESERIES" },
  { label: "Write data", privileges: "INSERT_TIMESERIES" },
  {
    label: "Read, write and delete data",
    privileges: "READ_TIMESERIES, INSERT_TIMESERIES, DELETE_TIMESERIES",
  },
  { label: "Watch edges and pipes", privileges: "SHOW_PIPES", global: true },
  {
    label: "Manage edges, pipes and nodes",
    privileges: "SHOW_PIPES, CREATE_PIPE, START_PIPE, STOP_PIPE, DROP_PIPE, MAINTAIN",
    global: true,
  },
  { label: "Everything", privileges: "ALL", global: true },
];

/**
 * @param {string} user
 * @param {AbortSignal} signal
 * @returns {Promise<Grant[]>}
 */
export async function loadGrants(user, signal) {
  const rows = await selectRows(`LIST PRIVILEGES USER ${quoteName(user)}`, { signal });
  return rows.map(({ role, privilege }) => {
    const [, pattern = "", names = "", option] =
      /^(.*) : (.*?)( WITH GRANT OPTION)?(?: \(.*\))?$/s.exec(privilege ?? "") ?? [];
    return { role: role ?? "", pattern, privileges: names.split(" "), grantable: Boolean(option) };
  });
}

/**
 * Grants privileges, and returns a note if a pattern gives no access yet.
 * @param {string} user
 * @param {(typeof ACCESS)[number]} access
 * @param {string} list of patterns
 * @throws {Error} if a path is that of a site or a device, and not of its series
 */
export async function grant(user, { privileges, global }, list) {
  const patterns = global ? [] : splitPatterns(list);
  const isUnmatched = await Promise.all(patterns.map(matchesNone));
  const unmatched = patterns.filter((_pattern, i) => isUnmatched[i]);
  const incomplete = unmatched.find((pattern) => !pattern.endsWith("**"));
  if (incomplete) {
    throw new Error(
      `No series matches ${incomplete}. To include all series below it, write ${incomplete}.**`,
    );
  }
  const scope = global ? "root.**" : patterns.map(quotePattern).join(", ");
  const { note } = await execute(
    `GRANT USER ${quoteName(user)} PRIVILEGES ${privileges} ON ${scope}`,
  );
  const early = `No series matches ${unmatched.join(", ")} yet. The grant applies to those that appear later.`;
  return { note: note || (unmatched.length > 0 ? early : "") };
}

/**
 * Returns whether a pattern matches no series. That is unknown to a user who may not list all of them.
 * @param {string} pattern
 */
async function matchesNone(pattern) {
  const statement = `SHOW TIMESERIES ${quotePattern(pattern)} LIMIT 1`;
  return may("READ_TIMESERIES") && (await execute(statement)).rows.length === 0;
}

/**
 * @param {string} user
 * @param {Grant} grant
 */
export function revokeStatement(user, { role, pattern, privileges }) {
  return role
    ? `REVOKE ROLE ${quoteName(role)} FROM ${quoteName(user)}`
    : `REVOKE ${privileges.map(quoteName).join(", ")} ON ${quotePattern(pattern)} FROM USER ${quoteName(user)}`;
}
