package io.sluice.datanode.replication.group;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.replication.catchup.LogRetention;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the segments of a log that neither its regions nor the other members need. Thread-safe.
 */
final class LogPurge {
  private static final Logger LOG = LoggerFactory.getLogger(LogPurge.class);

  private final ReplicatedLog log;
  private final LogRegions regions;
  private final Path raftFolder;
  private final LogStart start;
  private final LogRetention retention;
  private final long keptBytesMax;
  private final MonotonicClock clock;
  private volatile long lengthBytes;
  private boolean failing;

  /**
   * @param keptBytesMax of the log behind the manifest that stays for slow members
   */
  LogPurge(
      ReplicatedLog log,
      LogRegions regions,
      Path raftFolder,
      LogStart start,
      LogRetention retention,
      long keptBytesMax,
      MonotonicClock clock) {
    this.log = log;
    this.regions = regions;
    this.raftFolder = raftFolder;
    this.start = start;
    this.retention = retention;
    this.keptBytesMax = keptBytesMax;
    this.clock = clock;
  }

  /** Returns the size of the log at the last run, so that metrics do not wait for the disk. */
  long lengthBytes() {
    return lengthBytes;
  }

  /** When it fails it is to be called again. */
  synchronized void run() {
    if (!log.status().running()) {
      return;
    }
    try {
      List<LogRetention.Closed> segments = LogRetention.closed(raftFolder);
      regions.passDurably(segments);
      long durableIndex = log.durable().getIndex();
      // The last entry stays, because an empty log does not tell where it ended.
      long index =
          Math.min(
              log.status().lastIndex() - 1,
              retention.purgeIndex(
                  durableIndex, log.slowestCommit(), segments, keptBytesMax, clock.nowMs()));
      long last =
          segments.stream()
              .mapToLong(LogRetention.Closed::last)
              .filter(end -> end <= index)
              .max()
              .orElse(-1);
      log.group().term(last).ifPresent(term -> start.record(TermIndex.valueOf(term, last)));
      log.group().followManifest(durableIndex, last);
      lengthBytes = DurableFiles.bytesBelow(raftFolder);
      failing = false;
    } catch (IOException | RuntimeException | Error e) {
      if (!failing && !log.isClosing()) {
        LOG.warn("{} could not be purged, and will be later", log, e);
      }
      failing = true;
    }
  }
}
