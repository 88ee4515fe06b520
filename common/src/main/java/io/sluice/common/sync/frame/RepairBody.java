package io.sluice.common.sync.frame;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.SyncBytes;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.sync.repair.RowsPart;
import io.sluice.common.time.TimeRange;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Types and bodies of the frames by which a receiver's corrupt file is restored from its sender.
 */
final class RepairBody {
  private static final int CORRUPT_WANTED = 0x21;
  private static final int REPAIR = 0x22;
  private static final int FORCED_REPAIR = 0x23;
  private static final int CORRUPT = 0x1F;
  private static final int REPAIRED = 0x20;
  private static final int UNSELECTED_WANTED = 0x43;
  private static final int UNSELECTED = 0x44;

  private static final int PATTERNS_MAX = 1_000;

  private RepairBody() {}

  /** 0 for a frame of another kind. */
  static int type(Frame frame) {
    if (frame instanceof Frame.CorruptWanted) {
      return CORRUPT_WANTED;
    } else if (frame instanceof Frame.Repair repair) {
      return repair.force() ? FORCED_REPAIR : REPAIR;
    } else if (frame instanceof Frame.CorruptFiles) {
      return CORRUPT;
    } else if (frame instanceof Frame.RepairAnswer) {
      return REPAIRED;
    } else if (frame instanceof Frame.UnselectedWanted) {
      return UNSELECTED_WANTED;
    } else if (frame instanceof Frame.Unselected) {
      return UNSELECTED;
    }
    return 0;
  }

  /** Writes nothing of a frame of another kind. */
  static void write(Frame frame, DataOutput out) throws IOException {
    if (frame instanceof Frame.CorruptWanted wanted) {
      DigestBody.write(wanted.asker(), out);
    } else if (frame instanceof Frame.Repair repair) {
      DigestBody.write(repair.asker(), out);
      write(repair.file(), out);
      write(repair.part(), out);
    } else if (frame instanceof Frame.CorruptFiles corrupt) {
      out.writeInt(corrupt.files().size());
      for (CorruptFile file : corrupt.files()) {
        write(file, out);
      }
    } else if (frame instanceof Frame.UnselectedWanted wanted) {
      DigestBody.write(wanted.asker(), out);
      write(wanted.file(), out);
      out.writeUTF(wanted.prefix().isNone() ? "" : wanted.prefix().toString());
      out.writeInt(wanted.patterns().size());
      for (PathPattern pattern : wanted.patterns()) {
        out.writeUTF(StoredPatterns.write(pattern));
      }
    } else if (frame instanceof Frame.Unselected unselected) {
      out.writeLong(unselected.series());
    } else if (frame instanceof Frame.RepairAnswer answer) {
      out.writeByte(answer.repaired().state().id());
      out.writeUTF(FrameBody.shortened(answer.repaired().text()));
    }
  }

  private static void write(CorruptFile file, DataOutput out) throws IOException {
    SyncBytes.write(out, file.region());
    out.writeLong(file.end());
    out.writeLong(file.lengthBytes());
    out.writeInt(file.crc32c());
    DigestBody.write(file.times(), out);
  }

  private static void write(RowsPart part, DataOutput out) throws IOException {
    out.writeLong(part.lengthBytes());
    out.writeInt(part.crc32c());
    out.writeLong(part.sentFromMs());
    out.writeLong(part.offset());
    byte[] bytes = new byte[part.bytes().remaining()];
    part.bytes().duplicate().get(bytes);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static boolean isFor(int type) {
    return type == CORRUPT_WANTED
        || type == REPAIR
        || type == FORCED_REPAIR
        || type == CORRUPT
        || type == REPAIRED
        || type == UNSELECTED_WANTED
        || type == UNSELECTED;
  }

  /**
   * @param type one {@link #isFor} is true of
   * @throws IOException for a body that breaks a rule
   */
  static Frame read(int type, DataInput in) throws IOException {
    try {
      return switch (type) {
        case CORRUPT_WANTED -> new Frame.CorruptWanted(DigestBody.readAsker(in));
        case REPAIR, FORCED_REPAIR -> {
          Frame.Asker asker = DigestBody.readAsker(in);
          CorruptFile file = readFile(in);
          yield new Frame.Repair(asker, file, readPart(in), type == FORCED_REPAIR);
        }
        case CORRUPT -> {
          List<CorruptFile> files = new ArrayList<>();
          int count = DigestBody.readCount(in, CorruptFile.NAMED_MAX);
          for (int i = 0; i < count; i++) {
            files.add(readFile(in));
          }
          yield new Frame.CorruptFiles(files);
        }
        case UNSELECTED_WANTED -> readUnselectedWanted(in);
        case UNSELECTED -> new Frame.Unselected(in.readLong());
        default -> {
          Repaired.State state = Repaired.State.ofId(in.readUnsignedByte());
          yield new Frame.RepairAnswer(new Repaired(state, in.readUTF()));
        }
      };
    } catch (IllegalArgumentException e) {
      throw new IOException(e);
    }
  }

  private static Frame readUnselectedWanted(DataInput in) throws IOException {
    Frame.Asker asker = DigestBody.readAsker(in);
    CorruptFile file = readFile(in);
    String prefix = in.readUTF();
    List<PathPattern> patterns = new ArrayList<>();
    for (int left = DigestBody.readCount(in, PATTERNS_MAX); left > 0; left--) {
      patterns.add(StoredPatterns.read(in.readUTF()));
    }
    return new Frame.UnselectedWanted(
        asker, file, prefix.isEmpty() ? PathPrefix.NONE : PathPrefix.parse(prefix), patterns);
  }

  private static CorruptFile readFile(DataInput in) throws IOException {
    UUID region = SyncBytes.readUuid(in);
    long end = in.readLong();
    long lengthBytes = in.readLong();
    int crc32c = in.readInt();
    TimeRange times = DigestBody.readSpan(in);
    return new CorruptFile(region, end, lengthBytes, crc32c, times);
  }

  private static RowsPart readPart(DataInput in) throws IOException {
    long lengthBytes = in.readLong();
    int crc32c = in.readInt();
    long sentFromMs = in.readLong();
    long offset = in.readLong();
    byte[] bytes = new byte[DigestBody.readCount(in, RowsPart.BYTES_MAX)];
    in.readFully(bytes);
    return new RowsPart(lengthBytes, crc32c, sentFromMs, offset, ByteBuffer.wrap(bytes));
  }
}
