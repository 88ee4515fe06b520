/** @file Shows and changes the MQTT rules, OPC UA variables, TTLs and continuous queries of edges. */
import { may } from "../app/access.js";
import { selectRows } from "../app/api.js";
import { quoteText } from "../sql/quote.js";
import { snippet } from "../sql/snippet.js";
import { button, field, section } from "../ui/controls.js";
import { openForm, showMessage } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { errorNotice } from "../ui/states.js";
import { dryRun } from "./dry-run.js";
import { allows, reportedBy } from "./reported.js";
import { edgeTarget } from "./target.js";

/**
 * @typedef {import("./senders.js").Sender} Sender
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

/**
 * @param {Sender} sender a managed edge
 * @param {() => Promise<void>} onChanged
 */
export function configurationCard(sender, onChanged) {
  const reported = reportedBy(sender);
  /** @param {Kind} kind */
  const row = (kind) => {
    const allowed = allows(sender, kind.name);
    const value = reported.get(kind.name);
    return [
      h("span", { class: "muted" }, kind.label),
      value
        ? h("code", {}, value)
        : h("span", { class: "muted" }, allowed ? "Not set from here" : "Not allowed by the edge"),
      h(
        "span",
        { "data-kind": kind.name },
        allowed && mayConfigure() && button("Edit", () => editStored(kind, sender, onChanged)),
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
    mayConfigure() && KINDS.map((kind) => button(kind.label, () => editLatest(kind, onChanged)))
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
    kind &&
    mayConfigure() &&
    button("Edit", () =>
      edit(kind, edgeTarget(null, row.Senders ?? ""), row.Value ?? "", onChanged),
    )
  );
}

/**
 * Returns the newest stored setting of a kind.
 * @param {Kind} kind
 * @param {string} edges a quoted ID or pattern, or "" for any
 */
async function loadStored({ name }, edges) {
  const load = async (/** @type {string} */ scope) =>
    (await selectRows(`SHOW SENDER SETTINGS ${scope}`)).filter((row) => row.Attribute === name);
  const all = await load("");
  // A pattern can have a setting before any of its edges has joined.
  const own = all.findLast((row) => quoteText(row.Senders ?? "") === edges);
  return own ?? (edges === "" ? all : await load(edges)).at(-1);
}

/**
 * @param {Kind} kind
 * @param {Sender} sender
 * @param {() => Promise<void>} onChanged
 */
async function editStored(kind, sender, onChanged) {
  const target = edgeTarget(sender);
  try {
    edit(kind, target, (await loadStored(kind, target.quoted()))?.Value ?? "", onChanged);
  } catch (error) {
    showMessage(kind.label, errorNotice(error));
  }
}

/**
 * @param {Kind} kind
 * @param {() => Promise<void>} onChanged
 */
async function editLatest(kind, onChanged) {
  try {
    const stored = await loadStored(kind, "");
    edit(kind, edgeTarget(null, stored?.Senders ?? ""), stored?.Value ?? "", onChanged);
  } catch (error) {
    showMessage(kind.label, errorNotice(error));
  }
}

/**
 * @param {Kind} kind
 * @param {ReturnType<typeof edgeTarget>} target
 * @param {string} value
 * @param {() => Promise<void>} onChanged
 */
function edit(kind, target, value, onChanged) {
  const { name, label, example, hint } = kind;
  /** The stored texts that the user has seen. */
  const seen = new Set([value, ""]);
  const text = h("textarea", { name, rows: 10, placeholder: example, spellcheck: "false" }, value);
  const statement = () => `ALTER SENDERS ${target.quoted()} SET ${name}=${quoteText(text.value)}`;
  openForm({
    title: `${label} of ${target.name}`,
    content: [
      target.element,
      field(
        label,
        text,
        `The text replaces the previous one from this cluster, and an empty text removes it. ${hint}`,
      ),
      dryRun(statement),
    ],
    action: "Apply",
    onSubmit: async () => {
      const stored = (await loadStored(kind, target.quoted()))?.Value ?? "";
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
