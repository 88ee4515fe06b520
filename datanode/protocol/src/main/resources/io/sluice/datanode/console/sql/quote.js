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
 * Returns a path in which `*` and `**` outside backquotes are wildcards.
 * @param {string} pattern begins with `root`
 * @throws {Error} if a node has both a wildcard and special characters, because it can be neither quoted nor bare
 */
export function quotePattern(pattern) {
  const nodes = splitPath(pattern)
    .slice(1)
    .map((node) => {
      if (node.startsWith("`") || !node.includes("*")) {
        return quoteName(nodeName(node));
      }
      if (!/^(?!.*--)[\p{L}\p{N}_:@#${}*-]+$/u.test(node)) {
        throw new Error(
          `“${node}” has both * and a special character such as a blank or a comma. Write * in place of that character too.`,
        );
      }
      return node;
    });
  return ["root", ...nodes].join(".");
}

/**
 * Splits a list of paths at its commas.
 * @param {string} list
 * @throws {Error} if one of them does not begin with `root`
 */
export function splitPatterns(list) {
  const patterns = (list.match(/(?:`[^`]*`|[^,;])+/g) ?? [])
    .map((one) => one.trim())
    .filter(Boolean);
  const isOnePath = (/** @type {string} */ text) =>
    /^root(?:\.(?!.*\sroot\.)|$)/.test(text.replace(/`[^`]*`/g, "x"));
  if (patterns.length === 0 || !patterns.every(isOnePath)) {
    throw new Error("Begin each path with root, and put commas between several paths.");
  }
  return patterns;
}
