package io.sluice.confignode.raft;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.raft.log.LiveLog.Position;
import io.sluice.common.raft.log.LogEntries;
import io.sluice.common.raft.log.LogRecovery;
import io.sluice.common.raft.log.VoteAndMembers;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.format.Proposal;
import io.sluice.confignode.format.SnapshotBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;

/**
 * The metadata in a Raft directory that no ConfigNode has open. Every entry of the log counts as
 * committed, as it does when the log's only member starts, or when all members start from one copy.
 */
public final class StoredMetadata {
  private final Path groupFolder;
  private ClusterImage image = ClusterImage.EMPTY;
  private Position position = Position.NONE;

  /** Replays the latest snapshot and the log after it. */
  public StoredMetadata(Path groupFolder) throws IOException {
    this.groupFolder = groupFolder;
    Optional<Position> snapshot = latestSnapshot(groupFolder);
    if (snapshot.isPresent()) {
      position = snapshot.get();
      Path file = snapshotFile(groupFolder, position);
      image = SnapshotBytes.read(Files.readAllBytes(file), file.toString());
    }
    LogEntries.forEach(groupFolder, this::replay);
  }

  private void replay(long term, long index, ByteBuffer proto) throws IOException {
    if (index <= position.index()) {
      return;
    }
    LogEntryProto entry = LogEntryProto.parseFrom(proto);
    if (entry.hasStateMachineLogEntry()) {
      ByteBuffer bytes = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
      Proposal proposal = Proposal.fromBytes(bytes, "metadata log entry " + index);
      if (proposal.term() == term && proposal.baseRevision() == image.revision()) {
        image = image.replay(proposal.records()).nextRevision();
      }
    }
    position = new Position(term, index);
  }

  /** Returns the position of the latest complete snapshot. */
  public static Optional<Position> latestSnapshot(Path groupFolder) throws IOException {
    Path folder = groupFolder.resolve(RaftStorageDirectory.STATE_MACHINE_DIR_NAME);
    if (!Files.isDirectory(folder)) {
      return Optional.empty();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .map(SimpleStateMachineStorage.SNAPSHOT_MD5_REGEX::matcher)
          .filter(Matcher::matches)
          .map(name -> new Position(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
          .max(Comparator.comparingLong(Position::index));
    }
  }

  /** Returns the path of a snapshot. Its checksum is in the same path followed by {@code .md5}. */
  public static Path snapshotFile(Path groupFolder, Position position) {
    return groupFolder
        .resolve(RaftStorageDirectory.STATE_MACHINE_DIR_NAME)
        .resolve(SimpleStateMachineStorage.getSnapshotFileName(position.term(), position.index()));
  }

  /** Returns the metadata as of the end of the log. */
  public ClusterImage image() {
    return image;
  }

  /**
   * Replaces the log with a snapshot of this metadata, and makes its ConfigNodes the members. All
   * of them must start from the same position.
   */
  public void restartWith(ClusterImage changed) throws IOException {
    replace(changed);
    LogRecovery.dropAll(groupFolder);
    var members = RaftConfigurationProto.newBuilder();
    for (ConfigNodeMember node : changed.nodes().configNodes().values()) {
      members.addPeers(
          RaftPeer.newBuilder()
              .setId(MetadataMembers.peerId(node.id()))
              .setAddress(node.raft().toString())
              .build()
              .getRaftPeerProto());
    }
    new VoteAndMembers(groupFolder).keepMembers(position.term(), position.index(), members.build());
  }

  /**
   * Replaces the metadata durably, with a snapshot at the end of the log. This is correct only for
   * a log that has one member.
   */
  public void replace(ClusterImage changed) throws IOException {
    Path file = snapshotFile(groupFolder, position);
    Files.createDirectories(file.getParent());
    DurableFiles.replace(file, SnapshotBytes.of(changed));
    MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
    DurableFiles.syncFolder(file.getParent());
    DurableFiles.syncFolder(groupFolder);
    image = changed;
  }
}
