/**
 * Queries from their statement until their last row is fetched: how long each may take, which ones
 * clients have open, and the statements that list and kill them.
 */
package io.sluice.datanode.statement.running;
