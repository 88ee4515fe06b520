/** @file The dialog that creates a pipe, and a sink for it if necessary. */
import { may } from "../app/access.js";
import { execute, selectRows } from "../app/api.js";
import { quoteName, quoteText } from "../sql/quote.js";
import { checkbox, field } from "../ui/controls.js";
import { openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";

/** The inputs that describe a new sink. */
function sinkForm() {
  const name = h("input", { name: "sink", value: "cloud", required: true });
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
  const newSink = sinkForm();
  const prefix = h("input", { name: "prefix", placeholder: "root.site17" });
  const deletions = h("input", { type: "checkbox" });
  const start = h("input", { type: "checkbox", checked: may("START_PIPE") });
  const showSinkForm = () => {
    newSink.element.hidden = newSink.element.disabled = sink.value !== "";
  };
  sink.onchange = showSinkForm;
  showSinkForm();

  async function create() {
    if (sink.value === "") {
      await execute(newSink.statement());
      // If a later step fails, the next attempt must use this sink instead of creating it again.
      const created = newSink.name.value;
      sink.prepend(h("option", { value: created }, created));
      sink.value = created;
      showSinkForm();
    }
    const pipe = quoteName(name.value);
    const options = [`SyncDelOp=${deletions.checked}`];
    if (prefix.value.trim()) {
      options.push(`prefix=${quoteText(prefix.value.trim())}`);
    }
    await execute(`CREATE PIPE ${pipe} TO ${quoteName(sink.value)} WITH ${options.join(", ")}`);
    try {
      if (start.checked) {
        await execute(`START PIPE ${pipe}`);
      }
    } finally {
      onCreated(name.value);
    }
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
