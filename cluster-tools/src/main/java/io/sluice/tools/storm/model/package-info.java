/**
 * What an edge and its cloud may contain after a history of operations. The model does no I/O and
 * shares no code with the servers; its rules come from the manual.
 *
 * <p>{@link io.sluice.tools.storm.model.StormModel} receives every operation. For each series and
 * interval of time it keeps a {@link io.sluice.tools.storm.model.PointState}: the pairs of values
 * that the edge and the cloud can have once the pipe has caught up. An acknowledged operation maps
 * each pair to the next. An operation with an unknown outcome also keeps the previous pairs. A
 * {@link io.sluice.tools.storm.model.SeriesComparison} checks a query result and removes the pairs
 * that the result rules out, so a point that was seen once must stay.
 *
 * <p>A {@link io.sluice.tools.storm.model.Selection} decides which points a pipe sends, and a
 * {@link io.sluice.tools.storm.model.Prefix} where the cloud stores them. {@link
 * io.sluice.tools.storm.model.SchemaModel} checks the list of series and their tags.
 *
 * <p>Values are never stored. A write fills every millisecond of an interval, and its {@link
 * io.sluice.tools.storm.model.WriteVersion} computes the value of each point, so a write of 20 MB
 * costs the model as much as a write of one value.
 */
package io.sluice.tools.storm.model;
