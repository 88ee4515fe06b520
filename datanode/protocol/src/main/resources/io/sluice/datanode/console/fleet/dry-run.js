/** @file Shows which edges a change would reach. */
import { execute, namedRows } from "../app/api.js";
import { badge, button } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { errorNotice, notice } from "../ui/states.js";
import { fixedTable } from "./view.js";

/** @type {Record<string, [import("../ui/controls.js").Tone, string]>} */
const EFFECTS = {
  CHANGED: ["info", "Changes"],
  UNCHANGED: ["ok", "Unchanged"],
  REJECTED: ["error", "Rejects"],
};

/** @param {import("../app/api.js").Row} row */
function detail({ Detail, Present, Planned }) {
  const values = (/** @type {string} */ label, /** @type {typeof Present} */ text) => [
    h("small", {}, label),
    h("pre", { class: "stored", tabindex: 0 }, text),
  ];
  return Planned ? [values("Now", Present), values("Afterwards", Planned)] : Detail;
}

/** @type {import("./view.js").Column[]} */
const COLUMNS = [
  { title: "Edge", style: "name", cell: (row) => row.Name ?? row.ClusterId },
  { title: "State", style: "muted", cell: (row) => row.State?.toLowerCase() },
  {
    title: "Effect",
    cell: (row) => badge(...(EFFECTS[row.Effect ?? ""] ?? ["warn", "Unknown"])),
    sortKey: (row) => row.Effect ?? null,
  },
  { title: "Detail", style: "wrap", cell: detail },
];

/**
 * Returns a button for a form, and the place of its result.
 * @param {() => string} statement returns the form's ALTER SENDERS
 */
export function dryRun(statement) {
  const result = h("div", { class: "stack optional" });

  async function run() {
    const form = result.closest("form");
    if (!form?.reportValidity()) {
      return;
    }
    form.addEventListener("input", () => render(result), { once: true });
    try {
      const answer = await execute(`EXPLAIN ${statement()}`);
      const rows = namedRows(answer);
      result.replaceChildren(
        ...(answer.note ? [notice("warn", answer.note)] : []),
        rows.length > 0 ? fixedTable("Dry run", COLUMNS, rows) : notice("warn", "No edge matches."),
      );
    } catch (error) {
      render(result, errorNotice(error));
    }
  }

  return [h("div", { class: "row" }, button("Dry run", run)), result];
}
