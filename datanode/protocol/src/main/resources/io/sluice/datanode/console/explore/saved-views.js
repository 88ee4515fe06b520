/** @file The dialogs that save a view under a name, and that list the saved views. */
import { may } from "../app/access.js";
import { currentLogin, sendLoggedIn } from "../app/api.js";
import { button, checkbox, field } from "../ui/controls.js";
import { confirmAction, openForm, showMessage } from "../ui/dialog.js";
import { h, render } from "../ui/dom.js";
import { emptyState, errorNotice, loadingState, notice } from "../ui/states.js";
import { compareNames } from "../ui/table.js";
import { shortName } from "./lines.js";
import { parseView, settingsOf } from "./view.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {{name: string, owner: string, shared: boolean, series: string[], settings: Record<string, string>}} SavedView
 */

const NAME_CHARS_MAX = 100;

/** @returns {Promise<SavedView[]>} */
async function loadViews() {
  return (await sendLoggedIn("views", {})).views;
}

const isOwn = (/** @type {SavedView} */ { owner }) => owner === currentLogin()?.user;

/**
 * @param {View} view
 * @param {(name: string) => void} onSaved
 */
export async function saveView(view, onSaved) {
  const own = (await loadViews().catch(() => [])).filter(isOwn);
  const same = own.filter((saved) => saved.name === view.name);
  const name = h("input", {
    name: "name",
    value: view.name,
    required: true,
    maxlength: NAME_CHARS_MAX,
    autocomplete: "off",
  });
  const checked = same.length > 0 && same.every((saved) => saved.shared);
  const shared = h("input", { type: "checkbox", name: "shared", checked });
  const warning = h("div", { class: "optional" });

  function warn() {
    const exists = own.some(
      (saved) => saved.name === name.value.trim() && saved.shared === shared.checked,
    );
    render(warning, exists && notice("warn", "This replaces your view of that name."));
  }

  warn();
  openForm({
    title: "Save this view",
    content: h(
      "div",
      { class: "stack", oninput: warn },
      field("Name", name, "A range such as 7d is saved as the last seven days."),
      checkbox("Share it with all users. Each sees only the series that they may read.", shared),
      warning,
    ),
    action: "Save",
    onSubmit: async () => {
      const saved = { name: name.value.trim(), shared: shared.checked };
      await sendLoggedIn("views", {
        body: { ...saved, series: view.series, settings: settingsOf(view) },
      });
      onSaved(saved.name);
    },
  });
}

/** @param {(view: View) => void} onOpen */
export function listViews(onOpen) {
  const list = h("div", { class: "stack" }, loadingState());
  const dialog = showMessage("Saved views", list);

  async function load() {
    try {
      const views = (await loadViews()).sort((a, b) => compareNames(a.name, b.name));
      render(
        list,
        views.map(entry),
        views.length === 0 &&
          emptyState("saved", "No saved views", "Draw some series, and then click Save."),
      );
    } catch (error) {
      render(list, errorNotice(error));
    }
  }

  /** @param {SavedView} saved */
  function entry(saved) {
    const { name, owner, shared, series, settings } = saved;
    const open = () => {
      dialog.close();
      onOpen({ ...parseView(new URLSearchParams(settings)), name, series });
    };
    const remove = () =>
      confirmAction(
        `Delete the view ${name}?`,
        `${shared ? "It disappears for all users. " : ""}Its series and their points remain.`,
        "Delete",
        () => sendLoggedIn("views/delete", { body: { name, shared } }).then(load),
      );
    return h(
      "div",
      { class: "listed" },
      h(
        "div",
        { class: "grow" },
        h("button", { class: "plain link", onclick: open }, name),
        h("p", { class: "truncate" }, series.map(shortName).join(", ")),
        h(
          "p",
          { class: "muted" },
          shared ? `Shared by ${owner || "a former user"}` : "Only for you",
        ),
      ),
      (isOwn(saved) || may("MAINTAIN")) && button("Delete", remove),
    );
  }

  void load();
}
