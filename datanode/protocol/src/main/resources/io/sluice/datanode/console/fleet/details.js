/** @file The dialog that shows everything about one edge, and what to do about its state. */
import { execute } from "../app/api.js";
import { href } from "../app/route.js";
import { quoteName, quoteText } from "../sql/quote.js";
import { snippet } from "../sql/snippet.js";
import { badge, button, definitions } from "../ui/controls.js";
import { openDialog, openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { formatAge, formatBytes, formatDuration, plural, toNumber } from "../ui/format.js";
import { notice } from "../ui/states.js";

/** @typedef {import("./senders.js").Sender} Sender */

/** @type {Record<string, string>} */
const ADVICE = {
  Silent: "Check the edge's power and network link. It sends its backlog when it is back.",
  Refused: "Correct the cause. The edge retries automatically.",
  Behind: "The edge is alive, but data is waiting there. This statement shows why:",
};

/**
 * @param {Sender} sender
 * @param {() => void} onRemoved
 */
export function showDetails(sender, onRemoved) {
  const { row } = sender;
  const remove = () => {
    dialog.close();
    confirmRemoval(sender, onRemoved);
  };
  const dialog = openDialog(
    sender.name,
    h(
      "div",
      { class: "stack" },
      advice(sender),
      definitions("facts", [
        ["State", badge(sender.tone, sender.state)],
        ["Last contact", formatAge(sender.contactAgeMs)],
        ["Last data", formatAge(sender.dataAgeMs)],
        ["Last reported live lag", formatDuration(toNumber(row.LiveLagSeconds))],
        ["Last reported lag", formatDuration(toNumber(row.BacklogSeconds))],
        ["Last reported backlog", backlog(row)],
        ["Pipe", row.Pipe],
        ["Pipe status", row.Status],
        ["Prefix", row.Prefix],
        ["Address", row.Address],
        ["User", row.User],
        ["Certificate", row.Certificate],
        ["Version", row.Version],
        ["Cluster ID", row.ClusterId],
      ]),
      h(
        "footer",
        {},
        sender.tone === "error" && row.Status && button("Remove from list", remove),
        row.Prefix &&
          h("a", { class: "button", href: href("explore", { open: row.Prefix }) }, "Explore data"),
      ),
    ),
  );
}

/** @param {import("../app/api.js").Row} row */
function backlog(row) {
  const files = formatBytes(toNumber(row.BacklogBytes));
  const rows = toNumber(row.UnsealedRows);
  return rows ? `${files} in files, and ${plural(rows, "newer row")}` : files;
}

/** @param {Sender} sender */
function advice({ state, tone, row }) {
  if (tone === "ok") {
    return row.Cause && notice("info", row.Cause);
  }
  return notice(
    tone,
    h("strong", {}, row.Cause),
    h("p", {}, ADVICE[state]),
    state === "Behind" && snippet(`SHOW PIPE ${quoteName(row.Pipe ?? "")} DETAILS`, "the edge"),
  );
}

/**
 * @param {Sender} sender
 * @param {() => void} onRemoved
 */
function confirmRemoval({ name, row }, onRemoved) {
  const statement = `DROP SENDER ${quoteText(row.ClusterId ?? "")} PIPE ${quoteName(row.Pipe ?? "")}`;
  openForm({
    title: `Remove ${name} from the list?`,
    content: h("p", {}, "Its data and its access remain. If it makes contact, it is listed again."),
    action: "Remove",
    style: "danger",
    onSubmit: () => execute(statement).then(onRemoved),
  });
}
