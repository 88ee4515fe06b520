package io.sluice.datanode.replication.raft;

import io.sluice.storage.region.RegionRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/** The logs of this node's groups, a folder each. Thread-safe. */
public final class GroupLogs {
  private final RaftServer server;
  private final Path logFolder;
  private final LogBuffers buffers;
  private final Set<UUID> largeBuffers = ConcurrentHashMap.newKeySet();

  GroupLogs(RaftServer server, Path logFolder, LogBuffers buffers) {
    this.server = server;
    this.logFolder = logFolder;
    this.buffers = buffers;
  }

  /** The group's server ends, and its log's buffer with it. */
  void closed(UUID id) {
    largeBuffers.remove(id);
  }

  public Path folder(UUID id) {
    return logFolder.resolve(id.toString());
  }

  /**
   * This thread opens the group's log next.
   *
   * @param largeEntries whether one is to come that a small buffer does not hold
   */
  public void opens(UUID id, boolean largeEntries) throws IOException {
    boolean large = largeEntries || LogBuffers.needsLarge(folder(id));
    buffers.opening(large);
    if (large) {
      largeBuffers.add(id);
    } else {
      largeBuffers.remove(id);
    }
  }

  /** Logs that keep a large buffer. */
  public int largeBuffers() {
    return largeBuffers.size();
  }

  /**
   * @throws RegionRefusedException when Ratis could not open the log
   */
  public void requireOpen(UUID id) throws IOException {
    try {
      server.getDivision(RaftGroupId.valueOf(id)).getRaftLog();
    } catch (IOException | RuntimeException e) {
      throw new RegionRefusedException(
          "the log of region "
              + id
              + " in "
              + folder(id)
              + " cannot be opened: "
              + RaftGroupServer.rootText(e),
          e);
    }
  }

  /**
   * Tells the log how far the manifest has come, and purges it.
   *
   * @param purgeIndex whole files up to it go
   */
  public void followManifest(UUID id, long durableIndex, long purgeIndex) throws IOException {
    RaftLog log = server.getDivision(RaftGroupId.valueOf(id)).getRaftLog();
    log.updateSnapshotIndex(durableIndex);
    // The last entry stays: an empty log does not tell where it ended.
    long index = Math.min(purgeIndex, log.getNextIndex() - 2);
    if (index >= log.getStartIndex()) {
      log.purge(index);
    }
  }

  /** Term of an entry that the log still has. */
  public long term(UUID id, long index) throws IOException {
    TermIndex at = server.getDivision(RaftGroupId.valueOf(id)).getRaftLog().getTermIndex(index);
    if (at == null) {
      throw new IOException("the log of " + id + " has no entry " + index);
    }
    return at.getTerm();
  }

  /** Returns whether the log has an entry with this term and index. */
  public boolean contains(UUID id, TermIndex entry) throws IOException {
    return server.getDivision(RaftGroupId.valueOf(id)).getRaftLog().contains(entry);
  }

  /** An entry that the log still has. */
  public LogEntryProto entry(UUID id, long index) throws IOException {
    LogEntryProto entry = server.getDivision(RaftGroupId.valueOf(id)).getRaftLog().get(index);
    if (entry == null) {
      throw new IOException("the log of " + id + " has no entry " + index);
    }
    return entry;
  }

  /** Index of the log's last entry; that of the manifest when it is empty. */
  public long lastIndex(UUID id) throws IOException {
    return server.getDivision(RaftGroupId.valueOf(id)).getRaftLog().getNextIndex() - 1;
  }
}
