/**
 * Functions that have a value for each row: {@link io.sluice.datanode.query.scalar.ScalarFunctions}
 * finds them by name and binds them to their arguments, which makes a {@link
 * io.sluice.datanode.query.expression.ColumnExpression}.
 *
 * <p>To add a function, write its class or extend one, and add a line in the table and a test.
 * Where an argument is missing the result is missing too, unless a function says otherwise.
 */
package io.sluice.datanode.query.scalar;
