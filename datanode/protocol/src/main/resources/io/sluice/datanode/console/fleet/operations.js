/** @file Asks an edge to start its pipe, to release its quarantine or to recompute a summary. */

import { may } from "../app/access.js";
import { parseTypedRange, TYPED_RANGE_HELP } from "../explore/typed-range.js";
import { quoteName } from "../sql/quote.js";
import { timeCondition } from "../sql/timestamps.js";
import { button, field } from "../ui/controls.js";
import { confirmAction, openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { allows } from "./reported.js";
import { edgeTarget } from "./target.js";

/** @typedef {import("./senders.js").Sender} Sender */

/**
 * Returns the button that carries out the remedy of a problem, if the edge allows that.
 * @param {import("../app/api.js").Row} problem a row of SHOW PROBLEMS
 * @param {Sender} sender
 * @param {() => Promise<void>} onSent
 */
export function remedyButton({ Code }, sender, onSent) {
  const target = edgeTarget(sender);
  const pipe = `${target.quoted()} PIPE ${quoteName(sender.row.Pipe ?? "")}`;
  /**
   * @param {string} action
   * @param {string} consequence
   * @param {string} statement
   */
  const confirmed = (action, consequence, statement) =>
    may("START_PIPE") &&
    button(action, () =>
      confirmAction(`${action} of ${sender.name}?`, consequence, action, () =>
        target.send(statement, onSent),
      ),
    );

  if (Code === "PIPE_STOPPED" && sender.row.Status === "STOP" && allows(sender, "start_pipe")) {
    return confirmed(
      "Start the pipe",
      "Somebody has stopped it at the edge. It will send its backlog.",
      `START SENDERS ${pipe}`,
    );
  }
  return (
    Code === "CONFLICT" &&
    allows(sender, "quarantine") &&
    confirmed(
      "Release the quarantine",
      "Correct the series in this cluster first. Otherwise they return to the quarantine.",
      `RETRY SENDERS ${pipe} QUARANTINE`,
    )
  );
}

/**
 * @param {Sender} sender
 * @param {() => Promise<void>} onSent
 */
export function recomputeButton(sender, onSent) {
  return allows(sender, "recompute") && button("Recompute", () => recompute(sender, onSent));
}

/**
 * @param {Sender} sender
 * @param {() => Promise<void>} onSent
 */
function recompute(sender, onSent) {
  const target = edgeTarget(sender);
  const query = h("input", { name: "query", placeholder: "means_1m", required: true });
  const range = h("input", {
    name: "range",
    placeholder: "now-7d to now",
    required: true,
    autocomplete: "off",
  });
  openForm({
    title: `Recompute a summary of ${target.name}`,
    content: [
      field("Continuous query", query, "Its name at the edge."),
      field("Time range", range, "Windows whose rows the edge no longer has keep their results."),
    ],
    action: "Recompute",
    onSubmit: async () => {
      const times = parseTypedRange(range.value, Date.now());
      if (!times) {
        throw new Error(TYPED_RANGE_HELP);
      }
      await target.send(
        `RECOMPUTE SENDERS ${target.quoted()} CONTINUOUS QUERY ${quoteName(query.value.trim())} WHERE ${timeCondition(times)}`,
        onSent,
      );
    },
  });
}
