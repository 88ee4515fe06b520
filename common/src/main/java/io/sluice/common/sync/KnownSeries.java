package io.sluice.common.sync;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;

/**
 * A Bloom filter of the paths of series, such as those that a receiver has. It includes every such
 * series, and about one in 100,000 of the others. Each filter has a seed of its own, so the next
 * one errs on other series. The bits are part of the sync protocol. Immutable.
 */
public final class KnownSeries {
  public static final KnownSeries NONE = of(new long[0], 0);

  private static final int BITS_PER_SERIES = 24;
  private static final int PROBES_MAX = 16;

  /** Fills three quarters of a frame. Above 260,000 series, the filter errs more often. */
  private static final int WORDS_MAX = 96 << 10;

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;
  private static final long PROBE_STEP = 0x9e3779b97f4a7c15L;

  private final long seed;
  private final int probes;
  private final long[] words;

  private KnownSeries(long seed, int probes, long[] words) {
    this.seed = seed;
    this.probes = probes;
    this.words = words;
  }

  /** Returns the filter of the series that have these values of {@link #hash}. */
  public static KnownSeries of(long[] hashes, long seed) {
    long count = Math.max(1, hashes.length);
    int words = (int) Math.min(WORDS_MAX, count * BITS_PER_SERIES / Long.SIZE + 1);
    long best = Math.round(Math.log(2) * words * Long.SIZE / (double) count);
    var known =
        new KnownSeries(seed, (int) Math.max(1, Math.min(PROBES_MAX, best)), new long[words]);
    for (long hash : hashes) {
      for (int probe = 0; probe < known.probes; probe++) {
        int bit = known.bit(hash, probe);
        known.words[bit / Long.SIZE] |= 1L << bit;
      }
    }
    return known;
  }

  /** Returns the 64-bit FNV-1a hash of a path's UTF-16 code units. */
  public static long hash(String path) {
    long hash = FNV_OFFSET;
    for (int i = 0; i < path.length(); i++) {
      hash = (hash ^ path.charAt(i)) * FNV_PRIME;
    }
    return hash;
  }

  /** Returns false only if the series is not among them. */
  public boolean mayInclude(String path) {
    long hash = hash(path);
    for (int probe = 0; probe < probes; probe++) {
      int bit = bit(hash, probe);
      if ((words[bit / Long.SIZE] & (1L << bit)) == 0) {
        return false;
      }
    }
    return true;
  }

  /** Uses the output function of SplitMix64. */
  private int bit(long hash, int probe) {
    long mixed = (hash ^ seed) + probe * PROBE_STEP;
    mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return (int) Long.remainderUnsigned(mixed ^ (mixed >>> 31), (long) words.length * Long.SIZE);
  }

  /** Writes the bytes that {@code docs/formats/sync-frames.md} describes. */
  public void write(DataOutput out) throws IOException {
    out.writeLong(seed);
    out.writeByte(probes);
    out.writeInt(words.length);
    for (long word : words) {
      out.writeLong(word);
    }
  }

  /** Reverses {@link #write}. */
  public static KnownSeries read(DataInput in) throws IOException {
    long seed = in.readLong();
    int probes = in.readUnsignedByte();
    int count = in.readInt();
    if (probes < 1 || probes > PROBES_MAX || count < 1 || count > WORDS_MAX) {
      throw new IOException(
          "a filter of series has %d probes and %d words".formatted(probes, count));
    }
    long[] words = new long[count];
    for (int i = 0; i < count; i++) {
      words[i] = in.readLong();
    }
    return new KnownSeries(seed, probes, words);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KnownSeries known
        && seed == known.seed
        && probes == known.probes
        && Arrays.equals(words, known.words);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(seed) ^ Arrays.hashCode(words);
  }

  @Override
  public String toString() {
    return "a filter of " + words.length + " words";
  }
}
