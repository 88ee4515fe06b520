package io.sluice.storage.region.replica;

import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RecentWrites;
import io.sluice.storage.region.RegionFigures;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** One replica of a region on this node, as the rest of the DataNode uses it. Thread-safe. */
public interface LocalRegion extends AutoCloseable {
  /** Its UUID; that of its Raft group too when it has a log of its own. */
  UUID id();

  /** The database whose devices it holds. */
  String database();

  boolean leads();

  /** Node id of the leader as last heard of; empty when none is known. */
  OptionalInt leader();

  /**
   * Completes, never exceptionally: Applied once everything acknowledged anywhere before this call
   * is visible in {@link #view}; Unavailable when this replica does not lead (any more).
   */
  CompletableFuture<ApplyResult> readBarrier();

  ReplicaState state();

  /** Makes a leader plan its next merge or removal now. Does not block. */
  default void lookForMerges() {}

  /**
   * Completes once the entry is on disk and applied; never exceptionally. At a limit of memory it
   * blocks the caller for a bounded time before it answers Unavailable: never call it from an event
   * loop. Takes over the entry's buffers: they must not change until it completes.
   *
   * @param write the same at each attempt: it is applied once; null when the entry may be applied
   *     twice
   */
  CompletableFuture<ApplyResult> propose(LogEntry entry, WriteId write);

  /** Proposes an entry of this node that may be applied twice. */
  default CompletableFuture<ApplyResult> propose(LogEntry entry) {
    return propose(entry, null);
  }

  /**
   * Proposes points that were compared with the region as of {@code readIndex}. If a client or
   * another sender may have changed them since, the result is a position mismatch.
   */
  CompletableFuture<ApplyResult> proposeUnlessEdited(
      LogEntry.LoadPoints load, long readIndex, WriteId write);

  /**
   * Begins this leader's epoch in the region, unless it has begun. Completes like {@link #propose}.
   */
  CompletableFuture<ApplyResult> beginEpoch();

  /** A consistent view as of the last applied entry. It keeps its files until it is closed. */
  RegionView view();

  /**
   * Seals what is in memory and completes when it is a durable file in the manifest: Applied with
   * the index of the last entry, of those acknowledged anywhere before this call, that changed
   * points or schema. Unavailable when this replica does not lead (any more).
   */
  CompletableFuture<ApplyResult> flush();

  /**
   * Asks for the rows in memory to be sealed within {@code sealSoonMs} of the options, since a
   * running pipe waits for them. Returns at once. Further calls until then have no effect, nor does
   * a call on a replica that does not lead or has nothing to seal.
   */
  void sealSoon();

  /** Returns the rows in memory, for pipes that stream them. */
  MemoryRows memoryRows();

  /** Figures for metrics. */
  RegionFigures figures();

  /** The region's state except its points, as of the last applied entry. */
  RegionImage image();

  /** Returns the schema memory that a sending cluster may still take through this region. */
  default long schemaBytesFreeFor(UUID sender) {
    return Long.MAX_VALUE;
  }

  /**
   * Returns whether a pipe at this position must wait until this replica has merged some files.
   * {@link #onAdvance} reports the merge.
   *
   * @throws IOException if the merge is not possible now
   */
  default boolean mustMergeBeforeSending(long position) throws IOException {
    return false;
  }

  /** Returns which points this replica has removed because of a TTL. */
  ExpiredPoints expiredPoints() throws IOException;

  /** Returns the record of written timestamps. A region without a store records none. */
  default RecentWrites recentWrites() {
    return new RecentWrites();
  }

  /** Returns the end of the newest file that this replica has removed as expired, or 0. */
  long lastExpiredIndex() throws IOException;

  /** End of the last durable range: everything up to it is in the manifest. */
  long durableIndex();

  /**
   * Runs {@code listener} after each advance of {@link #durableIndex} or of the image's {@code
   * lastDataIndex}, and after a merge; it must not block.
   */
  void onAdvance(Runnable listener);

  /** Folder for files of LoadFile entries, on the same file system as the region's own. */
  Path stagingFolder();

  /** Reports that a sealed file seems corrupt: it will be checked, and repaired if it is. */
  void suspect(Path file);

  /** Corrupt sealed files for which no other replica has a replacement, by ascending end. */
  List<SealedFile> corrupt();

  /**
   * Replaces a corrupt file: durably, then visibly. The corrupt file is kept beside the region's
   * files, for the operator.
   *
   * @param made of the same range and route, in {@link #stagingFolder}; it is moved. Empty: no
   *     points are left of the range
   * @return where the corrupt file is now
   * @throws IOException when the corrupt file is not part of the region any more, or the disk
   *     fails; nothing has changed
   */
  Path replaceCorrupt(SealedFile corrupt, Optional<SealedFile> made) throws IOException;

  /**
   * The region as of its last durable range, for a peer to copy. A file that is known to be corrupt
   * is not among its entries.
   *
   * @throws IOException when the disk fails, or too many images are open already
   */
  DurableImage openImage() throws IOException;

  /**
   * The file of a LoadFile entry, staged or already part of the region; empty when it is missing or
   * incomplete. Every byte is checked.
   */
  Optional<Path> loadFile(String stagedName, long lengthBytes, int crc32c) throws IOException;

  @Override
  void close();
}
