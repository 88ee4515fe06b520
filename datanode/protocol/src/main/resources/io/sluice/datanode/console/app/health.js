/** @file Counts the problems that the navigation shows beside each page. */
import { loadSenders } from "../fleet/senders.js";
import { loadNodes } from "../nodes/cluster.js";
import { loadPipes } from "../pipes/pipes.js";
import { ifForbidden } from "./api.js";

/**
 * @typedef {import("../ui/controls.js").Tone} Tone
 * @typedef {{count: number, tone: Tone}} Problems
 */

/**
 * Returns the problems by page. A page that the user may not see has none.
 * @param {AbortSignal} signal
 * @returns {Promise<Record<string, Problems>>}
 */
export async function loadProblems(signal) {
  const [fleet, pipes, nodes] = await Promise.all([
    count(loadSenders(signal, "WHERE State != 'ONLINE' AND State != 'REVOKED'")),
    count(loadPipes(signal).then(({ outgoing }) => outgoing)),
    count(loadNodes(signal)),
  ]);
  return { fleet, pipes, nodes };
}

/**
 * Returns the page that is most useful on this cluster.
 * @param {AbortSignal} signal
 */
export async function startPage(signal) {
  try {
    const { outgoing, receives } = await loadPipes(signal);
    if (receives) {
      return "fleet";
    }
    return outgoing.length > 0 ? "pipes" : "explore";
  } catch {
    return "explore";
  }
}

/**
 * @param {Promise<{tone: Tone}[]>} loading
 * @returns {Promise<Problems>}
 */
async function count(loading) {
  const problems = (await loading.catch(ifForbidden([]))).filter(({ tone }) => tone !== "ok");
  return {
    count: problems.length,
    tone: problems.some(({ tone }) => tone === "error") ? "error" : "warn",
  };
}
