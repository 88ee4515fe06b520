/** @file Chooses the page that the console opens first. */
import { loadPipes } from "../pipes/pipes.js";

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
