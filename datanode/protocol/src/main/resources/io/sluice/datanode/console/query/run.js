/**
 * @file Executes a script, one statement after another. The run belongs to the browser tab, so it continues while the
 * user looks at other pages. It stops at an error, on request, and when the login ends.
 */
import { ApiError, execute, loginSignal } from "../app/api.js";
import { changesPassword } from "../sql/destructive.js";
import { chooseZone, chosenZone, zoneSetBy } from "./zone.js";

const ROWS_MAX = 10_000;

/**
 * @typedef {import("../sql/script.js").Span} Span
 * @typedef {object} Run
 * @property {string} text of the editor
 * @property {Span[]} statements in that text
 * @property {AbortSignal} login aborted once the login that started the run has ended
 * @property {() => void} cancel
 * @property {number} done the number of statements that have succeeded
 * @property {Outcome} [outcome] missing while it runs
 */

/**
 * @typedef {{kind: "done", result: import("../app/api.js").Result, elapsedMs: number}
 *   | {kind: "failed", error: unknown} | {kind: "stopped"}} Outcome
 */

const changes = new EventTarget();

/** @type {Run | null} */
let latest = null;

/** Returns the run that is in progress, or whose outcome the user has not dismissed. */
export function latestRun() {
  return latest;
}

export function activeRun() {
  return latest && !latest.outcome ? latest : null;
}

/** Forgets the latest run if it has ended. */
export function dismissRun() {
  latest = activeRun();
  changed();
}

/**
 * @param {() => void} listener called when a run starts, advances, ends or is dismissed
 * @param {AbortSignal} signal
 */
export function onRunChanged(listener, signal) {
  changes.addEventListener("change", listener, { signal });
}

function changed() {
  changes.dispatchEvent(new Event("change"));
}

/**
 * @param {string} text
 * @param {Span[]} statements at least one
 * @param {string} [password] the user's, if a statement changes a password
 */
export async function startRun(text, statements, password) {
  const [cancelled, ended] = [new AbortController(), new AbortController()];
  /** @type {Run} */
  const run = { text, statements, login: loginSignal(), cancel: () => cancelled.abort(), done: 0 };
  const signal = AbortSignal.any([run.login, cancelled.signal]);
  // The browser then asks before it reloads or closes the tab.
  addEventListener("beforeunload", (event) => event.preventDefault(), { signal: ended.signal });
  latest = run;
  let outcome;
  try {
    for (const { start, end } of statements) {
      changed();
      outcome = await executeOne(text.slice(start, end), signal, password);
      run.done++;
    }
  } catch (error) {
    const isAnswer = error instanceof ApiError && error.code !== undefined;
    outcome = /** @type {Outcome} */ (
      signal.aborted && !isAnswer ? { kind: "stopped" } : { kind: "failed", error }
    );
  }
  run.outcome = outcome;
  ended.abort();
  changed();
}

/**
 * @param {string} sql
 * @param {AbortSignal} signal
 * @param {string | undefined} password
 * @returns {Promise<Outcome>}
 */
async function executeOne(sql, signal, password) {
  const startedAt = performance.now();
  const newZone = zoneSetBy(sql);
  const result = await execute(sql, {
    signal,
    rowLimit: ROWS_MAX,
    timeZone: newZone ?? chosenZone(),
    password: changesPassword(sql) ? password : undefined,
  });
  if (newZone) {
    chooseZone(newZone);
  }
  return { kind: "done", result, elapsedMs: performance.now() - startedAt };
}
