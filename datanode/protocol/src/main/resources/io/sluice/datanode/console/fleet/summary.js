/** @file The top of the fleet page: the verdict in one sentence, a count for each state, and a map of all edges. */
import { href } from "../app/route.js";
import { toneOf } from "../problems/problems.js";
import { h } from "../ui/dom.js";
import { formatAge, formatCount, plural } from "../ui/format.js";
import { icon } from "../ui/icons.js";
import { compareNames } from "../ui/table.js";
import { STATES } from "./senders.js";

/** @typedef {import("./senders.js").Sender} Sender */

/** The map omits further edges. These are the healthy ones, because problems come first. */
const MAP_CELLS_MAX = 2000;

/**
 * @param {Sender[]} senders problems first
 * @param {import("../app/api.js").Row[]} problems
 * @param {object} options
 * @param {string} options.state the state by which the table is filtered, or ""
 * @param {string} options.version the version of Sluice by which it is filtered, or ""
 * @param {(change: {state?: string, version?: string}) => void} options.onFilter
 * @param {(sender: Sender) => void} options.onOpen
 */
export function fleetSummary(senders, problems, { state, version, onFilter, onOpen }) {
  const tiles = STATES.map(({ name, tone }) => {
    const count = senders.filter((sender) => sender.state === name).length;
    return h(
      "button",
      {
        class: `tile ${count > 0 ? tone : ""}`,
        "aria-pressed": String(name === state),
        onclick: () => onFilter({ state: name === state ? "" : name }),
      },
      h("strong", {}, formatCount(count)),
      name,
    );
  });
  // The table offers the same by keyboard and to screen readers.
  const cells = senders.slice(0, MAP_CELLS_MAX).map((sender) =>
    h("span", {
      class: sender.tone,
      title: `${sender.name}: ${sender.state}`,
      onclick: () => onOpen(sender),
    }),
  );
  const admitted = senders.filter(({ row }) => row.State !== "REVOKED");
  return h(
    "section",
    { class: "card fleet-summary" },
    verdict(admitted, problems),
    h("div", { class: "tiles", role: "group", "aria-label": "Filter by state" }, tiles),
    senders.length > 12 && h("div", { class: "fleet-map", "aria-hidden": "true" }, cells),
    versionCounts(admitted, version, (chosen) => onFilter({ version: chosen })),
  );
}

/**
 * Counts the edges of each version of Sluice, the newest first.
 * @param {Sender[]} senders
 * @param {string} chosen remains listed after its last edge has been upgraded, so that the filter can be removed
 * @param {(version: string) => void} onChoose
 */
function versionCounts(senders, chosen, onChoose) {
  const groups = Map.groupBy(senders, ({ version }) => version);
  if (chosen && !groups.has(chosen)) {
    groups.set(chosen, []);
  }
  const buttons = [...groups]
    .sort(([a], [b]) => compareNames(b, a))
    .map(([version, edges]) =>
      h(
        "button",
        {
          "aria-pressed": String(version === chosen),
          onclick: () => onChoose(version === chosen ? "" : version),
        },
        version,
        h("span", { class: "muted" }, plural(edgeCount(edges), "edge")),
      ),
    );
  return (
    buttons.length > 0 &&
    h(
      "div",
      { class: "row fleet-versions", role: "group", "aria-label": "Filter by version" },
      h("span", { class: "muted" }, "Sluice versions"),
      buttons,
    )
  );
}

/**
 * Is green only if there is no problem at all.
 * @param {Sender[]} senders problems first
 * @param {import("../app/api.js").Row[]} problems the most severe first
 */
function verdict(senders, problems) {
  const troubled = senders.filter(({ tone }) => tone !== "ok");
  const [worst] = troubled;
  const [problem] = problems;
  const total = edgeCount(senders);
  let title = total === 1 ? "The edge is online" : `All ${formatCount(total)} edges are online`;
  /** @type {import("../ui/dom.js").Content} */
  let detail = problem
    ? h(
        "a",
        { href: href("problems") },
        `This cluster has ${plural(problems.length, "problem")}: ${problem.Text}`,
      )
    : "There are no problems.";
  if (total === 0) {
    title = "All edges are revoked";
  } else if (worst) {
    const affected = edgeCount(troubled);
    title = `${formatCount(affected)} of ${formatCount(total)} edges ${affected === 1 ? "needs" : "need"} attention`;
    detail =
      worst.row.State === "ONLINE"
        ? `${worst.name}: ${worst.problems[0]?.Text}`
        : `${worst.name} is ${worst.state.toLowerCase()}. Last contact: ${formatAge(worst.contactAgeMs)}.`;
  }
  const tone = problem ? toneOf(problem) : (worst?.tone ?? "ok");
  return h(
    "div",
    { class: `verdict ${tone}` },
    icon(tone),
    h("div", {}, h("h2", { "aria-live": "polite" }, title), h("p", {}, detail)),
  );
}

/**
 * Counts an edge with several pipes once.
 * @param {Sender[]} senders
 */
function edgeCount(senders) {
  return new Set(senders.map(({ row, link }) => row.ClusterId ?? link)).size;
}
