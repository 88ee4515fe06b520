/** @file Shows and changes the MQTT rules, OPC UA settings, TTLs and continuous queries of edges. */
import { may } from "../app/access.js";
import { selectRows } from "../app/api.js";
import { quoteText } from "../sql/quote.js";
import { snippet } from "../sql/snippet.js";
import { badge, button, field, section } from "../ui/controls.js";
import { openForm, showMessage } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { errorNotice, notice } from "../ui/states.js";
import { dryRun } from "./dry-run.js";
import { allows, reportedBy } from "./reported.js";
import { edgeTarget, targetOf } from "./target.js";

/**
 * @typedef {import("./senders.js").Sender} Sender
 * @typedef {import("../app/api.js").Row} Row
 * @typedef {ReturnType<typeof edgeTarget>} Target
 * @typedef {{name: string, label: string, example: string, hint: string}} Kind
 */

/** @type {Kind[]} */
const KINDS = [
  {
    name: "mqtt_rules",
    label: "MQTT rules",
    example: "[plant/+/tags]\npath = root.plant.{2}.{tag}\nvalue_keys = value",
    hint: "These rules apply before those of the edge.",
  },
  {
    name: "opcua_nodes",
    label: "OPC UA variables",
    example: "[press1]\nnodes = Objects/Press/**",
    hint: "These patterns replace those of a collector that the edge has configured.",
  },
  {
    name: "opcua_sampling",
    label: "OPC UA sampling",
    example: "[press1]\nsampling = 5s\ndeadband = 0.5 for Objects/Press/Pressure",
    hint: "These values override those of a collector that the edge has configured.",
  },
  {
    name: "ttl",
    label: "TTLs",
    example: "root.plant.** 7d\nroot.summary.** 365d",
    hint: "Older points are deleted at the edge after its pipe has delivered them.",
  },
  {
    name: "continuous_queries",
    label: "Continuous queries",
    example:
      "CREATE CONTINUOUS QUERY means_1m BEGIN\n  SELECT avg(**) INTO root.summary.::(::) FROM root.plant GROUP BY (1m)\nEND;",
    hint: "A query that you leave out is dropped.",
  },
];

/** @param {import("../app/api.js").Row} row of SHOW SENDER SETTINGS */
export function isConfiguration(row) {
  return KINDS.some(({ name }) => name === row.Attribute);
}

const mayConfigure = () => may("CREATE_PIPE", "MAINTAIN");

/** @type {Record<string, (row: Row) => HTMLElement>} */
const STATES = {
  CURRENT: (row) => badge("ok", `Version ${row.Version}`),
  PENDING: (row) => badge("info", `Version ${row.StoredVersion} is pending`),
  FAILED: (row) => badge("error", `Version ${row.StoredVersion} has failed`),
  KEPT: (row) => badge("warn", `Keeps version ${row.Version}`),
  UNKNOWN: () => badge("warn", "Unknown version"),
};

/**
 * @param {Sender} sender a managed edge
 * @param {Row[]} running its rows of SHOW SENDER CONFIGURATION
 * @param {() => Promise<void>} onChanged
 */
export function configurationCard(sender, running, onChanged) {
  const reported = reportedBy(sender);
  /** @param {Kind} kind */
  const row = (kind) => {
    const allowed = allows(sender, kind.name);
    const state = running.find(({ Attribute }) => Attribute === kind.name);
    const value = state?.Value ?? reported.get(kind.name);
    return [
      h("span", { class: "muted" }, kind.label),
      value
        ? h("pre", { class: "stored", tabindex: 0 }, value)
        : h("span", { class: "muted" }, allowed ? "Not set from here" : "Not allowed by the edge"),
      h(
        "span",
        { class: "row end", "data-kind": kind.name },
        state && STATES[state.State ?? ""]?.(state),
        allowed &&
          mayConfigure() &&
          button("Edit", () => editRunning(kind, edgeTarget(sender), onChanged)),
      ),
    ];
  };
  return section(
    "Rules and summaries",
    h("div", { class: "configuration padded" }, KINDS.map(row)),
    !reported.has("managed_kinds") &&
      h(
        "div",
        { class: "padded" },
        snippet("ALTER PIPESINK cloud (managed_kinds='all')", "the edge"),
      ),
  );
}

/**
 * Returns the buttons that change many edges.
 * @param {() => Promise<void>} onChanged
 */
export function configurationButtons(onChanged) {
  return (
    mayConfigure() && KINDS.map((kind) => button(kind.label, () => editFleet(kind, onChanged)))
  );
}

/**
 * Returns the button that changes a stored setting, if it is of one of these kinds.
 * @param {import("../app/api.js").Row} row of SHOW SENDER SETTINGS
 * @param {() => Promise<void>} onChanged
 */
export function editButton(row, onChanged) {
  const kind = KINDS.find(({ name }) => name === row.Attribute);
  return (
    kind && mayConfigure() && button("Edit", () => editRunning(kind, targetOf(row), onChanged, row))
  );
}

/**
 * Returns the stored settings of a kind, the oldest first.
 * @param {Kind} kind
 * @param {string} [edges] a quoted ID or pattern, to get what applies to these edges
 */
async function loadSettings({ name }, edges = "") {
  const rows = await selectRows(`SHOW SENDER SETTINGS ${edges}`);
  return rows.filter((row) => row.Attribute === name && (edges !== "" || !row.EndedBy));
}

/**
 * Returns the newest stored text of a kind for some edges.
 * @param {Kind} kind
 * @param {Target} target
 */
async function loadStored(kind, target) {
  const edges = target.quoted();
  // A pattern can have a setting before any of its edges has joined.
  const own = (await loadSettings(kind)).findLast((row) => quoteText(row.Senders ?? "") === edges);
  return (own ?? (await loadSettings(kind, edges)).at(-1))?.Value ?? "";
}

/**
 * Returns the text that most of some edges run, if any of them runs a known one.
 * @param {Kind} kind
 * @param {Target} target
 * @param {Row} [setting] leaves out the edges for which another one is stored, or this one is pending
 */
async function loadRunning({ name }, target, setting) {
  // The result for a large fleet can exceed its limit.
  const rows = await selectRows(`SHOW SENDER CONFIGURATION ${target.quoted()}`).catch(() => null);
  const own = (rows ?? []).filter(
    (row) =>
      row.Attribute === name &&
      (!setting || (row.StoredVersion === setting.Version && row.State !== "PENDING")),
  );
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const { Value } of own) {
    if (Value) {
      counts.set(Value, (counts.get(Value) ?? 0) + 1);
    }
  }
  return {
    text: [...counts].sort((a, b) => b[1] - a[1])[0]?.[0],
    isUnknown: !rows || own.some(({ Value }) => typeof Value !== "string"),
  };
}

/**
 * Opens the form with the text that the edges run.
 * @param {Kind} kind
 * @param {Target} target
 * @param {() => Promise<void>} onChanged
 * @param {Row} [setting] the row of SHOW SENDER SETTINGS that is edited
 */
async function editRunning(kind, target, onChanged, setting) {
  try {
    const stored = setting?.Value ?? (await loadStored(kind, target));
    const { text = stored, isUnknown } = await loadRunning(kind, target, setting);
    edit(kind, target, { running: text, stored, isUnknown }, onChanged);
  } catch (error) {
    showMessage(kind.label, errorNotice(error));
  }
}

/**
 * Opens the form for the pattern that was changed last. The exceptions of single edges have their own buttons.
 * @param {Kind} kind
 * @param {() => Promise<void>} onChanged
 */
async function editFleet(kind, onChanged) {
  try {
    const stored = (await loadSettings(kind)).findLast((row) => row.Senders?.includes("*"));
    if (stored) {
      await editRunning(kind, targetOf(stored), onChanged, stored);
    } else {
      edit(kind, edgeTarget(null), { running: "", stored: "", isUnknown: false }, onChanged);
    }
  } catch (error) {
    showMessage(kind.label, errorNotice(error));
  }
}

/**
 * @param {Kind} kind
 * @param {Target} target
 * @param {{running: string, stored: string, isUnknown: boolean}} values
 * @param {() => Promise<void>} onChanged
 */
function edit(kind, target, { running, stored: storedAtFirst, isUnknown }, onChanged) {
  const { name, label, example, hint } = kind;
  /** The stored texts that the user has seen. */
  const seen = new Set([running, storedAtFirst, ""]);
  const text = h(
    "textarea",
    { name, rows: 10, placeholder: example, spellcheck: "false" },
    running,
  );
  const statement = () => `ALTER SENDERS ${target.quoted()} SET ${name}=${quoteText(text.value)}`;
  openForm({
    title: `${label} of ${target.name}`,
    content: [
      target.element,
      isUnknown &&
        notice(
          "warn",
          "Not all texts that these edges run are known here. To read one, inspect the settings of its edge first.",
        ),
      storedAtFirst !== "" &&
        storedAtFirst !== running &&
        notice(
          "info",
          h(
            "p",
            {},
            "This is the text that runs now. The stored text differs, because it is pending, has failed or is older.",
          ),
          button("Show the stored text", () => (text.value = storedAtFirst)),
        ),
      field(
        label,
        text,
        `The text replaces the previous one from this cluster, and an empty text removes it. ${hint}`,
      ),
      dryRun(statement),
    ],
    action: "Apply",
    onSubmit: async () => {
      const stored = await loadStored(kind, target);
      if (!seen.has(stored)) {
        seen.add(stored);
        text.value = `${stored}\n\n${text.value}`;
        throw new Error(
          "These edges already have another text, which now stands above yours. Remove what you do not need, and apply it again.",
        );
      }
      await target.send(statement(), onChanged);
    },
  });
}
