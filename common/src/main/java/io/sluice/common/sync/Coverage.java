package io.sluice.common.sync;

import io.sluice.common.path.PatternSet;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * The points of a region that a pipe delivers (ADR 74). Paths and timestamps are the sender's.
 *
 * @param database the name of the sender's database with the prefix, as in HELLO
 * @param quarantined the paths of selected series that are not sent, in ascending order
 * @param basis the newest log entry that may have removed points without the receiver's knowledge.
 *     A sender that is restored to an earlier index has points that this coverage wrongly includes.
 */
public record Coverage(
    PathPrefix prefix,
    String database,
    PipeSelection selection,
    List<String> quarantined,
    long basis) {
  /** A larger coverage is neither sent nor stored. */
  public static final int BYTES_MAX = 128 << 10;

  public Coverage {
    quarantined = List.copyOf(quarantined);
  }

  /**
   * Returns the covered times of a series by its path at the receiver. Keep it for repeated use.
   */
  public Function<String, TimeRange> times() {
    PatternSet selected = selection.series();
    Set<String> excluded = Set.copyOf(quarantined);
    return pathAtReceiver -> {
      String path = prefix.unmap(pathAtReceiver);
      return selected.matches(path) && !excluded.contains(path)
          ? selection.times()
          : TimeRange.NONE;
    };
  }

  /** Returns this coverage with the timestamps of a finer receiver. */
  Coverage toFine(TimeScale scale) {
    return new Coverage(
        prefix,
        database,
        new PipeSelection(selection.patterns(), scale.toFine(selection.times())),
        quarantined,
        basis);
  }

  /** Returns a hash by which a sender recognizes the coverage that a receiver has. */
  public UUID fingerprint() {
    return UUID.nameUUIDFromBytes(bytes());
  }

  /** Returns the bytes that {@code docs/formats/sync-state.md} describes. */
  public byte[] bytes() {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      writeTexts(out, prefix.nodes());
      out.writeUTF(database);
      writeTexts(out, StoredPatterns.write(selection.patterns()));
      out.writeLong(selection.times().first());
      out.writeLong(selection.times().last());
      writeTexts(out, quarantined);
      out.writeLong(basis);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Reverses {@link #bytes}. */
  public static Coverage read(DataInput in) throws IOException {
    try {
      return new Coverage(
          new PathPrefix(readTexts(in)),
          in.readUTF(),
          new PipeSelection(
              StoredPatterns.read(readTexts(in)), new TimeRange(in.readLong(), in.readLong())),
          readTexts(in),
          in.readLong());
    } catch (IllegalArgumentException e) {
      throw new IOException("a coverage has an illegal path pattern", e);
    }
  }

  private static void writeTexts(DataOutput out, List<String> texts) throws IOException {
    out.writeShort(texts.size());
    for (String text : texts) {
      out.writeUTF(text);
    }
  }

  private static List<String> readTexts(DataInput in) throws IOException {
    List<String> texts = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      texts.add(in.readUTF());
    }
    return texts;
  }
}
