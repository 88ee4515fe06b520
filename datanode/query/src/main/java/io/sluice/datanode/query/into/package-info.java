/**
 * SELECT INTO: the rows of a query become points of other series.
 *
 * <p>Nouns: {@link io.sluice.datanode.query.into.IntoQueries} (the way in), a {@link
 * io.sluice.datanode.query.into.Copy} (one column of the query and the series it goes to), {@link
 * io.sluice.datanode.query.into.CopiedRows} (which reads, writes and answers how many points there
 * were).
 *
 * <p>Path of a statement: the query is made as if it were to be shown; {@link
 * io.sluice.datanode.query.into.Correspondence} finds each column's target; what exists of the
 * targets is looked up and compared; then rows are read and written batch by batch.
 *
 * <p>Invariants: everything that can be refused is refused before the first write; no query reads
 * what its own statement has written; a failure says what is written already. Never imports the
 * package of statements: rows go out by {@link io.sluice.datanode.query.into.TargetWriter}.
 */
package io.sluice.datanode.query.into;
