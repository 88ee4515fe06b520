/** @file Chooses the edges of a change or a request, and reports how many it reaches. */
import { selectRows } from "../app/api.js";
import { quoteName, quoteText } from "../sql/quote.js";
import { field } from "../ui/controls.js";
import { showMessage } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { formatCount, plural } from "../ui/format.js";
import { notice } from "../ui/states.js";

/**
 * Returns the part of a form that names the edges. One edge is named by its ID, because names need not be unique.
 * @param {Pick<import("./senders.js").Sender, "name" | "row"> | null} sender null asks for a pattern
 * @param {string} [value] the initial pattern
 */
export function edgeTarget(sender, value) {
  const pattern = h("input", {
    name: "edges",
    value,
    placeholder: "site*",
    required: true,
    autocomplete: "off",
  });
  return {
    name: sender?.name ?? "edges",
    element: !sender && field("Edges", pattern, "The name of an edge. * matches any characters."),
    quoted: () => quoteText(sender ? (sender.row.ClusterId ?? "") : pattern.value.trim()),

    /**
     * Executes a statement that directs these edges. For one edge, the page shows the outcome.
     * @param {string} statement
     * @param {() => Promise<void>} onSent
     */
    async send(statement, onSent) {
      const [counts = {}] = await selectRows(statement);
      await onSent();
      if (!sender || remarksOf(counts)) {
        showCounts(counts);
      }
    },
  };
}

/**
 * Returns the edges of a stored setting or a version.
 * @param {import("../app/api.js").Row} row has a `Name` if its `Senders` is the ID of a known edge
 */
export function targetOf({ Name, Senders }) {
  return edgeTarget(Name ? { name: Name, row: { ClusterId: Senders } } : null, Senders ?? "");
}

/**
 * Returns the note of a result without its last sentence, which says where SQL shows the progress.
 * @param {import("../app/api.js").Row} counts
 */
function remarksOf({ Note }) {
  return Note?.replace(/\s*SHOW SENDERS? [^.]*\.$/, "");
}

/** @param {import("../app/api.js").Row} counts */
function showCounts(counts) {
  const { Senders, Unreachable, NotManaged, Note } = counts;
  const [all, unreachable, notManaged] = [Number(Senders), Number(Unreachable), Number(NotManaged)];
  const remarks = remarksOf(counts);
  showMessage(
    `Accepted for ${plural(all, "edge")}`,
    all === 0
      ? notice("warn", Note)
      : notice(
          "ok",
          "Each edge that is online gets this within two heartbeats. The list of edges shows what is pending or has failed.",
        ),
    all > 0 && remarks && notice("warn", remarks),
    unreachable > 0 &&
      notice(
        "info",
        `Unreachable: ${formatCount(unreachable)}. Such an edge gets this when it returns.`,
      ),
    notManaged > 0 &&
      notice(
        "warn",
        `Not opted in: ${formatCount(notManaged)}. Such an edge ignores this until the attributes managed_selection and managed_kinds of its sink allow it.`,
      ),
  );
}

/** @param {import("../app/api.js").Row | undefined} row */
export function pipeClause(row) {
  return row?.Pipe ? ` PIPE ${quoteName(row.Pipe)}` : "";
}
