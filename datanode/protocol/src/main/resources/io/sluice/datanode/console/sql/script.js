/** @file Splits SQL text into tokens and statements, and locates errors in it. */

/**
 * @typedef {{start: number, end: number}} Span Offsets in a text; the end is exclusive.
 * @typedef {Span & {kind: "comment" | "string" | "name" | "number" | "keyword" | "other"}} Token
 */

/**
 * A path with two hyphens; a comment or quoted text, which may be unterminated; a word or path; or one other character.
 */
const TOKEN =
  /(?:root|(?<=`))\.[\p{L}\p{N}_:@#${}.*-]*--[\p{L}\p{N}_:@#${}.*-]*|--[^\r\n]*|\/\*[^]*?(?:\*\/|$)|'(?:[^']|'')*'?|"(?:[^"]|"")*"?|`(?:[^`]|``)*`?|[\p{L}\p{N}_:@#${}.]+|\S/gu;

/** The optional semicolon before the END of a continuous query. */
const BEFORE_END = /;(?:\s|--[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*END\b/iy;

/** The start of a syntax error's message. */
const POSITION = /^[^:]*: line (\d+):(\d+) /;

/** The keywords that are highlighted. */
const KEYWORDS = new Set(
  `ALIGN ALIGNED ALL ALTER AND AS ASC BEGIN BETWEEN BY CASE CLUSTER CONFIGURATION CONTINUOUS CREATE DATABASE
  DATABASES DATANODES DELETE DESC DETACHED DETAILS DEVICE DEVICES DROP ELSE END EXISTS EXPLAIN FETCH FILL FLUSH FROM
  GRANT GROUP HAVING HOLD IF IN INSERT INTO IS LAST LIKE LIMIT LIST LOAD NOT NULL OFFSET ON OR ORDER PIPE PIPES
  PIPESINK PIPESINKS PRIVILEGES QUARANTINE QUERY RAW REGION REGIONS REPAIR RETRY REVOKE ROLE SCRUB SELECT SENDER SENDERS
  ANSWER HISTORY HOURS INSPECT PROBLEM PROBLEMS RETIRE WORKING SILENCE SILENCES WEBHOOK WEBHOOKS
  SET SHOW SLIMIT START STOP TASK TASKS THEN TIMESERIES TO TTL USER VALUES VERIFY WHEN WHERE WITH`.split(
    /\s+/,
  ),
);

/**
 * @param {string} text
 * @returns {Token[]}
 */
export function tokenize(text) {
  return [...text.matchAll(TOKEN)].map(({ 0: word, index }) => ({
    start: index,
    end: index + word.length,
    kind: kindOf(word),
  }));
}

/**
 * @param {string} word
 * @returns {Token["kind"]}
 */
function kindOf(word) {
  if (/^(?:--|\/\*[^]*\*\/$)/.test(word)) {
    return "comment";
  }
  if (/^['"]/.test(word)) {
    return "string";
  }
  if (word.startsWith("`")) {
    return "name";
  }
  if (/^\d/.test(word)) {
    return "number";
  }
  return KEYWORDS.has(word.toUpperCase()) ? "keyword" : "other";
}

/**
 * Returns the tokens of a statement with one blank between them.
 * @param {string} statement
 * @param {Token["kind"][]} omitted
 */
export function joinTokens(statement, omitted) {
  return tokenize(statement)
    .filter(({ kind }) => !omitted.includes(kind))
    .map(({ start, end }) => statement.slice(start, end))
    .join(" ");
}

/**
 * Returns the statements of a script, without the semicolons, blanks and comments before them. A final comment stays,
 * because the node rejects one that may be meant as a subtraction.
 * @param {string} text
 */
export function splitStatements(text) {
  /** @type {Span[]} */
  const statements = [];
  /** @type {Span | null} */
  let current = null;
  for (const { start, end, kind } of tokenize(text)) {
    BEFORE_END.lastIndex = start;
    if (text[start] === ";" && !BEFORE_END.test(text)) {
      current = null;
    } else if (current) {
      current.end = end;
    } else if (kind !== "comment") {
      current = { start, end };
      statements.push(current);
    }
  }
  return statements;
}

/**
 * Returns the token that a syntax error names, or the whole statement if the message has no position.
 * The server counts lines from 1, and columns in code points from 0.
 * @param {string} statement
 * @param {string} message
 * @returns {Span}
 */
export function locateError(statement, message) {
  const position = POSITION.exec(message);
  if (!position) {
    return { start: 0, end: statement.length };
  }
  const lines = statement.split("\n");
  const [line, column] = [Number(position[1]) - 1, Number(position[2])];
  const before = [...lines.slice(0, line), [...(lines[line] ?? "")].slice(0, column).join("")];
  const offset = before.join("\n").length;
  const tokens = tokenize(statement);
  return tokens.find(({ end }) => end > offset) ?? tokens.at(-1) ?? { start: 0, end: 0 };
}

/**
 * Removes the position from a syntax error. It counts from the start of the statement, and not of the editor.
 * @param {string} message
 */
export function withoutPosition(message) {
  return message.replace(POSITION, "Syntax error: ");
}

/**
 * Returns whether a statement may contain a password. Such text is never stored in the browser.
 * @param {string} text
 */
export function mayContainPassword(text) {
  return /passw|\b(?:user|pipesink|webhook)\b[^;]*['"]/i.test(text);
}
