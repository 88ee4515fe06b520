/** @file The users page: the list of users, and the privileges of the chosen one. */
import { may } from "../app/access.js";
import { currentLogin, execute, selectRows } from "../app/api.js";
import { saveParameters } from "../app/route.js";
import { quoteName } from "../sql/quote.js";
import { button, pageHeader, searchField } from "../ui/controls.js";
import { confirmAction, showMessage } from "../ui/dialog.js";
import { h, render } from "../ui/dom.js";
import { Poller } from "../ui/poller.js";
import { emptyState, loadingState, notice, pollerState } from "../ui/states.js";
import { compareNames, Table } from "../ui/table.js";
import { changePassword, createUser, grantAccess } from "./forms.js";
import { loadGrants, revokeStatement } from "./grants.js";

/** @typedef {import("./grants.js").Grant} Grant */

const INTERVAL_MS = 10_000;
const ROOT = "root";

/** @type {import("../app/route.js").Page} */
export function usersPage(parameters, signal) {
  const body = h("div", { class: "stack" });
  const users = new Poller(load, draw, INTERVAL_MS, signal);
  const refresh = () => users.refresh();
  let chosen = parameters.get("user") ?? "";
  let search = "";
  /** @type {Table<string>} */
  const nameTable = new Table({
    label: "Users",
    // The click reaches the row; the button makes it available by keyboard.
    columns: [
      {
        title: "User",
        style: "wide",
        cell: (name) => h("button", { class: "plain name", title: name }, name),
      },
    ],
    rowAttributes: (name) => ({
      "data-key": name,
      class: "clickable",
      "aria-current": name === chosen && "true",
      onclick: () => choose(name),
    }),
    redraw: draw,
  });
  /** @type {Table<Grant>} */
  const grantTable = new Table({
    label: "Privileges",
    columns: [
      { title: "Series", cell: ({ pattern }) => h("code", {}, pattern) },
      {
        title: "Privileges",
        style: "wrap",
        cell: ({ privileges, grantable }) =>
          `${privileges.join(", ")}${grantable ? ", with grant option" : ""}`,
      },
      { title: "Role", cell: ({ role }) => role },
      {
        title: "",
        style: "action",
        cell: (grant) =>
          may(grant.role ? "REVOKE_USER_ROLE" : "REVOKE_USER_PRIVILEGE") &&
          button("Revoke", () => revoke(chosen, grant, refresh)),
      },
    ],
    redraw: draw,
  });

  /** @param {AbortSignal} request */
  async function load(request) {
    const names = (await selectRows("LIST USER", { signal: request }))
      .map((row) => row.user ?? "")
      .sort(compareNames);
    const user = names.includes(chosen) ? chosen : (currentLogin()?.user ?? ROOT);
    const grants = await loadGrants(user, request);
    request.throwIfAborted();
    chosen = user;
    return { names, user, grants };
  }

  /** @param {string} user */
  function choose(user) {
    chosen = user;
    saveParameters({ user });
    draw();
    return refresh();
  }

  /** @param {Grant[]} grants */
  function privileges(grants) {
    if (chosen === ROOT) {
      return emptyState(
        "users",
        "All privileges",
        "The privileges of root cannot be changed. Create a user for each person and application.",
      );
    }
    return grants.length > 0
      ? grantTable.view(grants)
      : emptyState(
          "lock",
          "No privileges",
          "This user can log in, but cannot read or change anything.",
        );
  }

  function draw() {
    const { names, user, grants = [] } = users.value ?? {};
    render(
      body,
      pollerState(users),
      names &&
        h(
          "div",
          { class: "users" },
          h(
            "section",
            { class: "card" },
            nameTable.view(names.filter((name) => name.toLowerCase().includes(search))),
          ),
          h(
            "section",
            { class: "card user" },
            h("header", {}, h("h2", { class: "large" }, chosen), actions(chosen, refresh)),
            user === chosen ? privileges(grants) : loadingState(),
          ),
        ),
    );
  }

  draw();
  const controls = h(
    "div",
    { class: "row end" },
    searchField("Search users", "", (text) => {
      search = text.toLowerCase();
      draw();
    }),
    may("CREATE_USER") &&
      button("Create user", () => createUser(choose), { icon: "plus", style: "primary" }),
  );
  return h("div", { class: "page" }, pageHeader("Users", controls), body);
}

/**
 * @param {string} user
 * @param {() => Promise<void>} onChanged
 */
function actions(user, onChanged) {
  const isOther = user !== currentLogin()?.user;
  const isOrdinary = user !== ROOT;
  const drop = () =>
    confirmAction(
      `Drop the user ${user}?`,
      "This ends the user's sessions and pipe connections, and deactivates the user's continuous queries.",
      "Drop user",
      () => execute(`DROP USER ${quoteName(user)}`).then(onChanged),
    );
  return h(
    "div",
    { class: "row end" },
    isOrdinary &&
      (may("GRANT_USER_PRIVILEGE") || may("GRANT_USER_ROLE", "LIST_ROLE")) &&
      button("Grant access", () => grantAccess(user, onChanged)),
    (!isOther || (isOrdinary && may("MODIFY_PASSWORD"))) &&
      button("Change password", () => changePassword(user)),
    isOrdinary && isOther && may("DELETE_USER") && button("Drop user", drop),
  );
}

/**
 * @param {string} user
 * @param {Grant} grant
 * @param {() => Promise<void>} onRevoked
 */
function revoke(user, grant, onRevoked) {
  const consequence = grant.role
    ? `The user loses the role ${grant.role} with all its privileges.`
    : `The user loses ${grant.privileges.join(", ")} on ${grant.pattern} and on narrower patterns.`;
  confirmAction(`Revoke this from ${user}?`, consequence, "Revoke", async () => {
    const { note } = await execute(revokeStatement(user, grant));
    await onRevoked();
    if (note) {
      showMessage("Revoked", notice("warn", note));
    }
  });
}
