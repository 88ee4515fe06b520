/** @file Recognizes the statements that the user must confirm. */
import { joinTokens } from "./script.js";

/** The verbs that can remove or replace something, at once or through a setting such as a TTL. */
const CHANGES =
  /^(?:ALTER|DEACTIVATE|DELETE|DROP|LOAD|RECOMPUTE|REMOVE|REPAIR|RETIRE|REVOKE|SET|UNSET)\b/i;

/** The statements with such a verb that only add something, or that change only the session. */
const HARMLESS =
  /^(?:SET (?:TIME_ZONE|SQL_DIALECT|STORAGE|SCHEMA|DEVICE)|ALTER (?:SCHEMA|DEVICE))\b/i;

/** A query that writes its result, once or continuously. */
const WRITING_QUERY = /^(?:SELECT|EXPLAIN ANALYZE|CREATE (?:CQ|CONTINUOUS))\b.*[ .\d]INTO\b/i;

/** @param {string} statement */
export function isDestructive(statement) {
  const words = wordsOf(statement);
  return (CHANGES.test(words) && !HARMLESS.test(words)) || WRITING_QUERY.test(words);
}

/** @param {string} statement */
export function changesPassword(statement) {
  return /^ALTER USER\b/i.test(wordsOf(statement));
}

/**
 * Leaves out the text that could be taken for keywords.
 * @param {string} statement
 */
function wordsOf(statement) {
  return joinTokens(statement, ["comment", "string", "name"]);
}
