package io.sluice.maintenance.backup;

import io.sluice.common.raft.log.LiveLog;
import io.sluice.common.raft.log.LiveLog.Position;
import io.sluice.common.raft.log.Segment;
import io.sluice.common.thread.Lane;
import io.sluice.maintenance.store.LogState;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of one Raft log. From its creation on, it holds all segments open, so the log still
 * continues a manifest or a snapshot that is copied later.
 */
final class RaftLogCopy implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftLogCopy.class);

  /** Much less than a busy node takes to fill and purge a segment. */
  private static final long WATCH_INTERVAL_MS = 20;

  private final Path current;
  private final String name;
  private final FileCopier copier;
  private final LiveLog log;
  private final Lane watcher = Lane.serial("log-watch");
  private final Map<String, StoredFile> files = new HashMap<>();

  /**
   * Begins to hold the segments.
   *
   * @param name of the Raft group's directory in the backup
   */
  RaftLogCopy(Path groupFolder, String name, FileCopier copier) throws IOException {
    this.current = Segment.folder(groupFolder);
    this.name = name + "/" + current.getFileName() + "/";
    this.copier = copier;
    this.log = new LiveLog(groupFolder);
    log.holdSegments();
    watcher.repeat(WATCH_INTERVAL_MS, WATCH_INTERVAL_MS, this::holdSegments);
  }

  private void holdSegments() {
    try {
      log.holdSegments();
    } catch (IOException e) {
      LOG.debug("The copy fails if it needs a segment that was missed", e);
    }
  }

  /** Copies the log from {@code durableIndex} to its present end, replacing an earlier copy. */
  LogState take(long durableIndex) throws IOException {
    files.clear();
    // The members must not be newer than the log, and the term must not be older.
    List<Integer> members = copyMembers();
    Position end =
        log.copy(
            durableIndex, (segment, content) -> files.put(name + segment, copier.copy(content)));
    Properties vote = new Properties();
    vote.load(new StringReader(new String(copy("raft-meta"), StandardCharsets.ISO_8859_1)));
    String votedFor = vote.getProperty("votedFor", "");
    boolean voted =
        !votedFor.isEmpty() && Long.toString(end.term()).equals(vote.getProperty("term"));
    return new LogState(end, voted ? nodeId(votedFor) : NodeBackup.NO_NODE, members);
  }

  private List<Integer> copyMembers() throws IOException {
    if (!Files.exists(current.resolve("raft-meta.conf"))) {
      return List.of();
    }
    return LogEntryProto.parseFrom(copy("raft-meta.conf"))
        .getConfigurationEntry()
        .getPeersList()
        .stream()
        .map(peer -> nodeId(peer.getId().toStringUtf8()))
        .toList();
  }

  private byte[] copy(String file) throws IOException {
    byte[] content = Files.readAllBytes(current.resolve(file));
    if (content.length == 0) {
      throw new IOException(
          current.resolve(file)
              + " is empty after a failed write. The node restores it when it opens the log again; repeat the backup then.");
    }
    files.put(name + file, copier.copy(ByteBuffer.wrap(content)));
    return content;
  }

  /** The name of a Raft peer ends with its node ID. */
  private static int nodeId(String peer) {
    return Integer.parseInt(peer.replaceFirst("^\\D*", ""));
  }

  Map<String, StoredFile> files() {
    return files;
  }

  @Override
  public void close() throws IOException {

    watcher.shutdown();
    log.close();
  }
}
