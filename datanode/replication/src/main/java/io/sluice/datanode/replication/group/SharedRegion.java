package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.log.LogWriter;
import io.sluice.datanode.replication.log.SharedBatch;
import io.sluice.datanode.replication.log.SharedLogWriter;
import io.sluice.datanode.replication.raft.EncodedEntry;
import io.sluice.datanode.replication.raft.GroupLogs;
import io.sluice.datanode.replication.replica.EntryApplier;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.entry.EntryBatch;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of the regions that share a log. An entry that it cannot carry out does not stop the others:
 * the region falls behind, and reads what it missed from the log, beside them.
 *
 * <pre>
 * in step   an entry fails                          → behind
 * behind    an entry comes                          → behind; it is read later
 * behind    all that came is read                   → in step
 * behind    the log is opened again                 → in step: that reads all that is not durable
 * </pre>
 */
final class SharedRegion {
  private static final Logger LOG = LoggerFactory.getLogger(SharedRegion.class);
  private static final long NONE = Long.MAX_VALUE;
  private static final long PAUSE_MS_MIN = 500;
  private static final long PAUSE_MS_MAX = 60_000;

  private final RegionReplica replica;
  private final SharedLogWriter writer;
  private final CompletableFuture<ApplyResult> ended = new CompletableFuture<>();

  /** Held by whoever opens the store anew. */
  private final ReentrantLock opening = new ReentrantLock();

  /** The first entry that is needed to catch up; {@link #NONE} in step. */
  private volatile long neededFrom = NONE;

  private volatile String why;

  /** The last entry that was left for later. Guarded by this. */
  private long skippedTo;

  private volatile long nextTryMs = Long.MIN_VALUE;
  private long pauseMs = PAUSE_MS_MIN;

  SharedRegion(RegionReplica replica, SharedLogWriter writer) {
    this.replica = replica;
    this.writer = writer;
  }

  RegionReplica replica() {
    return replica;
  }

  /** Completes when the region has ended. */
  CompletableFuture<ApplyResult> ended() {
    return ended;
  }

  /** Whether it has nothing to do in time but to merge files. */
  boolean idle() {
    return !behind() && replica.idle();
  }

  boolean behind() {
    return neededFrom != NONE;
  }

  /** Why it is behind. */
  String why() {
    return why;
  }

  /** The first log index that is needed to open it again; Long.MAX_VALUE for none. */
  long firstPending() {
    return Math.min(neededFrom, replica.firstPending());
  }

  // ---------------------------------------------------------------- the applying thread

  /**
   * What one index of the log has for it.
   *
   * @param closing whether the whole log is: then a failure is not the region's own
   */
  List<ApplyResult> apply(TermIndex at, List<SharedBatch.Entry> entries, boolean closing)
      throws IOException {
    if (behind() && leftForLater(at)) {
      return Collections.nCopies(entries.size(), LogWriter.notLed(replica.id()));
    } else if (at.getIndex() <= replica.image().index()) {
      requireSameHistory(at);
      // It was durable further than what the others need of the log.
      return Collections.nCopies(entries.size(), new Applied(at.getIndex()));
    }
    writer.applies();
    long needed = Math.min(at.getIndex(), replica.firstPending());
    try {
      return replica.apply(
          at, entries.stream().map(one -> logged(one.item(), one.proposed())).toList());
    } catch (IOException | RuntimeException | Error e) {
      if (closing) {
        throw e;
      }
      fallBehind(at, needed, e);
      return Collections.nCopies(entries.size(), LogWriter.notLed(replica.id()));
    }
  }

  /**
   * An entry that the region has already applied cannot be from a later term than the region's
   * state. If it is, a leader has assigned the index again, and skipping the entry would drop it.
   * The exception stops the log, and the check at its next start rejects it.
   */
  private void requireSameHistory(TermIndex at) throws IOException {
    RegionImage image = replica.image();
    if (at.getTerm() > image.term()) {
      throw new IOException(
          "Log entry %d of term %d contradicts region %s, which is at entry %d of term %d"
              .formatted(at.getIndex(), at.getTerm(), replica.id(), image.index(), image.term()));
    }
  }

  static EntryApplier.Logged logged(EntryBatch.Item item, EncodedEntry proposed) {
    WritePart part = item.client() == null ? null : WritePart.of(item.client(), item.callId());
    return new EntryApplier.Logged(item.bytes(), proposed, part);
  }

  private synchronized boolean leftForLater(TermIndex at) {
    if (behind()) {
      skippedTo = at.getIndex();
      return true;
    }
    return false;
  }

  private synchronized void fallBehind(TermIndex at, long needed, Throwable e) {
    LOG.warn(
        "Region {} of {} cannot carry out log entry {} now; it takes no part until it can",
        replica.id(),
        replica.database(),
        at.getIndex(),
        e);
    replica.serve(false);
    why = "log entry " + at.getIndex() + " cannot be carried out: " + e;
    skippedTo = at.getIndex();
    neededFrom = needed;
  }

  // ---------------------------------------------------------------- catching up

  /** Whether it is time to try. */
  boolean due(long nowMs) {
    return behind() && nowMs >= nextTryMs && !opening.isLocked();
  }

  /** Reads what it missed. Takes as long as it takes; when it fails it is to be called again. */
  void catchUp(UUID log, GroupLogs logs, long nowMs) {
    if (!opening.tryLock()) {
      return;
    }
    try {
      replica.release();
      replica.reopen();
      // A region that has nothing durable yet began later than the log does.
      long first = Math.max(neededFrom, replica.image().index() + 1);
      for (long next = first; !inStep(next); next++) {
        read(logs.entry(log, next));
      }
      LOG.info("Region {} of {} has caught up", replica.id(), replica.database());
    } catch (IOException | RuntimeException | Error e) {
      nextTryMs = nowMs + pauseMs;
      pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX);
      why = e.toString();
      LOG.debug("Region {}: has not caught up", replica.id(), e);
    } finally {
      opening.unlock();
    }
  }

  private void read(LogEntryProto entry) throws IOException {
    if (!entry.hasStateMachineLogEntry()) {
      return;
    }
    ByteBuffer batch = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
    List<EntryApplier.Logged> mine = new ArrayList<>();
    for (EntryBatch.Item item : EntryBatch.decode(batch)) {
      if (item.region().equals(replica.id()) && item.kind() == EntryBatch.Kind.ENTRY) {
        mine.add(logged(item, null));
      }
    }
    if (!mine.isEmpty()) {
      replica.apply(TermIndex.valueOf(entry), mine);
    }
  }

  private synchronized boolean inStep(long next) {
    if (behind() && next <= skippedTo) {
      return false;
    }
    putInStep();
    return true;
  }

  /** Everything from its manifest on is read again with the others. */
  void reopen() throws IOException {
    opening.lock();
    try {
      replica.reopen();
      putInStep();
    } finally {
      opening.unlock();
    }
  }

  private synchronized void putInStep() {
    neededFrom = NONE;
    why = null;
    pauseMs = PAUSE_MS_MIN;
    nextTryMs = Long.MIN_VALUE;
    replica.serve(true);
  }
}
