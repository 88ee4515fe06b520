/**
 * Functions that compute new points from a series' points: samples, the greatest ones, runs of
 * equal ones. {@link io.sluice.datanode.query.series.SeriesFunctions} finds a {@link
 * io.sluice.datanode.query.series.SeriesFunction} by name, which makes a {@link
 * io.sluice.datanode.query.series.SeriesTransform}; that is given the points one by one and writes
 * to {@link io.sluice.datanode.query.series.NewPoints} what it makes of them.
 *
 * <p>To add a function, write its class, a line in the table and a test.
 *
 * <p>Invariants: points come, and are made, in ascending order of time, at most one for a time;
 * what a transform keeps is limited, however long the series is.
 */
package io.sluice.datanode.query.series;
