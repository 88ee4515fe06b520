/** @file Knows what the user may do. This only hides controls; the node checks every request. */
import { setPrecision } from "../sql/timestamps.js";
import { fetchAccess } from "./api.js";

/** @type {string[]} */
let granted = [];
let account = "";

/**
 * Also learns the precision of timestamps. No page is shown before this has succeeded.
 * @param {AbortSignal} signal
 */
export async function loadAccess(signal) {
  const access = await fetchAccess(signal);
  granted = access.privileges;
  account = access.accountId;
  setPrecision(access.timestampPrecision);
  return access;
}

/**
 * Returns whether the user has all of these privileges on `root.**`.
 * @param {...string} privileges
 */
export function may(...privileges) {
  return privileges.every((privilege) => granted.includes(privilege));
}

/** Returns what tells the user from an earlier one of the same name. */
export function accountId() {
  return account;
}

/** Returns whether the user may run SHOW CLUSTER. */
export function maySeeCluster() {
  return may("READ_TIMESERIES") || may("MAINTAIN");
}
