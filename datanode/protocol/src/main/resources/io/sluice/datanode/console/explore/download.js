/** @file The dialog that downloads the series of a chart as a table, or copies its data link. */
import { browserZone, fetchTable } from "../app/api.js";
import { saveFile } from "../query/csv.js";
import { isPlottable } from "../query/values.js";
import { checkbox, copyButton, dropDown, field } from "../ui/controls.js";
import { openForm, showMessage } from "../ui/dialog.js";
import { h, render } from "../ui/dom.js";
import { formatSecond, plural } from "../ui/format.js";
import { notice } from "../ui/states.js";
import { dataLink, followsClock, wholeWindows, WINDOWS } from "./data-link.js";
import { shortName } from "./lines.js";

/** The dialog suggests the shortest windows that give at most this many rows. */
const USUAL_ROWS_MAX = 10_000;

/** The node accepts a request line of 16 KiB. */
const LINK_CHARS_MAX = 16_000;

const FUNCTIONS = {
  avg: "Mean",
  min_value: "Minimum",
  max_value: "Maximum",
  last_value: "Last value",
};

/**
 * @param {string} viewName "" if the view is not saved
 * @param {import("./data-link.js").Shown & import("./lines.js").Loaded} shown
 * @param {{types: string[], omitted: string[]}} series the types of those that are drawn, and the paths that the table lacks
 */
export function openDownload(viewName, shown, { types, omitted }) {
  const name = viewName || shortName(shown.sources[0] ?? "").replace(/^\*\./, "");
  const file = `${name} ${formatSecond(shown.interval.from).slice(0, 10)}.csv`;
  const hasNumbers = types.some(isPlottable);
  const hasStates = !types.every(isPlottable);
  const every = dropDown(
    { ...Object.fromEntries([...WINDOWS].map(([key, { text }]) => [key, text])), "": "Reading" },
    { name: "every" },
  );
  every.value = suggestedWindows(shown.interval, [...shown.trends.values()]);
  const layout = dropDown(
    { wide: "A column for each", long: "All in one column" },
    { name: "layout" },
  );
  const functions = Object.entries(FUNCTIONS).map(([name, text]) => {
    const isLast = name === "last_value";
    const checked = isLast ? hasStates : name === "avg" && hasNumbers;
    return {
      text,
      input: h("input", { type: "checkbox", name, checked, disabled: !isLast && !hasNumbers }),
    };
  });
  const usesComma = (0.5).toLocaleString().includes(",");
  const comma = h("input", { type: "checkbox", name: "comma", checked: usesComma });
  const values = h(
    "div",
    { class: "row" },
    functions.map(({ text, input }) => checkbox(text, input)),
  );
  const summary = h("p", { class: "muted" });
  const address = h("code");
  const readers = h("small");
  const link = (/** @type {boolean} */ isFile) =>
    dataLink(shown, {
      every: every.value,
      functions: functions.filter(({ input }) => input.checked).map(({ input }) => input.name),
      wide: layout.value === "wide",
      decimalComma: comma.checked,
      isFile,
    });

  function update() {
    values.hidden = layout.disabled = every.value === "";
    const isMissing = !values.hidden && !functions.some(({ input }) => input.checked);
    functions.at(-1)?.input.setCustomValidity(isMissing ? "Choose at least one value." : "");
    render(summary, describe(shown.interval, every.value, hasStates));
    render(address, new URL(`../data/${link(false)}`, location.href).href);
    const canGrow =
      !layout.disabled && layout.value === "wide" && shown.sources.some((one) => one.includes("*"));
    render(
      readers,
      followsClock(shown) ? "The link includes later points. " : "The link has this fixed range. ",
      canGrow
        ? "Scripts can refresh this link. For Excel and Power BI, choose “All in one column”."
        : "Excel, Power BI and scripts can refresh this link. They ask for a user and a password.",
    );
  }

  update();
  if (address.textContent.length > LINK_CHARS_MAX) {
    const text =
      "This view names too many series for one table. Choose “All sites”, or close some series.";
    showMessage("Download a table", notice("error", text));
    return;
  }
  openForm({
    title: "Download a table",
    content: h(
      "div",
      { class: "stack", onchange: update },
      h("div", { class: "fields" }, field("One row for each", every), field("Series", layout)),
      values,
      checkbox("Decimal commas, and semicolons between the cells", comma),
      summary,
      omitted.length > 0 &&
        notice(
          "warn",
          `The table lacks what does not exist or cannot be read: ${omitted.map(shortName).join(", ")}`,
        ),
      h("div", { class: "snippet command" }, address, copyButton("Copy data link", address)),
      readers,
    ),
    action: "Download CSV",
    onSubmit: async () => saveFile(await fetchTable(link(true)), file),
  });
}

/**
 * Windows that are shorter than the time between two readings would have empty cells.
 * @param {import("../ui/chart.js").Interval} interval
 * @param {import("./trends.js").Trend[]} trends
 */
function suggestedWindows({ from, to }, trends) {
  const leastMs = Math.max((to - from) / USUAL_ROWS_MAX, ...trends.map((one) => one.intervalMs));
  return [...WINDOWS].find(([, { ms }]) => ms >= leastMs)?.[0] ?? "day";
}

/**
 * @param {import("../ui/chart.js").Interval} interval
 * @param {string} every
 * @param {boolean} hasStates
 */
function describe(interval, every, hasStates) {
  const { from, to } = wholeWindows(interval, every);
  const windowMs = WINDOWS.get(every)?.ms;
  const rows = windowMs ? plural(Math.round((to - from) / windowMs), "window") : "All readings";
  return [
    `${rows} from ${formatSecond(from)} to ${formatSecond(to)}, in the time zone ${browserZone()}.`,
    windowMs &&
      " A cell is empty if nothing is known. The file marks held series, whose mean is weighted by time.",
    windowMs && hasStates && " A text has only a last value.",
  ];
}
