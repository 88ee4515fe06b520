package io.sluice.datanode.replication.raft;

import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Writes to a closed host's log: as a version did whose entries were up to 4 MiB, or a part. */
final class OldLog {
  private OldLog() {}

  /** Adds the entry behind the last one of a region's log. */
  static void append(Path hostFolder, UUID region, LogEntry entry) throws IOException {
    append(hostFolder, region, LogEntryBytes.encode(entry));
  }

  static void append(Path hostFolder, UUID region, byte[] encoded) throws IOException {
    Path log;
    try (Stream<Path> files =
        Files.list(hostFolder.resolve("raft").resolve(region.toString()).resolve("current"))) {
      log =
          files
              .filter(file -> file.getFileName().toString().startsWith("log_inprogress"))
              .findFirst()
              .orElseThrow();
    }
    LogEntryProto last = last(log);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    last.toBuilder()
        .setIndex(last.getIndex() + 1)
        .setStateMachineLogEntry(
            last.getStateMachineLogEntry().toBuilder().setLogData(ByteString.copyFrom(encoded)))
        .build()
        .writeDelimitedTo(out);
    CRC32C crc = new CRC32C();
    crc.update(out.toByteArray());
    out.write(ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array());
    Files.write(log, out.toByteArray(), StandardOpenOption.APPEND);
  }

  private static LogEntryProto last(Path log) throws IOException {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(LogBuffers.FILE_HEADER_BYTES);
      LogEntryProto last = null;
      for (LogEntryProto next = LogEntryProto.parseDelimitedFrom(in);
          next != null;
          next = LogEntryProto.parseDelimitedFrom(in)) {
        in.skipNBytes(LogBuffers.CHECKSUM_BYTES);
        last = next;
      }
      return last;
    }
  }
}
