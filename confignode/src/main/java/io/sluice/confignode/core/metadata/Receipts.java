package io.sluice.confignode.core.metadata;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** The fingerprints of the latest changes that one stream of an IoTDB sender brought. Immutable. */
public final class Receipts {
  /** The number of fingerprints that a stream keeps. It is part of how records are replayed. */
  public static final int FINGERPRINTS_MAX = 1_024;

  static final Receipts NONE = new Receipts(0, new long[0]);

  private final long updatedAtMs;

  /** Oldest first. */
  private final long[] fingerprints;

  private Receipts(long updatedAtMs, long[] fingerprints) {
    this.updatedAtMs = updatedAtMs;
    this.fingerprints = fingerprints;
  }

  /** Returns when the last fingerprint was added. */
  public long updatedAtMs() {
    return updatedAtMs;
  }

  /** Returns the number of fingerprints. */
  public int size() {
    return fingerprints.length;
  }

  /** Returns whether the change with this fingerprint has been applied. */
  public boolean contains(long fingerprint) {
    return LongStream.of(fingerprints).anyMatch(stored -> stored == fingerprint);
  }

  List<Long> fingerprints() {
    return LongStream.of(fingerprints).boxed().toList();
  }

  Receipts with(List<Long> added, long atMs) {
    return new Receipts(
        atMs,
        LongStream.concat(LongStream.of(fingerprints), added.stream().mapToLong(Long::longValue))
            .skip(Math.max(0, size() + added.size() - FINGERPRINTS_MAX))
            .toArray());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Receipts receipts
        && updatedAtMs == receipts.updatedAtMs
        && Arrays.equals(fingerprints, receipts.fingerprints);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(fingerprints);
  }
}
