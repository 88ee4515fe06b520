/**
 * Plans how rows are computed from series, for one device or all series together.
 *
 * <p>Nouns: {@link io.sluice.datanode.query.plan.RowsWanted} (the needed rows, with series instead
 * of paths), {@link io.sluice.datanode.query.plan.RowsPlan} (opens them), {@link
 * io.sluice.datanode.query.plan.ScanPlan} (the requests to regions), {@link
 * io.sluice.datanode.query.plan.ExpressionCompiler} (binds expressions to columns).
 *
 * <p>Aggregates that do not need points are computed from summaries ({@link
 * io.sluice.datanode.query.plan.SummaryPlan}), others of a scan.
 *
 * <p>Invariant: knows series and columns, no paths, names of columns or clauses.
 */
package io.sluice.datanode.query.plan;
