package io.sluice.sql.statement;

/**
 * EXPLAIN SELECT: how the query would be answered.
 *
 * @param analyze whether the query is executed and measured
 * @param verbose whether the measurements include details
 */
public record Explain(Select query, boolean analyze, boolean verbose) implements Statement {}
