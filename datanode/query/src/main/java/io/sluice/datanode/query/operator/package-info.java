/**
 * The steps that turn scanned rows into a query's answer: operators, each a {@link
 * io.sluice.storage.read.RowBlocks} over another. A query is a chain of them; each block is pulled
 * from its end.
 *
 * <p>Path of a row: scanned, filtered, put into a group, its group filtered, projected to the
 * answer's columns, sorted, filled, cut to LIMIT and OFFSET.
 *
 * <p>Invariants: an operator closes and pauses the rows it reads; its memory does not grow with the
 * number of rows, except where the query requires that ({@link
 * io.sluice.datanode.query.operator.SortedRows}), and then it is limited. Knows expressions and
 * functions, but no statements and no regions.
 */
package io.sluice.datanode.query.operator;
