package io.sluice.datanode.replication.replica;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.replication.raft.EncodedEntry;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.EntryBatch;
import io.sluice.storage.region.entry.EntryParts;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.memtable.WrittenPoints;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Brings a region's entries from its log into its store: decodes them, and gathers those that stand
 * there in parts. Only the thread that applies the log uses it, but for {@link #firstPending}.
 */
public final class EntryApplier {
  private static final long NONE = Long.MAX_VALUE;

  private final EntryParts parts = new EntryParts();

  /** Of the entry whose parts are being gathered. */
  private volatile long firstPart = NONE;

  /** Entries that were whole; those that are durable by now are forgotten with the next. */
  private volatile List<Gathered> gathered = List.of();

  /** Log indexes of an entry's first and last part. */
  private record Gathered(long first, long last) {}

  /**
   * An entry as the log has it.
   *
   * @param proposed what this process made it of; null for another's, and after a restart
   * @param part of a write; null for none
   */
  public record Logged(ByteBuffer bytes, EncodedEntry proposed, WritePart part) {
    /** Returns the entry in an item of a shared log. A LEAVE item stands for a seal. */
    public static Logged of(EntryBatch.Item item, EncodedEntry proposed) {
      if (item.kind() == EntryBatch.Kind.LEAVE) {
        EncodedEntry seal = EntryEncoder.prepareSmall(new LogEntry.Seal()).messages().get(0);
        return new Logged(seal.getContent().asReadOnlyByteBuffer(), seal, null);
      }
      return new Logged(
          item.bytes(),
          proposed,
          item.client() == null ? null : WritePart.of(item.client(), item.callId()));
    }
  }

  /**
   * The first log index that is needed to open the region again; Long.MAX_VALUE for none. An entry
   * is applied where its last part stands, and is needed from its first one.
   */
  long firstPending(RegionStore store) {
    long first = firstPart;
    long pending = store.firstPending();
    for (Gathered entry : gathered) {
      if (entry.last() >= pending) {
        first = Math.min(first, entry.first());
      }
    }
    return Math.min(first, pending);
  }

  /** Whether parts of an entry wait for the others. */
  boolean gathering() {
    return firstPart != NONE;
  }

  /** What was gathered is void, because another entry came. */
  private void drop() {
    parts.drop();
    firstPart = NONE;
  }

  /**
   * @throws IOException as {@link RegionStore#apply}
   */
  ApplyResult apply(RegionStore store, TermIndex at, Logged logged) throws IOException {
    if (!EntryParts.isPart(logged.bytes())) {
      drop();
      return store.apply(at.getTerm(), at.getIndex(), entry(logged), points(logged), logged.part());
    }
    return switch (parts.add(logged.bytes())) {
      case PART -> {
        firstPart = Math.min(firstPart, at.getIndex());
        yield new ApplyResult.Applied(at.getIndex());
      }
      case ORPHAN -> {
        firstPart = NONE;
        yield new ApplyResult.Unavailable(
            StatusCode.REGION_NOT_HERE, "a leader was lost while this was written: try again");
      }
      case WHOLE -> applyGathered(store, at, logged.part());
    };
  }

  private ApplyResult applyGathered(RegionStore store, TermIndex at, WritePart part)
      throws IOException {
    LogEntry entry = LogEntryBytes.decode(parts.take());
    ApplyResult result = store.apply(at.getTerm(), at.getIndex(), entry, null, part);
    long pending = store.firstPending();
    List<Gathered> still = new ArrayList<>(gathered);
    still.removeIf(before -> before.last() < pending);
    still.add(new Gathered(Math.min(firstPart, at.getIndex()), at.getIndex()));
    gathered = List.copyOf(still);
    firstPart = NONE;
    return result;
  }

  private static LogEntry entry(Logged logged) throws IOException {
    return logged.proposed() != null
        ? logged.proposed().entry()
        : LogEntryBytes.decode(logged.bytes());
  }

  private static List<WrittenPoints> points(Logged logged) {
    return logged.proposed() == null ? null : logged.proposed().points();
  }

  /** Several at one index, all of which bring points. */
  public List<ApplyResult> apply(RegionStore store, TermIndex at, List<Logged> all)
      throws IOException {
    if (all.size() == 1) {
      return List.of(apply(store, at, all.get(0)));
    }
    drop();
    List<RegionStore.Insert> inserts = new ArrayList<>(all.size());
    for (Logged logged : all) {
      inserts.add(new RegionStore.Insert(entry(logged), points(logged), logged.part()));
    }
    return store.insert(at.getTerm(), at.getIndex(), inserts);
  }
}
