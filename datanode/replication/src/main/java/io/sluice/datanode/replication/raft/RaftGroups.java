package io.sluice.datanode.replication.raft;

import io.sluice.storage.region.RegionMember;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;

/** The Raft server of a DataNode, which has a group for each log. Thread-safe. */
public interface RaftGroups extends Closeable {
  /**
   * Starts to listen, without any group.
   *
   * @throws RegionRefusedException if the port is taken
   */
  void start() throws IOException;

  int port();

  /**
   * Returns this node's member of a group, which has not started yet, with its log in a directory.
   */
  RaftGroup group(UUID id, Path folder);

  /** Creates the directory of a log whose only entry names its members. Durable on return. */
  void format(Path folder, TermIndex first, List<RegionMember> members) throws IOException;

  /** Returns the number of logs that keep a large buffer, see {@link LogBuffers}. */
  int largeBuffers();

  /** Replaces connections to peers that do not answer. Does not block. */
  void replaceSilentConnections(long nowMs);
}
