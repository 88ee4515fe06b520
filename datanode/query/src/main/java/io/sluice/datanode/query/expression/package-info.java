/**
 * Values computed from the columns of a block, column by column. Noun: a {@link
 * io.sluice.datanode.query.expression.ColumnExpression}, of one type, which has a value or none for
 * each row.
 *
 * <p>Conditions are expressions of type BOOLEAN. A missing value is neither true nor false: what is
 * computed from it is missing too, but {@code false & null} is false and {@code true | null} true.
 *
 * <p>Invariants: rows are not boxed; inputs are never changed; results have one of the six types
 * that clients of every version know. Knows nothing of statements, series and regions.
 */
package io.sluice.datanode.query.expression;
