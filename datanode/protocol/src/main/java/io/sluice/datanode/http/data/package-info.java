/**
 * Data links: tables of series, latest values, readings and windows as CSV behind GET URLs (ADR
 * 107).
 *
 * <p>Nouns: {@code Link} (the checked parameters of a URL), {@code Table} (which rows a link
 * returns), {@code CsvBody} (the rows within the memory for a response).
 *
 * <p>{@link io.sluice.datanode.http.data.DataLinks} parses the link. {@code LinkSeries} resolves
 * its patterns, and {@code SeriesQueries} runs its queries within one deadline. {@code
 * SeriesTable}, {@code PointTable} or {@code WindowTable} turns the results into rows, whose cells
 * {@code CellFormat} writes.
 *
 * <p>Invariants: nothing is sent before the last row is complete, so every failure has a status.
 * Queries are built as records and never as text, so a name cannot change one. The header of a
 * table depends only on the URL, except in the wide layout.
 *
 * <p>Reaches data through the session API only.
 */
package io.sluice.datanode.http.data;
