/**
 * Decides which series a continuous query reads, which windows it computes, and which results it
 * stores (ADR 82). It has no input, output or clock, and learns about rows only through {@link
 * io.sluice.datanode.continuous.core.SourceFacts} and the lookups of a lineage.
 *
 * <p><b>Terms.</b> A <em>target</em> is a series of results, one for each <em>window</em>. Its
 * <em>lineage</em> names the series and rows on which it depends. A window is <em>stale</em> if
 * such rows were written or corrected after the log position of the previous run. It is
 * <em>incomplete</em> if such rows were right but are gone, for example after a cleanup.
 *
 * <p><b>Invariant.</b> After a run, each result equals the query over the raw rows, or its window
 * keeps the result that it had and is listed as skipped. That applies to incomplete windows, and to
 * results whose rows are unknown, such as those of a replaced source. Only a forced run overwrites
 * these.
 *
 * <p><b>Why it holds.</b> Every change of a row has a log position, and {@code StaleWindows}
 * selects all windows that the changes since the previous run can affect. It may select too many,
 * which is harmless, because {@code ResultRules} replaces no result of a window that {@code
 * IncompleteWindows} has found. The position is stored after the results, so an interrupted run is
 * repeated. {@code QueryGraph} keeps a query from reading its own results. {@code
 * SummarySimulationTest} checks the invariant.
 */
package io.sluice.datanode.continuous.core;
