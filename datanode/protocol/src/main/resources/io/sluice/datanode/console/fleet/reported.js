/** @file Reads the column Settings of SHOW SENDERS. */

/** @typedef {import("./senders.js").Sender} Sender */

/**
 * Returns the settings that an edge has reported. It omits those that have their default.
 * @param {Sender | null} sender
 */
export function reportedBy(sender) {
  const pairs = (sender?.row.Settings ?? "").matchAll(/(\w+)='((?:[^']|'')*)'/g);
  return new Map([...pairs].map(([, name, value = ""]) => [name, value.replaceAll("''", "'")]));
}

/**
 * @param {Sender} sender
 * @param {string} kind as in the sink attribute managed_kinds
 */
export function allows(sender, kind) {
  return (reportedBy(sender).get("managed_kinds") ?? "").split(",").includes(kind);
}
