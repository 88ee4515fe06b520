package io.sluice.sync.sender.port;

import io.sluice.common.sync.rows.RowBatch;
import java.util.List;

/**
 * The rows of a range that is sent from memory.
 *
 * @param batches with the receiver's paths; empty if the range has nothing to send
 * @param more whether the next range is ready too, so that the feed must not linger
 */
public record ReadyRows(List<RowBatch> batches, boolean more) {}
