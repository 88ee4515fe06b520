/**
 * The checks of a DataNode's problems that depend on its past: forecasts of its disk and budgets,
 * lost data, and failed renewals. Each is used by one thread.
 */
package io.sluice.datanode.problem;
