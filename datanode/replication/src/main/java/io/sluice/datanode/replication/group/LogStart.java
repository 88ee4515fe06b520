package io.sluice.datanode.replication.group;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.raft.log.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The position of the entry that precedes a log's first one. A leader needs its term to append to a
 * follower that ends there. Ratis does not keep it, and would offer that follower an image for
 * ever. Thread-safe.
 */
final class LogStart {
  private static final Logger LOG = LoggerFactory.getLogger(LogStart.class);

  private final Path raftFolder;
  private final Path file;
  private volatile TermIndex previous;

  LogStart(Path raftFolder) {
    this.raftFolder = raftFolder;
    this.file = raftFolder.resolve("log-start");
  }

  Optional<TermIndex> previous() {
    return Optional.ofNullable(previous);
  }

  /** Finds the position in a recovered log. */
  void open(TermIndex durable) throws IOException {
    List<Segment> segments = Segment.of(raftFolder);
    long index = segments.isEmpty() ? durable.getIndex() : segments.get(0).first() - 1;
    ByteBuffer stored =
        ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
    if (stored.remaining() == 2 * Long.BYTES && stored.getLong(Long.BYTES) == index) {
      previous = TermIndex.valueOf(stored.getLong(0), index);
    } else if (index >= 0 && index == durable.getIndex()) {
      record(durable);
    }
  }

  /** Records the last entry that a purge removes. A full disk must not prevent that purge. */
  void record(TermIndex last) {
    previous = last;
    try {
      DurableFiles.replace(
          file,
          ByteBuffer.allocate(2 * Long.BYTES)
              .putLong(last.getTerm())
              .putLong(last.getIndex())
              .array());
    } catch (IOException e) {
      LOG.debug("Cannot write {}", file, e);
    }
  }
}
