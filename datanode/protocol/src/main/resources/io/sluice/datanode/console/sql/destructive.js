/** @file Recognizes the statements that the user must confirm. */
import { tokenize } from "./script.js";

/** Matches the words of a statement that deletes or overwrites something, now or through a TTL. */
const DESTRUCTIVE =
  /^(?:DELETE|DROP|DEACTIVATE|REMOVE|REPAIR|REVOKE SENDER|SET TTL|ALTER SENDERS .*\b(?:TTL(?= ?=)|REVERT)|RECOMPUTE .*\bFORCE|ALTER (?:DATABASE|STORAGE) .*\bTTL|ALTER TIMESERIES .*\bDROP)\b/i;

/** @param {string} statement */
export function isDestructive(statement) {
  return DESTRUCTIVE.test(
    tokenize(statement)
      .map(({ start, end }) => statement.slice(start, end).replaceAll("\n", " "))
      .join(" "),
  );
}
