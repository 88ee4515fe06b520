/**
 * Deterministic simulation of clusters: the production cores run in one thread, with a simulated
 * clock and network. A seed determines the whole history.
 */
package io.sluice.sim;
