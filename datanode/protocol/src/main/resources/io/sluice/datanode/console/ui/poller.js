/** @file Loads a value again and again while a page is open. */

/** A request that takes longer counts as failed, so that a hanging node does not look healthy. */
const TIMEOUT_MS = 30_000;

/** The interval while the browser tab is hidden. */
const HIDDEN_INTERVAL_MS = 60_000;

/** The pause after a request is at least this many times its duration, to spare a busy node. */
const PAUSE_FACTOR = 3;

/** @template T */
export class Poller {
  /**
   * The last value that was loaded. It remains after an error.
   * @type {T | undefined}
   */
  value;

  /**
   * The error of the last request, or undefined if it succeeded.
   * @type {unknown}
   */
  error;

  /** When the value was loaded, in milliseconds since 1970. */
  loadedAt = 0;

  /** The pause between two requests. A change applies after the current one. */
  intervalMs;

  #load;
  #onChange;
  #signal;
  #request = new AbortController();
  #timer = 0;

  /**
   * Starts loading at once.
   * @param {(signal: AbortSignal) => Promise<T>} load
   * @param {() => void} onChange called after each request, never by the constructor
   * @param {number} intervalMs
   * @param {AbortSignal} signal ends the polling
   */
  constructor(load, onChange, intervalMs, signal) {
    this.#load = load;
    this.#onChange = onChange;
    this.intervalMs = intervalMs;
    this.#signal = signal;
    document.addEventListener("visibilitychange", () => document.hidden || this.refresh(), {
      signal,
    });
    queueMicrotask(() => this.refresh());
  }

  /** Loads the value now, and discards the answer to an earlier request. */
  async refresh() {
    clearTimeout(this.#timer);
    this.#request.abort();
    this.#request = new AbortController();
    const obsolete = AbortSignal.any([this.#signal, this.#request.signal]);
    if (obsolete.aborted) {
      return;
    }
    const startedAt = performance.now();
    const [outcome] = await Promise.allSettled([
      this.#load(AbortSignal.any([obsolete, AbortSignal.timeout(TIMEOUT_MS)])),
    ]);
    if (obsolete.aborted) {
      return;
    }
    let pauseMs = Math.max(document.hidden ? HIDDEN_INTERVAL_MS : 0, this.intervalMs);
    if (outcome.status === "fulfilled") {
      this.value = outcome.value;
      this.error = undefined;
      this.loadedAt = Date.now();
      pauseMs = Math.max(pauseMs, PAUSE_FACTOR * (performance.now() - startedAt));
    } else {
      this.error = outcome.reason;
    }
    this.#timer = setTimeout(() => this.refresh(), pauseMs);
    this.#onChange();
  }
}
