/** @file The fleet page: every edge that sends to this cluster, problems first. */
import { href, saveParameters } from "../app/route.js";
import { badge, pageHeader, searchField } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatAge, formatBytes, formatDuration } from "../ui/format.js";
import { Poller } from "../ui/poller.js";
import { emptyState, pollerState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { showDetails } from "./details.js";
import { loadSenders } from "./senders.js";
import { fleetSummary } from "./summary.js";

/** @typedef {import("./senders.js").Sender} Sender */

const INTERVAL_MS = 5000;

/** @type {import("../ui/table.js").TableColumn<Sender>[]} */
const COLUMNS = [
  {
    title: "Edge",
    // The click reaches the row; the button makes it available by keyboard.
    cell: ({ name }) => h("button", { class: "plain name", title: name }, name),
    sortKey: ({ name }) => name,
  },
  { title: "State", cell: ({ tone, state }) => badge(tone, state), sortKey: ({ rank }) => rank },
  {
    title: "Last contact",
    style: "number",
    cell: ({ contactAgeMs }) => formatAge(contactAgeMs),
    sortKey: ({ contactAgeMs }) => contactAgeMs,
  },
  {
    title: "Lag",
    style: "number",
    cell: ({ lagSeconds }) => formatDuration(lagSeconds),
    sortKey: ({ lagSeconds }) => lagSeconds,
  },
  {
    title: "Backlog",
    style: "number",
    cell: ({ backlogBytes }) => formatBytes(backlogBytes),
    sortKey: ({ backlogBytes }) => backlogBytes,
  },
  { title: "Cause", style: "wide", cell: ({ row }) => h("span", { title: row.Cause }, row.Cause) },
  { title: "Pipe", style: "muted", cell: ({ row }) => row.Pipe },
  { title: "Address", style: "muted", cell: ({ row }) => row.Address },
  {
    title: "Version",
    style: "muted",
    cell: ({ row }) => row.Version,
    sortKey: ({ row }) => row.Version ?? null,
  },
];

/** @type {import("../app/route.js").Page} */
export function fleetPage(parameters, signal) {
  const filter = { search: parameters.get("search") ?? "", state: parameters.get("state") ?? "" };
  const body = h("div", { class: "stack" });
  const senders = new Poller(loadSenders, draw, INTERVAL_MS, signal);
  const open = (/** @type {Sender} */ sender) => showDetails(sender, () => senders.refresh());
  const table = new Table({
    label: "Edges",
    columns: COLUMNS,
    rowAttributes: (sender) => ({
      "data-key": sender.key,
      class: `clickable ${sender.tone}`,
      onclick: () => open(sender),
    }),
    redraw: draw,
  });

  /** @param {Partial<typeof filter>} change */
  function changeFilter(change) {
    saveParameters(Object.assign(filter, change));
    table.showFirstPage();
    draw();
  }

  /** @param {Sender[]} all */
  function content(all) {
    if (all.length === 0) {
      return emptyState(
        "fleet",
        "No edge sends to this cluster",
        "An edge appears here as soon as it starts a pipe to this cluster. If this cluster is an edge, its own pipes are on the Pipes page.",
        h("a", { class: "button", href: href("pipes") }, "Go to Pipes"),
      );
    }
    const shown = all.filter((sender) => matches(sender, filter));
    const onFilter = (/** @type {string} */ state) => changeFilter({ state });
    return [
      fleetSummary(all, { state: filter.state, onFilter, onOpen: open }),
      h(
        "section",
        { class: "card" },
        shown.length > 0
          ? table.view(shown)
          : emptyState("search", "No edge matches", "Change the search text or the state filter."),
      ),
    ];
  }

  function draw() {
    render(body, pollerState(senders), senders.value && content(senders.value));
  }

  draw();
  const search = searchField("Search edges", filter.search, (text) =>
    changeFilter({ search: text }),
  );
  return h("div", { class: "page" }, pageHeader("Fleet", search), body);
}

/**
 * @param {Sender} sender
 * @param {{search: string, state: string}} filter
 */
function matches({ name, state, row }, filter) {
  const search = filter.search.toLowerCase();
  const texts = [name, row.Pipe, row.Prefix, row.Address, row.Version, row.Cause, row.ClusterId];
  return (
    (!filter.state || filter.state === state) &&
    texts.some((text) => text?.toLowerCase().includes(search))
  );
}
