/** @file Reads the privileges of a user, and builds the statements that grant them. */
import { selectRows } from "../app/api.js";
import { quoteName, quotePattern } from "../sql/quote.js";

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
 * @param {string} user
 * @param {(typeof ACCESS)[number]} access
 * @param {string} pattern
 */
export function grantStatement(user, { privileges, global }, pattern) {
  return `GRANT USER ${quoteName(user)} PRIVILEGES ${privileges} ON ${global ? "root.**" : quotePattern(pattern)}`;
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
