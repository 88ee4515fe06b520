package io.sluice.datanode.replication.log;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.image.WritePart;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Appends a region's entries to its log. Thread-safe. */
public interface LogWriter {
  /**
   * Completes when this leader's epoch is applied in the region, and writes it if necessary. Until
   * then {@link #append} rejects entries.
   */
  CompletableFuture<ApplyResult> beginEpoch();

  /**
   * Completes when the entry is applied here, on a thread for what depends on that. Unavailable
   * when it is not known whether it ever will be: this node ceased to lead.
   *
   * @param part of a write that the log is to name with it; null for none
   */
  CompletableFuture<ApplyResult> append(EntryEncoder.Prepared entry, WritePart part);

  /** Bytes that the log has grown by since the region was sealed, or since it has rows again. */
  long unsealedBytes();

  /** A seal is proposed. */
  void sealed();

  /** What a proposer is answered whose entry may or may not have been taken. */
  static ApplyResult.Unavailable notLed(UUID region) {
    return new ApplyResult.Unavailable(
        StatusCode.REGION_NOT_HERE, "region " + region + " is not led by this node now");
  }

  /** The whole is applied when all parts are; else the first that is not speaks for it. */
  static ApplyResult together(ApplyResult first, ApplyResult second) {
    return first instanceof ApplyResult.Applied ? second : first;
  }
}
