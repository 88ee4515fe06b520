package io.sluice.datanode.replication.raft;

import io.sluice.common.raft.log.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.util.SizeInBytes;

/**
 * Ratis's settings, of which one is each log's own: the direct memory it keeps to write from, which
 * has to hold its largest entry. That is small, unless the log has entries of before 0.2, which
 * were up to 4 MiB.
 *
 * <p>Ratis reads the two settings below when it opens a log, on the thread that has initialized the
 * region's state machine just before. Whoever feeds other members reads them on other threads: from
 * those any entry may be sent.
 */
public final class LogBuffers extends RaftProperties {
  /** Direct memory of a log whose entries are all small. */
  public static final int SMALL_BYTES = 128 << 10;

  /** Largest entry that fits, with length and checksum around it. */
  static final int SMALL_ENTRY_BYTES_MAX = SMALL_BYTES - 8;

  private static final int LARGE_ENTRY_BYTES_MAX = (4 << 20) + (64 << 10);

  /** Direct memory of a log with larger entries. */
  public static final int LARGE_BYTES = LARGE_ENTRY_BYTES_MAX + (64 << 10);

  static final int FILE_HEADER_BYTES = 8;
  static final int CHECKSUM_BYTES = 4;
  private static final int READ_BYTES = 64 << 10;

  /** Longest length of an entry, as protobuf writes it. */
  private static final int LENGTH_BYTES_MAX = 5;

  private final ThreadLocal<Boolean> opensSmall = ThreadLocal.withInitial(() -> false);

  /** This thread opens a log next. */
  void opening(boolean largeEntries) {
    opensSmall.set(!largeEntries);
  }

  @Override
  public SizeInBytes getSizeInBytes(String name, SizeInBytes otherwise) {
    boolean small = opensSmall.get();
    return switch (name) {
      case Log.WRITE_BUFFER_SIZE_KEY -> SizeInBytes.valueOf(small ? SMALL_BYTES : LARGE_BYTES);
      case Log.Appender.BUFFER_BYTE_LIMIT_KEY ->
          SizeInBytes.valueOf(small ? SMALL_ENTRY_BYTES_MAX : LARGE_ENTRY_BYTES_MAX);
      default -> super.getSizeInBytes(name, otherwise);
    };
  }

  /** Whether a group's log has an entry that a small buffer does not hold. */
  static boolean needsLarge(Path groupFolder) throws IOException {
    for (Segment segment : Segment.of(groupFolder)) {
      Path log = segment.file();
      if (Files.size(log) > SMALL_ENTRY_BYTES_MAX && hasLargeEntry(log)) {
        return true;
      }
    }
    return false;
  }

  /** Goes from length to length; a corrupt file is for Ratis to find. */
  private static boolean hasLargeEntry(Path log) throws IOException {
    try (FileChannel channel = FileChannel.open(log, StandardOpenOption.READ)) {
      ByteBuffer block = ByteBuffer.allocate(READ_BYTES).limit(0);
      long blockStart = 0;
      long at = FILE_HEADER_BYTES;
      long end = channel.size();
      while (at < end) {
        if (at + LENGTH_BYTES_MAX > blockStart + block.limit()) {
          blockStart = at;
          channel.read(block.clear(), at);
          block.flip();
        }
        block.position((int) (at - blockStart));
        long length = readLength(block);
        if (length <= 0) {
          return false; // zeros behind the last entry
        }
        long next = blockStart + block.position() + length + CHECKSUM_BYTES;
        // When Ratis reads an entry, its length and checksum count against the limit.
        if (next - at > SMALL_ENTRY_BYTES_MAX && next <= end) {
          return true;
        }
        at = next;
      }
      return false;
    }
  }

  /** Seven bits a byte, the lowest first; 0 when there is none. */
  private static long readLength(ByteBuffer in) {
    long length = 0;
    for (int shift = 0; in.hasRemaining() && shift < 7 * LENGTH_BYTES_MAX; shift += 7) {
      byte bits = in.get();
      length |= (bits & 0x7FL) << shift;
      if (bits >= 0) {
        return length;
      }
    }
    return 0;
  }
}
