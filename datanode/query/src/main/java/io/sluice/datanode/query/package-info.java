/**
 * Queries: from a SELECT, or what a client call asks for, to rows of all regions.
 *
 * <p>Nouns: {@link io.sluice.datanode.query.Queries} (the way in), {@link
 * io.sluice.datanode.query.plan.SelectedSeries} (the series that paths stand for), {@link
 * io.sluice.datanode.query.plan.RowsPlan} (how the rows of one device, or of all, are made).
 *
 * <p>Path of a SELECT: the series of all its paths are asked for once; each expression becomes one
 * for each series it stands for; those are bound to the columns of one scan per region; operators
 * make the answer of them while the client fetches.
 *
 * <p>Invariants: everything that can be refused is refused before the first row; a query says what
 * memory it needs before it takes it; column names and texts are those IoTDB prints. Never imports
 * the client protocol's stubs, Netty, files or a region's inside.
 */
package io.sluice.datanode.query;
