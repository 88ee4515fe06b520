/** @file The controls above the charts. They keep their elements, so that a refresh does not close a list. */
import { nodeName } from "../sql/quote.js";
import { button, dropDown, iconButton, segments } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { ALL_SITES } from "./sites.js";
import { COMPARISONS, HOLDS } from "./view.js";

/** @typedef {import("./view.js").View} View */

export class Toolbar {
  element;

  #onChange;
  #layout = h("div");
  #site = dropDown({}, { name: "site", "aria-label": "Site" });
  #compare = dropDown({}, { name: "compare", "aria-label": "Lay an earlier period over this one" });
  #hold = dropDown({}, { name: "hold", "aria-label": "How long a value lasts" });
  #download;

  /**
   * @param {object} actions
   * @param {(change: Partial<View>) => void} actions.onChange
   * @param {(site: string) => void} actions.onSite
   * @param {() => unknown} actions.onSave
   * @param {() => unknown} actions.onDownload
   */
  constructor({ onChange, onSite, onSave, onDownload }) {
    this.#onChange = onChange;
    this.#site.onchange = () => onSite(this.#site.value);
    this.#compare.onchange = () => onChange({ compare: this.#compare.value });
    this.#hold.onchange = () => onChange({ hold: this.#hold.value });
    this.#download = button("Download", onDownload, { icon: "download" });
    this.element = h(
      "div",
      { class: "row toolbar" },
      this.#layout,
      this.#site,
      this.#compare,
      this.#hold,
      h(
        "div",
        { class: "row end" },
        button("Save", onSave),
        this.#download,
        iconButton("close", "Close all series", () => onChange({ series: [], name: "" })),
      ),
    );
  }

  /**
   * @param {View} view
   * @param {{sites: string[], current: string}} choices
   * @param {boolean} canDownload
   */
  show({ series, overlay, compare, hold }, { sites, current }, canDownload) {
    this.element.hidden = series.length === 0;
    this.#download.disabled = !canDownload;
    render(
      this.#layout,
      segments("Layout", ["Separate", "Overlay"], overlay ? "Overlay" : "Separate", (layout) =>
        this.#onChange({ overlay: layout === "Overlay" }),
      ),
    );
    this.#site.hidden = sites.length === 0;
    const names = new Map([[ALL_SITES, "All sites"]]);
    [...sites, current].forEach((site) =>
      names.set(site, names.get(site) ?? (nodeName(site) || "Several sites")),
    );
    fill(this.#site, names, current);
    fill(this.#compare, COMPARISONS, compare);
    fill(this.#hold, HOLDS, hold);
  }
}

/**
 * @param {HTMLSelectElement} select
 * @param {Map<string, string>} choices
 * @param {string} chosen
 */
function fill(select, choices, chosen) {
  render(
    select,
    [...choices].map(([value, text]) => h("option", { value }, text)),
  );
  if (select.value !== chosen) {
    select.value = chosen;
  }
}
