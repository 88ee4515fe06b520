package io.sluice.storage.repair;

import io.sluice.common.sync.Source;
import io.sluice.common.sync.repair.CorruptFile;

/**
 * Rows that one region of a sender has within a corrupt file's times.
 *
 * @param end of the corrupt file's range
 * @param crc32c the corrupt file should have
 * @param source null if the file's own cluster asks for the repair, without waiting for a sender
 * @param stagedName of a TsFile in the region's staging folder; null: there are no rows that are
 *     not here already
 * @param sentFromMs rows before it the sender does not have any more, or does not send
 * @param force whether the operator accepts the loss of unreadable points that nobody brings
 */
public record BroughtRows(
    long end, int crc32c, Source source, String stagedName, long sentFromMs, boolean force) {
  /** Asks for a repair with the rows that senders have brought so far. */
  public static BroughtRows none(CorruptFile file, boolean force) {
    return new BroughtRows(file.end(), file.crc32c(), null, null, Long.MAX_VALUE, force);
  }
}
