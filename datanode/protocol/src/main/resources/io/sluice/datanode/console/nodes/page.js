/** @file The nodes page: the cluster's nodes and replicas, and the recent load of the node that serves the console. */
import { fetchNodeStatus } from "../app/api.js";
import { badge, pageHeader, section } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { formatBytes, formatCount } from "../ui/format.js";
import { historyCharts } from "../ui/history-charts.js";
import { Poller } from "../ui/poller.js";
import { errorNotice, pollerState } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { balancerSection, loadBalancer } from "./balancer.js";
import { knownNodes, loadNodes, loadReplicas } from "./cluster.js";
import { collectorsSection, loadCollectors } from "./collectors.js";
import { statusCard } from "./status.js";

/**
 * @typedef {import("./cluster.js").Member} Member
 * @typedef {import("../ui/table.js").TableColumn<Member>} Column
 */

const INTERVAL_MS = 5000;

/** @type {import("../ui/history-charts.js").Metric[]} */
const METRICS = [
  { name: "pointsPerSecond", title: "Points written per second", format: formatCount },
  { name: "backlogBytes", title: "Backlog of all pipes", format: formatBytes },
  { name: "heapBytes", title: "Heap in use", format: formatBytes },
  { name: "cpuPercent", title: "CPU", format: (percent) => `${formatCount(percent)}%` },
];

/** @type {Record<string, string>} */
const ADVICE = {
  Unknown: "It does not answer. Check that it is running and reachable.",
  ReadOnly: "It rejects writes. Free disk space.",
  Removing: "Its replicas are being moved to other nodes.",
};

/** @type {Column} */
const STATUS = { title: "Status", cell: ({ tone, row }) => badge(tone, row.Status ?? "Unknown") };

/** @type {Column[]} */
const NODE_COLUMNS = [
  { title: "Node", style: "name", cell: ({ row }) => `${row.NodeType} ${row.NodeID}` },
  STATUS,
  { title: "Internal address", cell: ({ row }) => `${row.InternalAddress}:${row.InternalPort}` },
  { title: "Client address", cell: ({ row }) => row.RpcPort && `${row.RpcAddress}:${row.RpcPort}` },
  { title: "Note", style: "wide", cell: ({ row }) => row.Note ?? ADVICE[row.Status ?? ""] },
];

/** @type {Column[]} */
const REPLICA_COLUMNS = [
  {
    title: "Database",
    style: "name",
    cell: ({ row }) => row.Database,
    sortKey: ({ row }) => row.Database ?? null,
  },
  STATUS,
  { title: "Region", style: "number", cell: ({ row }) => row.RegionId },
  {
    title: "DataNode",
    style: "number",
    cell: ({ row }) => row.DataNodeId,
    sortKey: ({ row }) => Number(row.DataNodeId),
  },
  { title: "Role", cell: ({ row }) => row.Role },
  {
    title: "Note",
    style: "wrap",
    cell: ({ row }) => row.Message,
  },
];

/** @type {import("../app/route.js").Page} */
export function nodesPage(_parameters, signal) {
  const above = h("div", { class: "stack" });
  const below = h("div", { class: "stack optional" });
  const charts = historyCharts(null, METRICS, signal);
  const rowAttributes = (/** @type {Member} */ { tone }) => ({ class: tone });
  const nodeTable = new Table({
    label: "Nodes",
    columns: NODE_COLUMNS,
    rowAttributes,
    redraw: draw,
  });
  const replicaTable = new Table({
    label: "Replicas",
    columns: REPLICA_COLUMNS,
    rowAttributes,
    redraw: draw,
  });
  const balancer = balancerSection(draw);
  const collectors = collectorsSection(draw);
  const own = new Poller(
    (request) => Promise.all([fetchNodeStatus(request), loadCollectors(request)]),
    draw,
    INTERVAL_MS,
    signal,
  );
  const cluster = new Poller(
    (request) => Promise.all([loadNodes(request), loadReplicas(request), loadBalancer(request)]),
    draw,
    INTERVAL_MS,
    signal,
  );

  function draw() {
    const [status, collecting = []] = own.value ?? [];
    // This node answers, but no ConfigNode does.
    const isLeaderless = status && own.error === undefined && cluster.error !== undefined;
    const [nodes, replicas = [], steps = []] = isLeaderless
      ? [knownNodes(status)]
      : (cluster.value ?? []);
    render(
      above,
      pollerState(own) ?? (isLeaderless ? errorNotice(cluster.error) : pollerState(cluster)),
      nodes && h("section", { class: "card" }, nodeTable.view(nodes)),
      status && statusCard(status),
      collecting.length > 0 && collectors(collecting),
    );
    // A single DataNode that has nothing to do needs no balancer.
    const several = (nodes ?? []).filter(({ row }) => row.NodeType === "DataNode").length > 1;
    render(
      below,
      steps.length > (several ? 0 : 1) && balancer(steps),
      replicas.length > 0 && section("Replicas", replicaTable.view(replicas)),
    );
    charts.hidden = !status;
  }

  draw();
  return h("div", { class: "page" }, pageHeader("Nodes"), above, charts, below);
}
