/** @file Asks an edge for its series, its pipe details or its logs, and shows the answers. */
import { execute, namedRows, selectRows } from "../app/api.js";
import { quotePattern, quoteText, splitPatterns } from "../sql/quote.js";
import { button, field } from "../ui/controls.js";
import { openForm, showMessage } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { errorNotice } from "../ui/states.js";
import { allows } from "./reported.js";
import { fixedTable } from "./view.js";

const SUBJECTS = [
  { value: "SERIES", kind: "series", label: "Series and their last values" },
  { value: "PIPE_DETAILS", kind: "pipe_details", label: "Pipe details" },
  {
    value: "CONTINUOUS_QUERIES",
    kind: "continuous_queries",
    label: "Continuous queries from this cluster",
  },
  { value: "COLLECTORS", kind: "opcua_nodes", label: "OPC UA collectors" },
  { value: "QUARANTINE", kind: "quarantine", label: "Quarantined series" },
  { value: "USAGE", kind: "usage", label: "Flash and link usage" },
  { value: "NODE_LOG", kind: "log", label: "End of node.log" },
  { value: "SYNC_LOG", kind: "log", label: "End of sync.log" },
  { value: "SETTINGS", kind: "", label: "Settings from this cluster" },
];

/**
 * @param {import("./senders.js").Sender} sender
 * @param {() => Promise<void>} onSent
 */
export function inspect(sender, onSent) {
  const title = `Inspect ${sender.name}`;
  const allowed = SUBJECTS.filter(({ kind }) => kind === "" || allows(sender, kind));
  const subject = h(
    "select",
    { name: "subject" },
    allowed.map(({ value, label }) => h("option", { value }, label)),
  );
  const pattern = h("input", {
    name: "pattern",
    placeholder: "root.plant.**",
    disabled: subject.value !== "SERIES",
  });
  subject.onchange = () => (pattern.disabled = subject.value !== "SERIES");
  openForm({
    title,
    content: [
      field(
        "Subject",
        subject,
        "The answer appears under Requests within two heartbeats. The attribute managed_kinds of the edge's sink decides which subjects are offered.",
      ),
      field("Series", pattern, "In the edge's own paths. An empty field means all managed series."),
    ],
    action: "Ask",
    onSubmit: async () => {
      const typed = pattern.disabled ? "" : pattern.value.trim();
      const [series = "", ...further] = typed === "" ? [] : splitPatterns(typed);
      if (further.length > 0) {
        throw new Error("Name one path or pattern at a time.");
      }
      await selectRows(
        `INSPECT SENDERS ${quoteText(sender.row.ClusterId ?? "")} ${subject.value} ${series && quotePattern(series)}`,
      );
      await onSent();
    },
  });
}

/**
 * Returns the button that opens the answer to a request, if there is one.
 * @param {import("../app/api.js").Row} request a row of SHOW SENDER REQUESTS
 */
export function answerButton(request) {
  return (
    request.State === "DONE" &&
    request.Request?.startsWith("INSPECT") &&
    button("Show answer", () => showAnswer(request))
  );
}

/** @param {import("../app/api.js").Row} request */
async function showAnswer({ Id, ClusterId, Name, Request, Result }) {
  const title = `${Name ?? ClusterId}: ${Request}`;
  try {
    const answer = await execute(`SHOW SENDER ANSWER ${Number(Id)} ${quoteText(ClusterId ?? "")}`);
    const rows = namedRows(answer);
    /** @type {import("./view.js").Column[]} */
    const columns = answer.columns.slice(1).map(({ name }) => ({
      title: name,
      cell: (row) => row[name],
      sortKey: (row) => row[name] ?? null,
    }));
    const content =
      columns[0]?.title === "Line"
        ? h("pre", { tabindex: 0 }, rows.map((row) => row.Line ?? "").join("\n"))
        : fixedTable("Answer", columns, rows);
    showMessage(title, h("div", { class: "answer" }, content), h("small", {}, Result));
    content.scrollTop = content.scrollHeight;
  } catch (error) {
    showMessage(title, errorNotice(error));
  }
}
