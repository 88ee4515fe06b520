/** @file The dialog that drops a pipe, and its sink if no other pipe needs it. */
import { execute } from "../app/api.js";
import { quoteName } from "../sql/quote.js";
import { checkbox } from "../ui/controls.js";
import { openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";

/**
 * @param {import("./pipes.js").Pipe} pipe
 * @param {() => Promise<void>} onDropped
 */
export function openDropDialog({ name, sink, sharesSink }, onDropped) {
  const withSink = h("input", { type: "checkbox", name: "sink" });
  openForm({
    title: `Drop the pipe ${name}?`,
    content: [
      h(
        "p",
        {},
        "Its backlog is not sent. The data remains at both ends, and a new pipe sends the whole history again.",
      ),
      !sharesSink &&
        checkbox(`Also drop the sink ${sink}, with its address and password`, withSink),
    ],
    action: "Drop pipe",
    style: "danger",
    onSubmit: async () => {
      await execute(`DROP PIPE ${quoteName(name)}`);
      if (withSink.checked) {
        await execute(`DROP PIPESINK ${quoteName(sink)}`);
      }
      await onDropped();
    },
  });
}
