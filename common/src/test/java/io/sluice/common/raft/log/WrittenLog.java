package io.sluice.common.raft.log;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;

/** A group's log, written and read by Ratis itself. */
final class WrittenLog {
  private static final int SEGMENT_BYTES = 1 << 20;
  private static final int PREALLOCATED_BYTES = 64 << 10;

  final Path group;
  final FakeDisk disk = new FakeDisk();

  WrittenLog(Path group) throws IOException {
    this.group = group;
    Files.createDirectories(Segment.folder(group));
  }

  Path file(String name) {
    return Segment.folder(group).resolve(name);
  }

  /**
   * Writes the entries from one index to another (inclusive), and leaves the preallocated zeros,
   * like a killed server.
   *
   * @return where each entry begins, and last the end
   */
  List<Integer> write(String name, long first, long last, int contentBytes) throws IOException {
    File file = file(name).toFile();
    List<Integer> offsets = new ArrayList<>(List.of(SegmentBytes.HEADER_BYTES));
    ByteBuffer buffer = ByteBuffer.allocateDirect(contentBytes + (1 << 17));
    try (SegmentedRaftLogOutputStream out =
        new SegmentedRaftLogOutputStream(file, false, SEGMENT_BYTES, PREALLOCATED_BYTES, buffer)) {
      for (long index = first; index <= last; index++) {
        LogEntryProto entry = entry(index, contentBytes);
        out.write(entry);
        int size = entry.getSerializedSize();
        int sizeBytes = size < 1 << 7 ? 1 : size < 1 << 14 ? 2 : 3;
        offsets.add(offsets.get(offsets.size() - 1) + sizeBytes + size + Integer.BYTES);
      }
    }
    byte[] written = Files.readAllBytes(file.toPath());
    Files.write(file.toPath(), java.util.Arrays.copyOf(written, written.length + 5_000));
    return offsets;
  }

  private static LogEntryProto entry(long index, int contentBytes) {
    byte[] content = new byte[contentBytes];
    new java.util.Random(index).nextBytes(content);
    return LogEntryProto.newBuilder()
        .setTerm(7)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(content)))
        .build();
  }

  /** Changes a file's bytes. */
  void change(String name, java.util.function.UnaryOperator<byte[]> change) throws IOException {
    Files.write(file(name), change.apply(Files.readAllBytes(file(name))));
  }

  boolean recover(long durableIndex) throws IOException {
    return new LogRecovery(group, durableIndex, disk).run();
  }

  List<String> names() throws IOException {
    return Segment.of(group).stream().map(one -> one.file().getFileName().toString()).toList();
  }

  /** The indexes that Ratis reads; throws if it finds any corruption. */
  List<Long> read() throws IOException {
    return read(SEGMENT_BYTES);
  }

  /** Like {@link #read()}, with the given entry size limit. */
  List<Long> read(int entryBytesMax) throws IOException {
    List<Long> indexes = new ArrayList<>();
    for (Segment segment : Segment.of(group)) {
      LogSegment.readSegmentFile(
          segment.file().toFile(),
          LogSegmentPath.matchLogSegment(segment.file()).getStartEnd(),
          SizeInBytes.valueOf(entryBytesMax),
          CorruptionPolicy.EXCEPTION,
          null,
          entry -> indexes.add(entry.getIndex()));
    }
    return indexes;
  }
}
