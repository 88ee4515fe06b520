package io.sluice.datanode.replication.group;

import io.sluice.common.raft.log.LogEntries;
import io.sluice.datanode.replication.replica.EntryApplier;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/** Applies the entries of one region from a copy of its log, without Raft, and seals its rows. */
public final class RegionReplay {
  private final RegionStore store;
  private final boolean shared;
  private final EntryApplier applier = new EntryApplier();

  private RegionReplay(RegionStore store, boolean shared) {
    this.store = store;
    this.shared = shared;
  }

  /**
   * Replays the entries after the region's manifest. All its points are in files afterwards.
   *
   * @param shared whether the log has the entries of several regions
   */
  public static void run(Path log, boolean shared, RegionStore store) throws IOException {
    var replay = new RegionReplay(store, shared);
    LogEntries.forEach(log, replay::apply);
    RegionImage end = store.image();
    store.apply(end.term(), Math.max(0, end.index()) + 1, new LogEntry.Seal(), null);
    LogSalvage.flush(store);
  }

  private void apply(long term, long index, ByteBuffer proto) throws IOException {
    if (index <= store.image().index()) {
      return;
    }
    LogEntryProto entry = LogEntryProto.parseFrom(proto);
    List<EntryApplier.Logged> own =
        entry.hasStateMachineLogEntry() ? ownPart(entry.getStateMachineLogEntry()) : List.of();
    if (!own.isEmpty()) {
      applier.apply(store, TermIndex.valueOf(term, index), own);
      LogSalvage.flush(store);
    }
  }

  private List<EntryApplier.Logged> ownPart(StateMachineLogEntryProto entry) throws IOException {
    ByteBuffer bytes = entry.getLogData().asReadOnlyByteBuffer();
    return shared
        ? SharedRegion.entriesIn(bytes, store.identity().regionId())
        : List.of(new EntryApplier.Logged(bytes, null, OwnRegion.part(entry)));
  }
}
