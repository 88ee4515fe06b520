package io.sluice.datanode.replication.raft;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.raft.log.Segment;
import io.sluice.storage.region.RegionMember;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;

/** Writes a new Raft log, in the layout of Ratis 3.3, whose only entry names its members. */
final class FirstSegment {
  private FirstSegment() {}

  /** Creates the log in a directory that does not exist yet. It is durable on return. */
  static void write(Path groupFolder, TermIndex first, List<RegionMember> members)
      throws IOException {
    Path segments = Files.createDirectories(Segment.folder(groupFolder));
    DurableFiles.replace(
        segments.resolve("raft-meta"),
        ("term=" + first.getTerm() + "\nvotedFor=\n").getBytes(StandardCharsets.US_ASCII));
    DurableFiles.replace(
        segments.resolve("log_inprogress_" + first.getIndex()), segment(first, members));
    DurableFiles.syncFolder(groupFolder);
    DurableFiles.syncFolder(groupFolder.toAbsolutePath().getParent());
  }

  private static byte[] segment(TermIndex at, List<RegionMember> members) throws IOException {
    ByteArrayOutputStream entry = new ByteArrayOutputStream();
    LogEntryProto.newBuilder()
        .setTerm(at.getTerm())
        .setIndex(at.getIndex())
        .setConfigurationEntry(
            RaftConfigurationProto.newBuilder()
                .addAllPeers(
                    members.stream()
                        .map(member -> PeerNames.peer(member).getRaftPeerProto())
                        .toList()))
        .build()
        .writeDelimitedTo(entry);
    CRC32C checksum = new CRC32C();
    checksum.update(entry.toByteArray());
    return ByteBuffer.allocate(
            LogBuffers.FILE_HEADER_BYTES + entry.size() + LogBuffers.CHECKSUM_BYTES)
        .put("RaftLog1".getBytes(StandardCharsets.US_ASCII))
        .put(entry.toByteArray())
        .putInt((int) checksum.getValue())
        .array();
  }
}
