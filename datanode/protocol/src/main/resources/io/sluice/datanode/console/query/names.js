/** @file Finds the names that can continue the text before the cursor. */
import { selectRows } from "../app/api.js";
import { loadChildren } from "../explore/catalog.js";
import { nodeName, quoteName, quotePattern, quoteText, splitPath } from "../sql/quote.js";
import { compareNames } from "../ui/table.js";
import { splitStatements, tokenize } from "../sql/script.js";

/** A path from root that ends at the cursor. Its names can have hyphens, and its last one an open backquote. */
const TYPED_PATH =
  /\b(root\.(?:(?:`(?:[^`]|``)+`|[\p{L}\p{N}_:@#${}*-]+)\.)*)(`[^`]*|[\p{L}\p{N}_:@#${}-]*)$/u;

/** The same for any other path or name, in which a hyphen is a minus sign. */
const TYPED = /((?:(?:`(?:[^`]|``)+`|[\p{L}\p{N}_:@#${}*]+)\.)*)(`[^`]*|[\p{L}\p{N}_:@#${}]*)$/u;
const FROM = /\bFROM\s+(root(?:\.(?:`(?:[^`]|``)+`|[\p{L}\p{N}_:@#${}*-]+))*)/iu;

/** The names that mean something else in an expression, besides the highlighted keywords. */
const RESERVED = /^(?:root|time|timestamp|true|false|nan|infinity|inf|now|cast|distinct|regexp)$/i;

/** Only this much text before the cursor is examined. */
const CONTEXT_CHARS = 300;

/**
 * For a keyword that a name follows: the statement that lists the names, its column, and how a name is quoted.
 * @type {Record<string, [string, string, (name: string) => string]>}
 */
const OBJECTS = {
  PIPE: ["SHOW PIPES", "Name", quoteName],
  PIPESINK: ["SHOW PIPESINKS", "Name", quoteName],
  SENDER: ["SHOW SENDERS", "Name", quoteText],
  SENDERS: ["SHOW SENDERS", "Name", quoteText],
  USER: ["LIST USER", "user", quoteName],
  ROLE: ["LIST ROLE", "role", quoteName],
};

/**
 * @typedef {object} Context
 * @property {string} typed the start of the name, which a completion replaces
 * @property {string} key equal for contexts that have the same names
 * @property {(signal: AbortSignal) => Promise<string[]>} load returns the names as a statement takes them
 */

/**
 * Returns what kind of name is being typed at a position, or null.
 * @param {string} text
 * @param {number} cursor
 * @returns {Context | null}
 */
export function contextAt(text, cursor) {
  const span = splitStatements(text).find(({ start, end }) => start < cursor && cursor <= end);
  const statement = span ? text.slice(span.start, span.end) : "";
  const before = statement.slice(0, cursor - (span?.start ?? 0));
  const end = before.slice(-CONTEXT_CHARS);
  const [path = "", parent = "", typed = ""] = TYPED_PATH.exec(end) ?? TYPED.exec(end) ?? [];
  if (path === "" || tokenize(before).at(-1)?.kind === "string") {
    return null;
  }
  if (parent.startsWith("root.")) {
    return below(parent.slice(0, -1), typed);
  }
  const keyword = before.slice(0, -path.length).trimEnd().split(/\s/).at(-1)?.toUpperCase() ?? "";
  const object = Object.hasOwn(OBJECTS, keyword) && OBJECTS[keyword];
  if (object && parent === "") {
    const [listing, column, quote] = object;
    const load = async (/** @type {AbortSignal} */ signal) =>
      (await selectRows(listing, { signal })).flatMap((row) =>
        row[column] ? [quote(row[column])] : [],
      );
    return { typed, key: listing, load };
  }
  const from =
    /^SELECT\b/i.test(statement) &&
    keyword !== "FROM" &&
    keyword !== "" &&
    FROM.exec(statement)?.[1];
  return from ? below(`${from}.${parent}`.slice(0, -1), typed) : null;
}

/**
 * @param {string} pattern
 * @param {string} typed
 * @returns {Context}
 */
function below(pattern, typed) {
  /** @param {AbortSignal} signal */
  async function load(signal) {
    if (pattern.includes("*")) {
      const rows = await selectRows(`SHOW CHILD NODES ${quotePattern(pattern)}`, { signal });
      return rows.map((row) => spelling(row.ChildNodes ?? ""));
    }
    return (await loadChildren(pattern, signal)).map(({ path }) =>
      spelling(splitPath(path).at(-1) ?? ""),
    );
  }
  return { typed, key: pattern, load };
}

/**
 * Returns a node of a path in a form that is valid in every clause.
 * @param {string} node
 */
function spelling(node) {
  const isPlain =
    /^[\p{L}_@][\p{L}\p{N}_@]*$/u.test(node) &&
    !RESERVED.test(node) &&
    tokenize(node)[0]?.kind !== "keyword";
  return isPlain ? node : quoteName(nodeName(node));
}

/**
 * Returns the names that begin with the typed text, ignoring case and quotes. A complete name has no completions, unless it lacks its backquotes.
 * @param {string[]} names
 * @param {string} typed
 */
export function matchingNames(names, typed) {
  const start = typed.replace(/^`/, "").toLowerCase();
  const matches = [...new Set(names)].filter((name) =>
    name.replace(/^[`']/, "").toLowerCase().startsWith(start),
  );
  return matches.length === 1 && matches[0] === typed ? [] : matches.sort(compareNames);
}
