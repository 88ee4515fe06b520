/** @file The dialogs that create a user, change a password and grant access. */
import { may } from "../app/access.js";
import { currentLogin, execute, forgetLogin, selectRows } from "../app/api.js";
import { quoteName, quoteText } from "../sql/quote.js";
import { field } from "../ui/controls.js";
import { openForm, showMessage } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { notice } from "../ui/states.js";
import { ACCESS, grant } from "./grants.js";

/** The inputs for a new password, which must be typed twice. */
function passwordFields() {
  const input = (/** @type {string} */ name) =>
    h("input", { name, type: "password", autocomplete: "new-password", required: true });
  const [first, second] = [input("password"), input("repeated")];
  first.oninput = second.oninput = () =>
    second.setCustomValidity(first.value === second.value ? "" : "The passwords differ.");
  return {
    element: h(
      "div",
      { class: "fields" },
      field("New password", first),
      field("Repeat it", second),
    ),
    quoted: () => quoteText(first.value),
  };
}

/** The input with which the user who is logged in confirms the change of any password. */
export function currentPasswordField() {
  const input = h("input", {
    name: "current",
    type: "password",
    autocomplete: "current-password",
    required: true,
  });
  return { element: field(`Current password of ${currentLogin()?.user}`, input), input };
}

/** @param {string} user */
export function changePassword(user) {
  const current = currentPasswordField();
  const password = passwordFields();
  openForm({
    title: `Change the password of ${user}`,
    content: [
      current.element,
      password.element,
      h(
        "small",
        {},
        "Applications and edges that log in as this user need the new password for their next connection.",
      ),
    ],
    action: "Change password",
    onSubmit: async () => {
      const isOwn = user === currentLogin()?.user;
      await execute(`ALTER USER ${quoteName(user)} SET PASSWORD ${password.quoted()}`, {
        password: current.input.value,
      });
      if (isOwn) {
        forgetLogin("Your password has been changed. Log in again.");
      }
    },
  });
}

/** @param {(user: string) => Promise<void>} onCreated */
export function createUser(onCreated) {
  const name = h("input", {
    name: "name",
    required: true,
    autocomplete: "off",
    autocapitalize: "none",
  });
  const password = passwordFields();
  openForm({
    title: "Create a user",
    content: [field("Name", name), password.element],
    action: "Create user",
    onSubmit: async () => {
      const user = name.value.trim();
      await execute(`CREATE USER ${quoteName(user)} ${password.quoted()}`);
      await onCreated(user);
    },
  });
}

/**
 * @param {string} user
 * @param {() => Promise<void>} onGranted
 */
export async function grantAccess(user, onGranted) {
  const roles = may("GRANT_USER_ROLE") ? await selectRows("LIST ROLE").catch(() => []) : [];
  const pattern = h("input", {
    name: "pattern",
    placeholder: "root.site17.**",
    required: true,
    autocomplete: "off",
  });
  const choices = [
    ...(may("GRANT_USER_PRIVILEGE") ? ACCESS : []).map((access) => ({
      label: access.label,
      hint: access.privileges,
      global: Boolean(access.global),
      grant: () => grant(user, access, pattern.value),
    })),
    ...roles.map(({ role }) => ({
      label: `The role ${role}`,
      hint: "All privileges of this role",
      global: true,
      grant: () => execute(`GRANT ROLE ${quoteName(role ?? "")} TO ${quoteName(user)}`),
    })),
  ];
  const access = h(
    "select",
    { name: "access", required: true },
    choices.map(({ label }) => h("option", {}, label)),
  );
  const hint = h("small");
  const patternField = field(
    "Series",
    pattern,
    "root.** stands for all series. Put commas between several patterns.",
  );
  const showChoice = () => {
    const choice = choices[access.selectedIndex];
    hint.textContent = choice?.hint ?? "";
    patternField.hidden = pattern.disabled = choice?.global ?? true;
  };
  access.onchange = showChoice;
  showChoice();
  openForm({
    title: `Grant access to ${user}`,
    content: [h("div", {}, field("Access", access), hint), patternField],
    action: "Grant",
    onSubmit: async () => {
      const result = await choices[access.selectedIndex]?.grant();
      await onGranted();
      if (result?.note) {
        showMessage("Granted", notice("warn", result.note));
      }
    },
  });
}
