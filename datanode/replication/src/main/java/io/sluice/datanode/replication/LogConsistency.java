package io.sluice.datanode.replication;

import io.sluice.common.raft.log.LogEntries;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.raft.InitialMembers;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.store.IncomingImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Checks that a Raft log contains the entries that its manifests are based on.
 *
 * <p>A region skips entries up to the index of its manifest. If the log ended earlier, Raft would
 * assign those indexes again, and the region would acknowledge and skip new writes. The check runs
 * before Ratis opens the log, because Ratis deletes a log that ends before its snapshot.
 */
final class LogConsistency {
  private final Path log;

  /** The term of each run of entries, by the index of the run's first entry. */
  private final NavigableMap<Long, Long> terms = new TreeMap<>();

  private long lastIndex = RegionImage.NOTHING;
  private long lastTerm;

  LogConsistency(Path log) {
    this.log = log;
  }

  /**
   * Compares the recovered log with its own manifest and with those of all its regions.
   *
   * @throws RegionRefusedException if they contradict each other
   */
  static void check(Path log, ReplicatedLog replica) throws IOException {
    LogConsistency check = new LogConsistency(log);
    LogEntries.forEach(log, (term, index, proto) -> check.add(term, index));
    TermIndex checkpoint = replica.durable();
    check.requireEntry(checkpoint.getTerm(), checkpoint.getIndex(), replica.folder());
    for (RegionReplica region : replica.regions()) {
      RegionImage durable = region.store().durable();
      if (durable.index() > checkpoint.getIndex()) {
        check.requireEntry(durable.term(), durable.index(), region.store().folder().root());
      }
    }
    // A log that starts with one member has an entry before its creation is acknowledged.
    if (check.terms.isEmpty()
        && checkpoint.getIndex() == RegionImage.NOTHING
        && InitialMembers.of(replica.folder()).size() == 1) {
      throw new RegionRefusedException("The Raft log in " + log + " has lost all its entries.");
    }
  }

  void add(long term, long index) {
    if (term != lastTerm) {
      terms.put(index, term);
    }
    lastTerm = term;
    lastIndex = index;
  }

  void requireEntry(long term, long index, Path manifestDirectory) throws IOException {
    boolean logEndsEarlier = lastIndex < index;
    // After a replica has copied a manifest from the leader, its log has yet to catch up. It may
    // still end with entries of an earlier term that were never committed.
    boolean copied = IncomingImage.installedIndex(manifestDirectory).equals(OptionalLong.of(index));
    Map.Entry<Long, Long> run = terms.floorEntry(index);
    if (run != null
        && ((logEndsEarlier || copied) ? run.getValue() > term : run.getValue() != term)) {
      throw new RegionRefusedException(
          ("The Raft log in %s has entries of term %d where the manifest in %s has term %d (entry"
                  + " %d). They belong to different histories of the log.")
              .formatted(log, run.getValue(), manifestDirectory, term, index));
    }
    if (logEndsEarlier && !copied) {
      throw new RegionRefusedException(
          ("The Raft log in %s ends at entry %d, but the manifest in %s is at entry %d. The log is"
                  + " older than the manifest, or its end was lost.")
              .formatted(log, lastIndex, manifestDirectory, index));
    }
  }
}
