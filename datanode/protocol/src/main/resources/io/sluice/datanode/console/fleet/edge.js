/** @file The page of one edge: its problems, its devices, its settings, the requests to it and its outages. */
import { may } from "../app/access.js";
import { execute } from "../app/api.js";
import { href } from "../app/route.js";
import { showIfSupported, toneOf } from "../problems/problems.js";
import { quoteName, quoteText } from "../sql/quote.js";
import { snippet } from "../sql/snippet.js";
import { badge, button, definitions, section } from "../ui/controls.js";
import { confirmAction, showMessage } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import {
  formatAge,
  formatBytes,
  formatCount,
  formatDuration,
  formatUtc,
  toNumber,
} from "../ui/format.js";
import { emptyState, notice } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { configurationCard } from "./configuration.js";
import { deviceTable } from "./devices.js";
import { recomputeButton, remedyButton } from "./operations.js";
import { dismissButton, requestButtons, requestTable } from "./requests.js";
import { loadFleet, stateBadge } from "./senders.js";
import { changeSettings, settingsList } from "./settings.js";
import { liveView, showRows, timeColumn } from "./view.js";

/**
 * @typedef {import("./senders.js").Sender} Sender
 * @typedef {import("../app/api.js").Row} Row
 */

/** @type {Record<string, string>} */
const ADVICE = {
  Refused: "Correct the cause. The edge retries automatically.",
  Behind: "The edge is alive, but data is waiting there. This statement shows the details:",
  Revoked:
    "To admit the machine again, run ./sluice new-identity on it, and add it as an edge that replaces this one.",
};

/** @type {import("./view.js").Column[]} */
const OUTAGE_COLUMNS = [
  timeColumn("Began", "Began"),
  { title: "Ended", cell: (row) => formatUtc(row.Ended) ?? badge("error", "Ongoing") },
  { title: "Duration", style: "number", cell: (row) => formatDuration(toNumber(row.Seconds)) },
  { title: "State", cell: (row) => (row.State === "SILENT" ? "Silent" : "Refused") },
  { title: "Cause", style: "wrap", cell: (row) => row.Cause },
];

/** @type {import("../app/route.js").Page} */
export function edgePage(parameters, signal) {
  /** @type {import("./view.js").LiveView} */
  const view = liveView((request) => loadEdge(parameters, request), content, signal);
  const outageTable = new Table({ label: "Outages", columns: OUTAGE_COLUMNS, redraw: view.draw });
  const devicesTable = deviceTable(view);
  const requestsTable = requestTable(false, view);

  /** @param {Awaited<ReturnType<typeof loadEdge>>} edge */
  function content({ sender, devices, running, requests, outages }) {
    if (!sender) {
      const back = h("a", { class: "button", href: href("fleet") }, "Go to Fleet");
      return emptyState(
        "fleet",
        "This edge is not listed",
        "It may have been removed or replaced.",
        back,
      );
    }
    const mayAsk = isManaged(sender) && may("MAINTAIN");
    return [
      header(sender, view.refresh),
      h("div", { class: "stack optional" }, notices(sender, requests, view.refresh)),
      h("section", { class: "card padded" }, figures(sender)),
      h(
        "div",
        { class: "columns" },
        settings(sender, view.refresh),
        section("Details", details(sender)),
      ),
      devices.length > 0 && section("Devices", devicesTable.view(devices)),
      isManaged(sender) && configurationCard(sender, running, view.refresh),
      h(
        "section",
        { class: "card" },
        h(
          "header",
          {},
          h("h2", {}, "Requests"),
          mayAsk &&
            h(
              "div",
              { class: "row end" },
              requestButtons(sender, view.refresh),
              recomputeButton(sender, view.refresh),
            ),
        ),
        requests.length > 0 ? requestsTable.view(requests) : note("No request is stored."),
      ),
      section(
        "Outages",
        outages.length > 0 ? outageTable.view(outages) : note("No outage is stored."),
      ),
    ];
  }

  return h("div", { class: "page" }, view.element);
}

/**
 * @param {URLSearchParams} parameters those of {@link Sender.link}
 * @param {AbortSignal} signal
 */
async function loadEdge(parameters, signal) {
  const clusterId = parameters.get("edge");
  const { senders } = await loadFleet(
    signal,
    clusterId ? `WHERE ClusterId = ${quoteText(clusterId)}` : "",
  );
  const sender = senders.find(({ link }) => link === href("fleet", parameters));
  /** @param {string} what */
  const history = async (what) => {
    const rows = sender?.row.Status
      ? await showRows(`SHOW SENDER ${what} ${quoteText(clusterId ?? "")}`, signal)
      : [];
    return rows.filter((row) => row.ClusterId === clusterId && row.Pipe === sender?.row.Pipe);
  };
  /** @param {string} what */
  const ifSupported = (what) =>
    sender?.row.Status
      ? showIfSupported(`SHOW SENDER ${what} ${quoteText(clusterId ?? "")}`, signal)
      : [];
  const [devices, settings, requests, outages] = await Promise.all([
    ifSupported("DEVICES"),
    ifSupported("CONFIGURATION"),
    history("REQUESTS"),
    history("OUTAGES"),
  ]);
  const running = settings.filter((row) => row.Pipe === sender?.row.Pipe);
  return { sender, devices, running, requests, outages };
}

/** @param {Sender} sender */
function isManaged({ row }) {
  return Boolean(row.ManagedSelection) && row.State !== "REVOKED";
}

/** @param {string} text */
function note(text) {
  return h("p", { class: "muted padded" }, text);
}

/**
 * @param {Sender} sender
 * @param {() => Promise<void>} onChanged
 */
function header(sender, onChanged) {
  const { name, row } = sender;
  // A row without a status describes a peer that has not authenticated, and may name any edge.
  const isKnown = Boolean(row.Status);
  const isRevoked = row.State === "REVOKED";
  return h(
    "header",
    { class: "page-header" },
    h("h1", { class: "truncate" }, h("a", { href: href("fleet") }, "Fleet"), name),
    stateBadge(sender),
    h(
      "div",
      { class: "row end" },
      row.Prefix &&
        h("a", { class: "button", href: href("explore", { open: row.Prefix }) }, "Explore data"),
      isKnown &&
        (row.State === "SILENT" || row.State === "REFUSED" || isRevoked) &&
        may("DROP_PIPE") &&
        button("Remove from list", () => remove(sender)),
      isKnown &&
        !isRevoked &&
        may("DELETE_USER") &&
        button("Revoke", () => revoke(sender, onChanged), { icon: "lock" }),
    ),
  );
}

/**
 * @param {Sender} sender
 * @param {Row[]} requests
 * @param {() => Promise<void>} onSent
 */
function notices(sender, requests, onSent) {
  const { state, tone, row, problems } = sender;
  return [
    ...problems.map((problem) =>
      notice(
        toneOf(problem),
        h("strong", {}, (problem.Code === "CHANGE_FAILED" && row.Failures) || problem.Text),
        h("p", {}, problem.Remedy),
        isManaged(sender) && remedyButton(problem, sender, onSent),
        problem.Code === "CHANGE_FAILED" &&
          h(
            "div",
            { class: "row" },
            may("MAINTAIN") && dismissButton(requests, onSent),
            h(
              "a",
              { class: "button", href: href("fleet", { view: "Versions" }) },
              "Go to Versions",
            ),
          ),
      ),
    ),
    problems.length === 0 &&
      row.Cause &&
      notice(
        tone === "ok" ? "info" : tone,
        h("strong", {}, row.Cause),
        h("p", {}, ADVICE[state]),
        state === "Behind" && snippet(`SHOW PIPE ${quoteName(row.Pipe ?? "")} DETAILS`, "the edge"),
      ),
    row.Pending &&
      notice(
        "info",
        h("strong", {}, "Waiting for the edge"),
        h("p", { class: "cause" }, row.Pending),
      ),
  ];
}

/** @param {Sender} sender */
function figures({ row, contactAgeMs, freeDiskBytes }) {
  return [
    definitions("figures", [
      ["Last contact", formatAge(contactAgeMs)],
      ["Live lag", formatDuration(toNumber(row.LiveLagSeconds))],
      ["Backlog age", formatDuration(toNumber(row.BacklogSeconds))],
      ["Backlog in files", formatBytes(toNumber(row.BacklogBytes))],
      ["Backlog in rows", formatCount(toNumber(row.UnsealedRows))],
      ["Free disk", formatBytes(freeDiskBytes)],
    ]),
    (row.State === "SILENT" || row.State === "REVOKED") &&
      h("small", {}, "These figures date from the last contact."),
  ];
}

/**
 * @param {Sender} sender
 * @param {() => Promise<void>} onChanged
 */
function settings(sender, onChanged) {
  const { row } = sender;
  const change = () => changeSettings(sender, onChanged);
  return h(
    "section",
    { class: "card", "aria-label": "Settings" },
    h(
      "header",
      {},
      h("h2", { class: "grow" }, "Settings"),
      isManaged(sender) && may("CREATE_PIPE") && button("Change settings", change),
    ),
    row.Settings ? settingsList(sender) : note("The settings of this edge are not known."),
    row.Settings &&
      !row.ManagedSelection &&
      row.State !== "REVOKED" &&
      h(
        "div",
        { class: "padded" },
        h(
          "p",
          { class: "muted" },
          "The edge has not opted in to changes from this cluster. To opt in, use the name of its sink:",
        ),
        snippet("ALTER PIPESINK cloud (managed_selection='root.**')", "the edge"),
      ),
  );
}

/** @param {Sender} sender */
function details({ row, dataAgeMs }) {
  return definitions("facts", [
    ["Last data", formatAge(dataAgeMs)],
    ["Pipe", row.Pipe],
    ["Pipe status", row.Status],
    ["Prefix", row.Prefix],
    ["Address", row.Address],
    ["User", row.User],
    ["Certificate", row.Certificate],
    ["History from", formatUtc(row.HistoryFrom)],
    ["Certificate expires", formatUtc(row.CertificateExpires)],
    ["Version", row.Version],
    ["Cluster ID", row.ClusterId],
  ]);
}

/** @param {Sender} sender */
function remove({ name, row }) {
  const consequence =
    row.State === "REVOKED"
      ? "Its data remains, and it stays revoked."
      : "Its data and its access remain. If it makes contact, it is listed again.";
  confirmAction(`Remove ${name} from the list?`, consequence, "Remove", async () => {
    await execute(
      `DROP SENDER ${quoteText(row.ClusterId ?? "")} PIPE ${quoteName(row.Pipe ?? "")}`,
    );
    location.hash = href("fleet");
  });
}

/**
 * @param {Sender} sender
 * @param {() => Promise<void>} onRevoked
 */
function revoke({ name, row }, onRevoked) {
  const consequence =
    "The edge loses its access at once, and this cannot be undone. Data that has already arrived remains.";
  confirmAction(`Revoke ${name}?`, consequence, "Revoke", async () => {
    const result = await execute(`REVOKE SENDER ${quoteText(row.ClusterId ?? "")}`);
    await onRevoked();
    if (result.note) {
      showMessage(`${name} is revoked`, notice("info", result.note));
    }
  });
}
