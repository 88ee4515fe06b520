package io.sluice.sql;

import io.sluice.sql.statement.Statement;

/**
 * A statement with a remark for its author.
 *
 * @param note names a spelling that probably does not mean what was intended; empty if there is
 *     none
 */
public record ParsedStatement(Statement statement, String note) {}
