package io.sluice.storage.region;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Hashes of points that pipes have delivered, oldest first. Immutable. */
public final class Fingerprints {
  public static final Fingerprints NONE = new Fingerprints(LongStream.empty());

  /** Bounds their heap to 256 KiB for each region. */
  private static final int KEPT_MAX = 1 << 15;

  private final long[] hashes;

  public Fingerprints(LongStream hashes) {
    this.hashes = hashes.toArray();
  }

  /**
   * Hashes a point. A number keeps its hash if its series is widened. The result is stored, so it
   * must not change.
   */
  public static long of(UUID sender, SeriesKey series, long time, Object value) {
    byte[] content;
    if (value instanceof Binary text) {
      content = text.getValues();
    } else if (ExactConversion.value(TSDataType.DOUBLE, value) instanceof Double number) {
      content = ByteBuffer.allocate(Double.BYTES).putDouble(number).array();
    } else {
      content = value.toString().getBytes(UTF_8);
    }
    byte[] place = (sender + " " + time + " " + series.path() + "\0").getBytes(UTF_8);
    UUID hash =
        UUID.nameUUIDFromBytes(
            ByteBuffer.allocate(place.length + content.length).put(place).put(content).array());
    return hash.getMostSignificantBits() ^ hash.getLeastSignificantBits();
  }

  public int size() {
    return hashes.length;
  }

  public LongStream stream() {
    return Arrays.stream(hashes);
  }

  /** Returns a fast test of membership. Keep it for repeated use. */
  public LongPredicate lookup() {
    long[] sorted = stream().sorted().toArray();
    return hash -> Arrays.binarySearch(sorted, hash) >= 0;
  }

  Fingerprints with(Fingerprints added) {
    return added.size() == 0
        ? this
        : new Fingerprints(
            LongStream.concat(stream(), added.stream())
                .skip(Math.max(0, size() + added.size() - KEPT_MAX)));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Fingerprints those && Arrays.equals(hashes, those.hashes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(hashes);
  }

  @Override
  public String toString() {
    return size() + " fingerprints";
  }
}
