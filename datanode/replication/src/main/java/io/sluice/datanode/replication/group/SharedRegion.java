package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.log.SharedLogWriter;
import io.sluice.datanode.replication.replica.EntryApplier;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.EntryBatch;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/** An open region of a shared log: its replica, and the writer that appends its entries. */
record SharedRegion(RegionReplica replica, SharedLogWriter writer) {

  /** Applies what one index of the log has for the region. */
  List<ApplyResult> apply(TermIndex at, List<EntryApplier.Logged> entries) throws IOException {
    writer.applies();
    return replica.apply(at, entries);
  }

  /**
   * Returns whether the region was already durable at this entry when it was opened.
   *
   * @throws IOException if the entry is from a later term than the region's state. A leader has
   *     then assigned the index again, and skipping the entry would drop it
   */
  boolean contains(TermIndex at) throws IOException {
    RegionImage image = replica.image();
    if (at.getIndex() <= image.index() && at.getTerm() > image.term()) {
      throw new IOException(
          "Log entry %d of term %d contradicts region %s, which is at entry %d of term %d"
              .formatted(at.getIndex(), at.getTerm(), replica.id(), image.index(), image.term()));
    }
    return at.getIndex() <= image.index();
  }

  /**
   * Applies an entry that the region has missed. It also writes the ranges that this closes, so
   * that a failing disk ends the attempt instead of blocking it.
   */
  void replay(LogEntryProto entry) throws IOException {
    if (!entry.hasStateMachineLogEntry()) {
      return;
    }
    ByteBuffer batch = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
    List<EntryApplier.Logged> own = entriesIn(batch, replica.id());
    if (!own.isEmpty()) {
      apply(TermIndex.valueOf(entry), own);
      replica.flushNow();
    }
  }

  /** Returns what a batch has for one region to apply. */
  static List<EntryApplier.Logged> entriesIn(ByteBuffer batch, UUID region) throws IOException {
    return EntryBatch.decode(batch).stream()
        .filter(item -> item.region().equals(region))
        .filter(
            item -> item.kind() == EntryBatch.Kind.ENTRY || item.kind() == EntryBatch.Kind.LEAVE)
        .map(item -> EntryApplier.Logged.of(item, null))
        .toList();
  }
}
