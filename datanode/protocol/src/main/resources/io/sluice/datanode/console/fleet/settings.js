/** @file Shows and changes the settings of edges with ALTER SENDERS. */
import { may } from "../app/access.js";
import { execute } from "../app/api.js";
import { quoteName, quoteText } from "../sql/quote.js";
import { badge, button, definitions } from "../ui/controls.js";
import { confirmAction, openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { formatUtc } from "../ui/format.js";
import { emptyState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { configurationButtons, editButton, isConfiguration } from "./configuration.js";
import { dryRun } from "./dry-run.js";
import { reportedBy } from "./reported.js";
import { loadNames } from "./senders.js";
import { edgeTarget, pipeClause } from "./target.js";
import { revert } from "./versions.js";
import { liveView, showRows } from "./view.js";

/**
 * @typedef {import("./senders.js").Sender} Sender
 * @typedef {import("../app/api.js").Row} Row
 * @typedef {{name: string, label: string, example?: string, fallback?: string}} Attribute
 *   `fallback` is the default, which an empty field stands for. Without one, a value is required.
 */

/** @type {Attribute[]} */
const ATTRIBUTES = [
  { name: "selection", label: "Selection", example: "root.plant.**, root.lab.*" },
  { name: "priority", label: "Priority", example: "root.plant.alarms.**", fallback: "" },
  { name: "backlog_order", label: "Backlog order", example: "live_first", fallback: "in_order" },
  { name: "compression", label: "Compression", example: "zstd", fallback: "none" },
  {
    name: "rate_limit_bytes_per_second",
    label: "Rate limit (bytes/s)",
    example: "8000",
    fallback: "0",
  },
  { name: "byte_budget", label: "Byte budget", example: "500MB/day", fallback: "" },
  { name: "rate_schedule", label: "Rate schedule", example: "mon-fri 08-18 8000", fallback: "" },
  { name: "time_zone", label: "Time zone", example: "Europe/Berlin", fallback: "UTC" },
  { name: "linger_ms", label: "Linger (ms)", example: "1000", fallback: "0" },
  { name: "priority_linger_ms", label: "Priority linger (ms)", example: "0", fallback: "" },
  { name: "heartbeat_interval_seconds", label: "Heartbeat (s)", example: "120", fallback: "30" },
  { name: "free_delivered", label: "Free delivered files", example: "false", fallback: "auto" },
  { name: "host", label: "Receiver's host", example: "cloud.example.com" },
  { name: "port", label: "Receiver's port", example: "6667" },
];

/** @param {Sender} sender */
export function settingsList(sender) {
  const reported = reportedBy(sender);
  return definitions("facts", [
    ["Widest selection", sender.row.ManagedSelection],
    ["Also allows", reported.get("managed_kinds")?.replaceAll(",", ", ")],
    ...ATTRIBUTES.map(
      ({ name, label, fallback }) =>
        /** @type {[string, string | HTMLElement]} */ ([
          label,
          reported.get(name) ??
            h("span", { class: "muted" }, fallback && fallback !== "0" ? fallback : "none"),
        ]),
    ),
  ]);
}

/**
 * A row of the form. Typing ticks it, and only ticked rows are sent.
 * @param {Attribute} attribute
 * @param {string | undefined} value
 */
function attributeRow({ name, label, example, fallback }, value) {
  const ticked = h("input", { type: "checkbox", "aria-label": `Change ${label}` });
  const input = h("input", {
    name,
    value,
    "aria-label": label,
    placeholder: `such as ${example}`,
    autocomplete: "off",
    spellcheck: "false",
  });
  ticked.onchange = () => (input.required = ticked.checked && fallback === undefined);
  input.oninput = () => {
    ticked.checked = true;
    input.required = fallback === undefined;
  };
  return {
    elements: [h("label", { class: "checkbox" }, ticked, label), input],
    assignment: () =>
      ticked.checked && `${name}=${quoteText(input.value.trim() || (fallback ?? ""))}`,
  };
}

/**
 * @param {Sender | null} sender null asks which edges to change
 * @param {() => Promise<void>} onChanged
 */
export function changeSettings(sender, onChanged) {
  const target = edgeTarget(sender);
  const reported = reportedBy(sender);
  const rows = ATTRIBUTES.map((attribute) => attributeRow(attribute, reported.get(attribute.name)));
  const statement = () => {
    const assignments = rows.map(({ assignment }) => assignment()).filter(Boolean);
    if (assignments.length === 0) {
      throw new Error("Change at least one setting.");
    }
    return `ALTER SENDERS ${target.quoted()}${pipeClause(sender?.row)} SET ${assignments.join(", ")}`;
  };
  openForm({
    title: `Change the settings of ${target.name}`,
    content: [
      target.element,
      h(
        "div",
        { class: "attributes" },
        rows.map(({ elements }) => elements),
      ),
      h(
        "small",
        {},
        "Only ticked settings change. An empty field restores the default.",
        !sender && " The settings also apply to edges that join later.",
      ),
      dryRun(statement),
    ],
    action: "Apply",
    onSubmit: () => target.send(statement(), onChanged),
  });
}

/**
 * Returns the stored settings, each with the `Name` of its edge if it was made for a cluster ID.
 * `Withdrawn` lists the attributes that can only be withdrawn together.
 * @param {AbortSignal} signal
 * @returns {Promise<Row[]>}
 */
async function loadStored(signal) {
  const [settings, names] = await Promise.all([
    showRows("SHOW SENDER SETTINGS", signal),
    loadNames(signal),
  ]);
  /** @param {Row} row */
  const together = (row) =>
    isConfiguration(row)
      ? settings.filter(({ Time, EndedBy }) => Time === row.Time && !EndedBy)
      : [row];
  return settings.map((row) => ({
    ...row,
    Name: names.get(row.Senders),
    Withdrawn: [...new Set(together(row).map(({ Attribute }) => Attribute))].join(", "),
  }));
}

/** @type {import("./view.js").ViewFactory} */
export function settingsView(_parameters, signal) {
  const view = liveView(loadStored, content, signal);
  /** @type {Table<Row>} */
  const table = new Table({
    label: "Stored settings",
    columns: [
      {
        title: "Edges",
        style: "name",
        cell: (row) => [
          h("div", { class: "truncate", title: row.Senders }, row.Name ?? row.Senders),
          row.Pipe && h("small", {}, `pipe ${row.Pipe} `),
          row.KnownAt && h("small", {}, "without later edges"),
        ],
      },
      { title: "Attribute", cell: (row) => row.Attribute },
      { title: "Value", style: "wrap", cell: (row) => h("pre", { class: "stored" }, row.Value) },
      {
        title: "Version",
        cell: (row) => [
          h("div", {}, `${row.Version} by ${row.User}`),
          h("small", {}, formatUtc(row.Time)),
        ],
      },
      {
        title: "",
        style: "action",
        cell: (row) => h("div", { class: "row end actions" }, actions(row, view.refresh)),
      },
    ],
    redraw: view.draw,
  });

  /** @param {Row[]} rows */
  function content(rows) {
    return rows.length > 0
      ? h("section", { class: "card" }, table.view(rows))
      : emptyState(
          "fleet",
          "No stored settings",
          "Settings that you change are kept here for edges that are offline or join later.",
        );
  }

  return { ...view, controls: configurationButtons(view.refresh) };
}

/**
 * @param {Row} row of SHOW SENDER SETTINGS
 * @param {() => Promise<void>} onChanged
 */
function actions(row, onChanged) {
  const bringBack = () => revert(Number(row.EndedBy) - 1, row, onChanged, row.Attribute ?? "");
  return row.EndedBy
    ? [
        badge("warn", `Replaced by ${row.EndedBy}`),
        may("CREATE_PIPE", "MAINTAIN") && button("Bring back", bringBack),
      ]
    : [
        editButton(row, onChanged),
        may("CREATE_PIPE") && button("Withdraw", () => withdraw(row, onChanged)),
      ];
}

/**
 * @param {Row} row of SHOW SENDER SETTINGS
 * @param {() => Promise<void>} onWithdrawn
 */
function withdraw(row, onWithdrawn) {
  confirmAction(
    `Withdraw ${row.Withdrawn} for ${row.Name ?? row.Senders}?`,
    "This also withdraws it for names that the pattern matches. Edges that have applied the setting keep its value. To undo the change there, use Versions.",
    "Withdraw",
    () =>
      execute(
        `ALTER SENDERS ${quoteText(row.Senders ?? "")}${pipeClause(row)} RESET ${row.Withdrawn?.split(", ").map(quoteName).join(", ")}`,
      ).then(onWithdrawn),
  );
}
