/** @file Puts names and values into statements so that they cannot change a statement's structure. */

/**
 * Returns a string literal.
 * @param {string} text
 */
export function quoteText(text) {
  return `'${text.replaceAll("'", "''")}'`;
}

/**
 * Returns a quoted identifier. Every name is quoted, because any word can be a keyword.
 * @param {string} name
 */
export function quoteName(name) {
  return `\`${name.replaceAll("`", "``")}\``;
}

/**
 * Splits a path, as the server shows it, into its nodes. The nodes keep their backquotes.
 * @param {string} path
 * @returns {string[]}
 */
export function splitPath(path) {
  return path.match(/`(?:[^`]|``)+`|[^.]+/g) ?? [];
}

/**
 * Returns the name that a node of a path stands for.
 * @param {string} node
 */
export function nodeName(node) {
  return /^`.+`$/s.test(node) ? node.slice(1, -1).replaceAll("``", "`") : node;
}

/**
 * Returns the nodes after `root` in quoted form, as a select list takes them. None is a wildcard.
 * @param {string} path
 */
export function quoteSuffix(path) {
  return splitPath(path).slice(1).map(nodeName).map(quoteName).join(".");
}

/** @param {string} path */
export function quotePath(path) {
  const suffix = quoteSuffix(path);
  return suffix ? `root.${suffix}` : "root";
}

/**
 * Returns a path in which `*` and `**` are wildcards. A node with a wildcard cannot be quoted, so one that also has
 * special characters stands for itself.
 * @param {string} pattern begins with `root`
 */
export function quotePattern(pattern) {
  const nodes = splitPath(pattern)
    .slice(1)
    .map((node) =>
      node.includes("*") && /^(?!.*--)[\p{L}\p{N}_:@#${}*-]+$/u.test(node)
        ? node
        : quoteName(nodeName(node)),
    );
  return ["root", ...nodes].join(".");
}
