/** @file The fleet page: the edges that send to this cluster, what has been asked of them, and the tokens for new ones. */
import { may } from "../app/access.js";
import { href } from "../app/route.js";
import { button, pageHeader, segments } from "../ui/controls.js";
import { h } from "../ui/dom.js";
import { edgePage } from "./edge.js";
import { edgeList } from "./list.js";
import { requestsView } from "./requests.js";
import { changeSettings, settingsView } from "./settings.js";
import { addEdge, tokensView } from "./tokens.js";
import { versionsView } from "./versions.js";

const EDGES = "Edges";

/** @type {import("../app/route.js").Page} */
export function fleetPage(parameters, signal) {
  if (parameters.has("edge")) {
    return edgePage(parameters, signal);
  }
  const views = new Map([
    [EDGES, edgeList],
    ["Settings", settingsView],
    ["Versions", versionsView],
    ["Requests", requestsView],
  ]);
  if (may("LIST_USER")) {
    views.set("Join tokens", tokensView);
  }
  const chosen = [...views.keys()].find((name) => name === parameters.get("view")) ?? EDGES;
  const view = (views.get(chosen) ?? edgeList)(parameters, signal);
  const choose = (/** @type {string} */ name) =>
    (location.hash = href("fleet", name === EDGES ? {} : { view: name }));
  return h(
    "div",
    { class: "page" },
    pageHeader(
      "Fleet",
      may("SHOW_PIPES") && segments("View", [...views.keys()], chosen, choose),
      h(
        "div",
        { class: "row end" },
        view.controls,
        may("CREATE_PIPE") && button("Change settings", () => changeSettings(null, view.refresh)),
        may("CREATE_USER", "GRANT_USER_PRIVILEGE") &&
          button("Add edge", () => addEdge(view.refresh), { icon: "plus", style: "primary" }),
      ),
    ),
    view.element,
  );
}
