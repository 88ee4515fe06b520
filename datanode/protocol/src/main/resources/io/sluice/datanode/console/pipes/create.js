/** @file The dialog that creates a pipe, and a sink for it if necessary. */
import { may } from "../app/access.js";
import { execute, selectRows } from "../app/api.js";
import { quoteName, quoteText } from "../sql/quote.js";
import { checkbox, field } from "../ui/controls.js";
import { openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { messageOf } from "../ui/states.js";

/** The inputs that describe a new sink. */
function sinkForm(/** @type {boolean} */ isFirst) {
  const name = h("input", { name: "sink", value: isFirst ? "cloud" : "", required: true });
  const host = h("input", { name: "host", placeholder: "cloud.example.com", required: true });
  const port = h("input", {
    name: "port",
    type: "number",
    min: 1,
    max: 65_535,
    value: 6667,
    required: true,
  });
  const user = h("input", { name: "user", placeholder: "optional", autocomplete: "off" });
  const password = h("input", { name: "password", type: "password", autocomplete: "new-password" });
  const tls = h("input", { type: "checkbox" });
  const compress = h("input", { type: "checkbox", checked: true });
  const element = h(
    "fieldset",
    { class: "stack" },
    h(
      "div",
      { class: "fields" },
      field("Sink name", name),
      field("Host", host),
      field("Port", port),
    ),
    h("div", { class: "fields" }, field("User at the receiver", user), field("Password", password)),
    h("div", { class: "row" }, checkbox("Use TLS", tls), checkbox("Compress", compress)),
  );

  function statement() {
    const attributes = [
      `host=${quoteText(host.value.trim())}`,
      `port=${port.valueAsNumber}`,
      user.value && `user=${quoteText(user.value)}, password=${quoteText(password.value)}`,
      tls.checked && "ssl='true'",
      compress.checked && "compression='zstd'",
    ];
    return `CREATE PIPESINK ${quoteName(name.value)} AS IoTDB (${attributes.filter(Boolean).join(", ")})`;
  }

  return { element, name, statement };
}

/** @param {(name: string) => void} onCreated */
export async function openCreateDialog(onCreated) {
  // A user who may not list the sinks gets the reason when submitting the form.
  const sinks = await selectRows("SHOW PIPESINKS").catch(() => []);
  const name = h("input", { name: "pipe", placeholder: "to_cloud", required: true });
  const sink = h(
    "select",
    {},
    sinks.map(({ Name }) => h("option", { value: Name }, Name)),
    h("option", { value: "" }, "New sink"),
  );
  const newSink = sinkForm(sinks.length === 0);
  const prefix = h("input", { name: "prefix", placeholder: "root.site17" });
  const deletions = h("input", { type: "checkbox" });
  const start = h("input", { type: "checkbox", checked: may("START_PIPE") });
  const showSinkForm = () => {
    newSink.element.hidden = newSink.element.disabled = sink.value !== "";
  };
  sink.onchange = showSinkForm;
  showSinkForm();

  /** After a failure, it removes what it has created, so that the user can correct any field. */
  async function create() {
    const [pipe, target] = [quoteName(name.value), quoteName(sink.value || newSink.name.value)];
    const options = [`SyncDelOp=${deletions.checked}`];
    if (prefix.value.trim()) {
      options.push(`prefix=${quoteText(prefix.value.trim())}`);
    }
    const undo = [];
    try {
      if (sink.value === "") {
        await execute(newSink.statement());
        undo.unshift(`DROP PIPESINK ${target}`);
      }
      await execute(`CREATE PIPE ${pipe} TO ${target} WITH ${options.join(", ")}`);
      undo.unshift(`DROP PIPE ${pipe}`);
      if (start.checked) {
        await execute(`START PIPE ${pipe}`);
      }
    } catch (error) {
      for (const statement of undo) {
        await execute(statement).catch((further) => {
          throw new Error(`${messageOf(error)} ${statement} has failed too: ${messageOf(further)}`);
        });
      }
      throw error;
    }
    onCreated(name.value);
  }

  openForm({
    title: "Create a pipe",
    content: [
      h("div", { class: "fields" }, field("Name", name), field("Send to", sink)),
      newSink.element,
      field(
        "Prefix",
        prefix,
        "Optional. Replaces root in every path, and cannot be changed later.",
      ),
      h(
        "div",
        { class: "row" },
        checkbox("Send deletions", deletions),
        may("START_PIPE") && checkbox("Start now", start),
      ),
    ],
    action: "Create pipe",
    onSubmit: create,
  });
}
