/** @file Creates and lists the tokens with which edges join this cluster. */
import { may } from "../app/access.js";
import { execute, selectRows } from "../app/api.js";
import { quoteText } from "../sql/quote.js";
import { badge, button, copyButton, checkbox, field } from "../ui/controls.js";
import { confirmAction, openForm, showMessage } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { formatUtc, plural } from "../ui/format.js";
import { emptyState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { liveView, showRows, timeColumn } from "./view.js";

/** @typedef {import("../app/api.js").Row} Row */

const VALIDITIES = {
  "1h": "1 hour",
  "24h": "24 hours",
  "7d": "7 days",
  "30d": "30 days",
  "1y": "1 year",
};

/** @param {() => Promise<void>} onCreated */
export function addEdge(onCreated) {
  const name = h("input", {
    name: "name",
    placeholder: "site17",
    required: true,
    autocomplete: "off",
  });
  const uses = h("input", { name: "uses", type: "number", min: 1, value: 1, required: true });
  const expires = h(
    "select",
    { name: "expires" },
    Object.entries(VALIDITIES).map(([value, text]) =>
      h("option", { value, selected: value === "24h" }, text),
    ),
  );
  const manage = h("input", { type: "checkbox", checked: true });
  const allow = h("input", { type: "checkbox" });
  manage.onchange = () => (allow.disabled = !manage.checked);
  const replace = h("input", { type: "checkbox" });
  openForm({
    title: "Add an edge",
    content: [
      field(
        "Name",
        name,
        "Its data is stored below root.NAME. For several edges, use a pattern such as site*.",
      ),
      h(
        "div",
        { class: "fields" },
        field("Number of edges", uses),
        field("The token is valid for", expires),
      ),
      h(
        "div",
        {},
        checkbox("Let this cluster change the edge's settings and ask it for data", manage),
        checkbox(
          "Also let it set MQTT rules, OPC UA variables, TTLs and summaries, and read the logs",
          allow,
        ),
        checkbox("Replace the existing edge that has this name", replace),
      ),
    ],
    action: "Create token",
    onSubmit: async () => {
      if (!replace.checked && (await isListed(name.value.trim()))) {
        throw new Error(
          `An edge with the name ${name.value.trim()} is listed. Tick “Replace the existing edge”, or choose another name.`,
        );
      }
      const attributes = [
        `name=${quoteText(name.value.trim())}`,
        `uses=${uses.valueAsNumber}`,
        `expires=${quoteText(expires.value)}`,
        `replace=${replace.checked}`,
        ...(manage.checked ? ["manage='root.**'"] : []),
        ...(manage.checked && allow.checked ? ["allow='all'"] : []),
      ];
      const [token = {}] = await selectRows(`CREATE JOIN TOKEN WITH ${attributes.join(", ")}`, {
        timeZone: "UTC",
      });
      showCommand(token, name.value.includes("*"));
      void onCreated();
    },
  });
}

/**
 * The node accepts a token for the name of an enrolled edge, because that edge itself could join with it again.
 * @param {string} name
 */
async function isListed(name) {
  const statement = `SHOW SENDERS WHERE Name = ${quoteText(name)} AND Status IS NOT NULL`;
  return may("SHOW_PIPES") && (await selectRows(statement)).length > 0;
}

/**
 * @param {Row} token the result of CREATE JOIN TOKEN
 * @param {boolean} needsName
 */
function showCommand(token, needsName) {
  const command = h("code", {}, token.Command);
  const copy = copyButton("Copy", command);
  showMessage(
    "Run this command on the edge",
    h("div", { class: "snippet command" }, command, copy),
    h(
      "p",
      {},
      needsName && "Replace NAME with the name of each edge. ",
      "With the Debian package, run it with sudo. With the archive, run it as ./sluice.",
    ),
    h(
      "p",
      { class: "muted" },
      `The token admits ${plural(Number(token.Uses), "edge")} until ${formatUtc(token.Expires)}. Keep it secret. It cannot be shown again.`,
    ),
  );
  copy.focus();
}

/** @type {import("./view.js").ViewFactory} */
export function tokensView(_parameters, signal) {
  const view = liveView((request) => showRows("SHOW JOIN TOKENS", request), content, signal);
  /** @type {Table<Row>} */
  const table = new Table({
    label: "Join tokens",
    columns: [
      { title: "Token", style: "name", cell: (row) => row.Id },
      {
        title: "State",
        cell: ({ State }) =>
          State === "VALID"
            ? badge("ok", "Valid")
            : badge("info", State === "USED" ? "Used" : "Expired"),
      },
      {
        title: "For",
        style: "wrap",
        cell: (row) => `${row.Name}${row.Replace === "true" ? ", as a replacement" : ""}`,
      },
      { title: "Used", style: "number", cell: (row) => `${row.Used} of ${row.Uses}` },
      timeColumn("Expires", "Expires"),
      timeColumn("Created", "Created"),
      { title: "User", style: "muted", cell: (row) => row.CreatedBy },
      {
        title: "",
        style: "action",
        cell: (row) => may("CREATE_USER") && button("Drop", () => drop(row, view.refresh)),
      },
    ],
    redraw: view.draw,
  });

  /** @param {Row[]} rows */
  function content(rows) {
    return rows.length > 0
      ? h("section", { class: "card" }, table.view(rows.toReversed()))
      : emptyState(
          "lock",
          "No join tokens",
          "Adding an edge creates a token, with which the edge enrols itself.",
        );
  }

  return view;
}

/**
 * @param {Row} row of SHOW JOIN TOKENS
 * @param {() => Promise<void>} onDropped
 */
function drop({ Id }, onDropped) {
  confirmAction(
    `Drop the token ${Id}?`,
    "No further edge can join with it. Edges that have joined keep their access.",
    "Drop",
    () => execute(`DROP JOIN TOKEN ${quoteText(Id ?? "")}`).then(onDropped),
  );
}
