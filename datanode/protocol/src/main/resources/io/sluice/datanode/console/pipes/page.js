/** @file The pipes page: a choice of the pipes that this cluster sends through, and the chosen one in detail. */
import { may } from "../app/access.js";
import { href, saveParameters } from "../app/route.js";
import { button, pageHeader } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { icon } from "../ui/icons.js";
import { Poller } from "../ui/poller.js";
import { emptyState, pollerState } from "../ui/states.js";
import { openCreateDialog } from "./create.js";
import { PipePanel } from "./panel.js";
import { loadPipes } from "./pipes.js";

/** @typedef {import("./pipes.js").Pipe} Pipe */

const INTERVAL_MS = 3000;

/** @type {import("../app/route.js").Page} */
export function pipesPage(parameters, signal) {
  const list = h("div", { class: "stack optional" });
  const details = h("div", { class: "optional" });
  const pipes = new Poller(loadPipes, draw, INTERVAL_MS, signal);
  let wanted = parameters.get("pipe");
  /** @type {{name: string, panel: PipePanel, closed: AbortController} | null} */
  let shown = null;

  /** @param {string} name */
  function choose(name) {
    wanted = name;
    saveParameters({ pipe: name });
    draw();
  }

  function create() {
    return openCreateDialog(
      (name) => void pipes.refresh().then(() => signal.aborted || choose(name)),
    );
  }

  /** @param {Pipe | undefined} pipe */
  function showPanel(pipe) {
    if (shown?.name !== pipe?.name) {
      shown?.closed.abort();
      shown = null;
      details.replaceChildren();
    }
    if (pipe && !shown) {
      const closed = new AbortController();
      const panelSignal = AbortSignal.any([signal, closed.signal]);
      const panel = new PipePanel(pipe, () => pipes.refresh(), panelSignal);
      shown = { name: pipe.name, panel, closed };
      details.append(panel.element);
    }
    if (pipe) {
      shown?.panel.update(pipe);
    }
  }

  /** @param {Pipe} pipe */
  function choice({ name, sink, state, tone }) {
    return h(
      "button",
      { "data-key": name, "aria-pressed": String(name === wanted), onclick: () => choose(name) },
      h("span", { class: tone }, icon(tone)),
      h("span", {}, h("strong", {}, name), h("small", {}, `${state} · to ${sink}`)),
    );
  }

  function draw() {
    const { outgoing = [], receives = false } = pipes.value ?? {};
    const chosen = outgoing.find(({ name }) => name === wanted) ?? outgoing[0];
    wanted = chosen?.name ?? wanted;
    render(
      list,
      // With a pipe on display, its panel reports an unreachable node.
      !chosen && [pollerState(pipes), pipes.value && noPipes(receives)],
      outgoing.length > 1 &&
        h("div", { class: "choices", role: "group", "aria-label": "Pipes" }, outgoing.map(choice)),
    );
    showPanel(chosen);
  }

  draw();
  const action =
    may("CREATE_PIPE") && button("Create pipe", create, { icon: "plus", style: "primary" });
  return h("div", { class: "page" }, pageHeader("Pipes", action), list, details);
}

/** @param {boolean} receives whether other clusters send to this one */
function noPipes(receives) {
  return emptyState(
    "pipes",
    "This cluster has no outgoing pipe",
    receives
      ? "The pipes that edges send through are on the Fleet page. Create a pipe here only to forward data to another cluster."
      : "Create a pipe to replicate existing and new data to another cluster.",
    receives && h("a", { class: "button", href: href("fleet") }, "Go to Fleet"),
  );
}
