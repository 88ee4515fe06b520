/**
 * Statements about the schema: databases with their TTL, devices, series.
 *
 * <p>Nouns: {@link io.sluice.datanode.statement.schema.DatabaseStatements}, {@link
 * io.sluice.datanode.statement.schema.SchemaStatements}, {@link
 * io.sluice.datanode.statement.schema.SeriesDefinitions} (validates definitions of series).
 *
 * <p>Client calls that ask for the same come here too, with paths that {@link
 * io.sluice.datanode.statement.schema.LegalPath} has checked.
 */
package io.sluice.datanode.statement.schema;
