package io.sluice.datanode.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.raft.log.Segment;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogBuffersTest {
  @TempDir Path group;

  /** Version 0.1.0 wrote entries of any size up to 4 MiB. */
  @Test
  void ratisReadsEntriesOfEverySizeNearTheLimitWithTheChosenBuffer() throws IOException {
    Path segment = Files.createDirectories(Segment.folder(group)).resolve("log_inprogress_1");
    for (int bytes = LogBuffers.SMALL_BYTES - 40; bytes <= LogBuffers.SMALL_BYTES; bytes++) {
      write(segment.toFile(), bytes);
      LogBuffers settings = new LogBuffers();
      settings.opening(LogBuffers.needsLarge(group));

      int entries =
          LogSegment.readSegmentFile(
              segment.toFile(),
              LogSegmentPath.matchLogSegment(segment).getStartEnd(),
              Log.Appender.bufferByteLimit(settings),
              Log.CorruptionPolicy.EXCEPTION,
              null,
              null);

      assertThat(entries).as("%d bytes", bytes).isOne();
    }
  }

  private static void write(File segment, int dataBytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocateDirect(2 * dataBytes);
    ByteString data = ByteString.copyFrom(new byte[dataBytes]);
    try (var out = new SegmentedRaftLogOutputStream(segment, false, 1 << 20, 1, buffer)) {
      out.write(
          LogEntryProto.newBuilder()
              .setTerm(1)
              .setIndex(1)
              .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(data))
              .build());
    }
  }
}
