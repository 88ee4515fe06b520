/**
 * Sends a pipe's data to IoTDB 1.3 or 2.x, through the same ports as to a Sluice receiver (ADR 64).
 *
 * <p>{@link io.sluice.sync.sender.iotdb.IotdbLink} detects IoTDB and owns the pipe's connection. An
 * {@link io.sluice.sync.sender.iotdb.IotdbFeed} for each region runs {@code RegionDelivery}, which
 * chooses the next changeset. {@code ChangesetWriter} applies it with the calls of {@code
 * IotdbSession}.
 *
 * <p>Invariants: files and deletions are sent one at a time, in the order of the log. The position
 * is stored in the region's log, and it never passes data that IoTDB could lose in a crash.
 */
package io.sluice.sync.sender.iotdb;
