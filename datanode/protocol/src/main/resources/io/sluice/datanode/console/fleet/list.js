/** @file The list of all edges, problems first. */
import { href, saveParameters } from "../app/route.js";
import { searchField } from "../ui/controls.js";
import { h } from "../ui/dom.js";
import { formatAge, formatBytes, formatDuration } from "../ui/format.js";
import { emptyState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { loadFleet, stateBadge } from "./senders.js";
import { fleetSummary } from "./summary.js";
import { liveView } from "./view.js";

/**
 * @typedef {import("./senders.js").Sender} Sender
 * @typedef {import("../ui/table.js").TableColumn<Sender>} Column
 */

/**
 * @param {string} title
 * @param {(sender: Sender) => number | null} sortKey
 * @param {(value: number | null) => string} format
 * @returns {Column}
 */
function amountColumn(title, sortKey, format) {
  return { title, style: "number", sortKey, cell: (sender) => format(sortKey(sender)) };
}

/** @type {Column[]} */
const COLUMNS = [
  {
    title: "Edge",
    cell: ({ name, link, row }) =>
      h(
        "a",
        { class: "name", href: link, title: `${name}, pipe ${row.Pipe}, from ${row.Address}` },
        name,
      ),
    sortKey: ({ name }) => name,
  },
  { title: "State", cell: stateBadge, sortKey: ({ rank }) => rank },
  amountColumn("Last contact", (sender) => sender.contactAgeMs, formatAge),
  amountColumn("Last data", (sender) => sender.dataAgeMs, formatAge),
  amountColumn("Live lag", (sender) => sender.liveLagSeconds, formatDuration),
  amountColumn("Backlog age", (sender) => sender.backlogSeconds, formatDuration),
  amountColumn("Backlog", (sender) => sender.backlogBytes, formatBytes),
  amountColumn("Free disk", (sender) => sender.freeDiskBytes, formatBytes),
  {
    title: "Note",
    style: "wrap",
    cell: ({ row, problems }) => [
      ...(problems.length > 0 ? problems.map(({ Text }) => Text) : [row.Cause]).map(
        (text) => text && h("div", {}, text),
      ),
      row.Pending && h("div", { class: "muted" }, `Pending: ${row.Pending}`),
    ],
  },
  {
    title: "Version",
    style: "muted",
    cell: ({ row }) => row.Version,
    sortKey: ({ row }) => row.Version ?? null,
  },
];

/** @type {import("./view.js").ViewFactory} */
export function edgeList(parameters, signal) {
  const filter = {
    search: parameters.get("search") ?? "",
    state: parameters.get("state") ?? "",
    version: parameters.get("version") ?? "",
  };
  /** @type {import("./view.js").LiveView} */
  const view = liveView(loadFleet, content, signal);
  const table = new Table({
    label: "Edges",
    columns: COLUMNS,
    rowAttributes: (sender) => ({
      "data-key": sender.link,
      class: `clickable ${sender.tone}`,
      onclick: (/** @type {MouseEvent} */ event) => {
        // A link handles its own clicks, and selecting a cause must not leave the page.
        if (!(event.target instanceof HTMLAnchorElement) && getSelection()?.isCollapsed) {
          open(sender);
        }
      },
    }),
    redraw: view.draw,
  });

  /** @param {Partial<typeof filter>} change */
  function changeFilter(change) {
    saveParameters(Object.assign(filter, change));
    table.showFirstPage();
    view.draw();
  }

  /** @param {Awaited<ReturnType<typeof loadFleet>>} fleet */
  function content({ senders: all, problems }) {
    if (all.length === 0) {
      return emptyState(
        "fleet",
        "No edge sends to this cluster",
        "An edge appears here as soon as it joins, or starts a pipe to this cluster. If this cluster is an edge, its own pipes are on the Pipes page.",
        h("a", { class: "button", href: href("pipes") }, "Go to Pipes"),
      );
    }
    const shown = all.filter((sender) => matches(sender, filter));
    return [
      fleetSummary(all, problems, { ...filter, onFilter: changeFilter, onOpen: open }),
      h(
        "section",
        { class: "card edges" },
        shown.length > 0
          ? table.view(shown)
          : emptyState("search", "No edge matches", "Change the search text or the filters."),
      ),
    ];
  }

  return {
    ...view,
    controls: searchField("Search edges", filter.search, (search) => changeFilter({ search })),
  };
}

/** @param {Sender} sender */
function open({ link }) {
  location.hash = link;
}

/**
 * @param {Sender} sender
 * @param {{search: string, state: string, version: string}} filter
 */
function matches({ name, state, version, row, problems }, filter) {
  const search = filter.search.toLowerCase();
  const texts = [
    name,
    row.Pipe,
    row.Prefix,
    row.Address,
    row.Version,
    row.Cause,
    ...problems.flatMap(({ Code, Text }) => [Code, Text]),
    row.ClusterId,
  ];
  return (
    (!filter.state || filter.state === state) &&
    (!filter.version || filter.version === version) &&
    texts.some((text) => text?.toLowerCase().includes(search))
  );
}
