package io.sluice.datanode.replication.raft;

import java.io.Closeable;
import java.io.IOException;
import java.util.UUID;

/** The Raft server of a DataNode, which has a group for each log. Thread-safe. */
public interface RaftGroups extends Closeable {
  /**
   * Starts to listen, without any group.
   *
   * @throws RegionRefusedException if the port is taken
   */
  void start() throws IOException;

  int port();

  /** Returns this node's member of a group, which has not started yet. */
  RaftGroup group(UUID id);

  /** Returns the number of logs that keep a large buffer, see {@link LogBuffers}. */
  int largeBuffers();

  /** Replaces connections to peers that do not answer. Does not block. */
  void replaceSilentConnections(long nowMs);
}
