package io.sluice.datanode.query.mistake;

import io.sluice.sql.QueryText;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A reason to refuse a query.
 *
 * @param problem what the query would do
 * @param advice what to do if no remedy gives a valid statement
 * @param remedies changes of the statement, the best one first
 */
record Mistake(String problem, String advice, List<UnaryOperator<QueryText>> remedies) {}
