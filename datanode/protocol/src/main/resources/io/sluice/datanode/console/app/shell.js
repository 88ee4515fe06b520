/** @file The frame around the pages: navigation, the user, and switching between pages. */
import { explorePage } from "../explore/page.js";
import { fleetPage } from "../fleet/page.js";
import { nodesPage } from "../nodes/page.js";
import { pipesPage } from "../pipes/page.js";
import { problemsPage } from "../problems/page.js";
import { loadProblems, toneOf } from "../problems/problems.js";
import { queryPage } from "../query/page.js";
import { runBanner } from "../query/run-status.js";
import { activeRun } from "../query/run.js";
import { button, iconButton } from "../ui/controls.js";
import { confirmAction } from "../ui/dialog.js";
import { h, render } from "../ui/dom.js";
import { icon } from "../ui/icons.js";
import { Poller } from "../ui/poller.js";
import { loadingState, notice, pollerState } from "../ui/states.js";
import { changePassword } from "../users/forms.js";
import { usersPage } from "../users/page.js";
import { loadAccess, may, maySeeCluster } from "./access.js";
import { currentLogin, ifForbidden, logOut, selectRows } from "./api.js";
import { currentRoute, href, returnToStep } from "./route.js";
import { startPage } from "./start-page.js";
import { toggleTheme } from "./theme.js";

/**
 * @typedef {object} PageEntry
 * @property {import("../ui/icons.js").IconName} id
 * @property {string} title
 * @property {import("./route.js").Page} create
 * @property {() => boolean} [allowed] whether the navigation lists the page; true by default
 */

/** @type {PageEntry[]} */
const PAGES = [
  { id: "problems", title: "Problems", create: problemsPage, allowed: () => may("SHOW_PIPES") },
  { id: "fleet", title: "Fleet", create: fleetPage, allowed: () => may("SHOW_PIPES") },
  { id: "pipes", title: "Pipes", create: pipesPage, allowed: () => may("SHOW_PIPES") },
  { id: "nodes", title: "Nodes", create: nodesPage, allowed: maySeeCluster },
  { id: "explore", title: "Explore", create: explorePage },
  { id: "query", title: "Query", create: queryPage },
  { id: "users", title: "Users", create: usersPage, allowed: () => may("LIST_USER") },
];

const PROBLEMS_INTERVAL_MS = 10_000;
const ACCESS_INTERVAL_MS = 10_000;

/** @param {AbortSignal} signal */
export function shell(signal) {
  const nav = h("nav", { "aria-label": "Pages" });
  const main = h("main", { tabindex: -1 });
  const cluster = h("span", { class: "muted truncate" }, location.host);
  const problems = new Poller(
    (request) => loadProblems(request).catch(ifForbidden([])),
    drawNavigation,
    PROBLEMS_INTERVAL_MS,
    signal,
  );
  const warning = h("div", { class: "banner optional" });
  const access = new Poller(loadAccess, accessLoaded, ACCESS_INTERVAL_MS, signal);
  const user = currentLogin()?.user ?? "";
  let page = new AbortController();
  /** The privileges with which the current page was created. */
  let shownWith = "";

  function accessLoaded() {
    render(warning, access.value?.defaultRootPassword && rootPasswordWarning(user));
    const privileges = JSON.stringify(access.value?.privileges);
    if (!access.value || privileges !== shownWith) {
      shownWith = privileges;
      void showPage();
    }
  }

  function drawNavigation() {
    const current = PAGES.find(({ id }) => id === currentRoute().page);
    const total = problems.value?.length ?? 0;
    document.title = `${total > 0 ? `(${total}) ` : ""}${current?.title ?? "Console"} · Sluice`;
    render(
      nav,
      PAGES.filter(({ allowed }) => access.value && (allowed?.() ?? true)).map(({ id, title }) =>
        h(
          "a",
          { href: href(id), "aria-current": id === current?.id && "page" },
          icon(id),
          h("span", {}, title),
          id === "problems" && problemCount(problems.value ?? []),
        ),
      ),
    );
  }

  async function showPage() {
    page.abort();
    page = new AbortController();
    const pageSignal = AbortSignal.any([signal, page.signal]);
    const route = currentRoute();
    const wanted = PAGES.find(({ id }) => id === route.page);
    drawNavigation();
    if (!access.value) {
      main.replaceChildren(pollerState(access) ?? "");
      return;
    }
    if (wanted) {
      main.replaceChildren(wanted.create(route.parameters, pageSignal));
      return;
    }
    main.replaceChildren(loadingState());
    const start = await startPage(pageSignal);
    if (!pageSignal.aborted) {
      location.replace(href(start));
    }
  }

  addEventListener("hashchange", () => returnToStep() || showPage(), { signal });
  addEventListener("keydown", focusSearch, { signal });
  void showPage();
  void clusterName(signal).then((name) => name && render(cluster, name));

  return h(
    "div",
    { class: "shell" },
    h("button", { class: "skip", onclick: () => main.focus() }, "Skip to content"),
    h(
      "aside",
      { class: "sidebar" },
      h(
        "div",
        { class: "brand" },
        h("img", { src: "icon.svg", alt: "", width: 30, height: 30 }),
        h("div", {}, h("strong", {}, "Sluice"), cluster),
      ),
      nav,
      h(
        "footer",
        {},
        h("span", { class: "truncate", title: "Your user" }, user),
        iconButton("lock", "Change your password", () => changePassword(user)),
        iconButton("theme", "Switch between light and dark", toggleTheme),
        iconButton("logout", "Log out", askAndLogOut),
      ),
    ),
    h("div", { class: "content" }, warning, runBanner(isOnQueryPage, signal), main),
  );
}

/** @param {import("../query/run.js").Run} run */
function isOnQueryPage(run) {
  return currentRoute().page === "query" && !run.login.aborted;
}

function askAndLogOut() {
  const run = activeRun();
  if (!run) {
    void logOut();
    return;
  }
  confirmAction(
    "Stop the script and log out?",
    "A script is running. Its remaining statements will not run, and the completed ones are not undone.",
    "Stop and log out",
    () => {
      run.cancel();
      return logOut();
    },
  );
}

/** @param {string} user */
function rootPasswordWarning(user) {
  const text =
    "The user root still has the default password. Anyone who can reach this cluster can read and delete all data.";
  return notice(
    "warn",
    h(
      "div",
      { class: "row" },
      h("span", { class: "grow" }, text),
      user === "root" && button("Change password", () => changePassword(user)),
    ),
  );
}

/** @param {import("./api.js").Row[]} problems the most severe first */
function problemCount(problems) {
  const [worst] = problems;
  return worst && h("span", { class: `count ${toneOf(worst)}` }, problems.length);
}

/**
 * Returns the cluster's name, or null if the user may not see it.
 * @param {AbortSignal} signal
 */
async function clusterName(signal) {
  const variables = await selectRows("SHOW VARIABLES", { signal }).catch(() => []);
  return variables.find((row) => row.Variable === "ClusterName")?.Value ?? null;
}

/**
 * Moves the focus to the page's search field when the user presses "/".
 * @param {KeyboardEvent} event
 */
function focusSearch(event) {
  const search = document.querySelector("input[type=search]");
  const typing = event.target instanceof Element && event.target.matches("input, textarea");
  if (event.key === "/" && !typing && search instanceof HTMLInputElement) {
    event.preventDefault();
    search.select();
  }
}
