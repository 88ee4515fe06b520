package io.sluice.common.raft.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** Reads the entries of a Raft log that no server has open. Does not change the log. */
public final class LogEntries {
  private LogEntries() {}

  /** Receives the entries of a log. */
  @FunctionalInterface
  public interface Visitor {
    /**
     * Receives one entry.
     *
     * @param proto the entry as a serialized {@code LogEntryProto}
     */
    void visit(long term, long index, ByteBuffer proto) throws IOException;
  }

  /**
   * Visits every entry whose checksum is correct, in ascending order of index. Corrupt and missing
   * entries are skipped; a log that {@link LogRecovery} has accepted has none.
   */
  public static void forEach(Path groupFolder, Visitor visitor) throws IOException {
    List<Segment> segments = Segment.of(groupFolder);
    long next = 0;
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      // Where segments overlap, a later leader has replaced the entries of the earlier segment.
      long last =
          i + 1 < segments.size()
              ? Math.min(segment.last(), segments.get(i + 1).first() - 1)
              : segment.last();
      SegmentBytes bytes = SegmentBytes.of(segment.file());
      for (SegmentBytes.Entry entry : bytes.entriesBehind(SegmentBytes.HEADER_BYTES - 1)) {
        if (next <= entry.index() && entry.index() <= last) {
          visitor.visit(entry.term(), entry.index(), bytes.proto(entry));
          next = entry.index() + 1;
        }
      }
    }
  }
}
