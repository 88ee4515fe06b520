package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Writes any FLOAT or DOUBLE values as TS_2DIFF. Decimals become their digits. The format lets a
 * page mark the other values, which keep their bit patterns.
 */
final class FractionPage {
  /** Takes the place of the number of decimal places if two bitmaps follow. */
  private static final int HAS_PATTERNS = Integer.MAX_VALUE - 1;

  private static final int SAMPLES = 7;

  /** A pattern among digits costs about as much as one more decimal place in this many values. */
  private static final int PATTERN_COST = 64;

  private final PointBatch page;
  private final long[] integers;
  private final BitSet marked = new BitSet();

  private FractionPage(PointBatch page) {
    this.page = page;
    this.integers = new long[page.count()];
  }

  static void encode(PointBatch page, PageBytes out) {
    new FractionPage(page).writeTo(out);
  }

  private void writeTo(PageBytes out) {
    int places = typicalPlaces();
    convert(places);
    if (places != DecimalPlaces.NONE && !marked.isEmpty()) {
      int cheapest = cheapestPlaces(places);
      if (cheapest != places) {
        places = cheapest;
        convert(places);
      }
    }
    if (!marked.isEmpty()) {
      var scaled = (BitSet) marked.clone();
      scaled.flip(0, page.count());
      int bitmapBytes = page.count() / Byte.SIZE + 1;
      out.unsignedVarInt(HAS_PATTERNS);
      out.unsignedVarInt(page.count());
      out.append(Arrays.copyOf(scaled.toByteArray(), bitmapBytes), bitmapBytes);
      out.append(Arrays.copyOf(marked.toByteArray(), bitmapBytes), bitmapBytes);
    }
    out.unsignedVarInt(places == DecimalPlaces.NONE ? 0 : places);
    UniformTwoDiff.encode(integers, integers.length, ValueEncoder.bitsOf(page), out);
  }

  /** Returns the median of the decimals in a sample, or none if it has several other values. */
  private int typicalPlaces() {
    int[] samples = new int[SAMPLES];
    int decimals = 0;
    Set<Long> others = new HashSet<>();
    for (int i = 0; i < SAMPLES; i++) {
      int index = i * (page.count() - 1) / (SAMPLES - 1);
      samples[i] = DecimalPlaces.of(page, index);
      if (samples[i] == DecimalPlaces.NONE) {
        others.add(ValueEncoder.pattern(page, index));
      } else {
        decimals++;
      }
    }
    Arrays.sort(samples);
    return others.size() > 2 ? DecimalPlaces.NONE : samples[decimals / 2];
  }

  private void convert(int places) {
    marked.clear();
    if (places == DecimalPlaces.NONE) {
      marked.set(0, integers.length);
      Arrays.setAll(integers, i -> ValueEncoder.pattern(page, i));
      return;
    }
    for (int i = 0; i < integers.length; i++) {
      integers[i] = DecimalPlaces.digits(page, i, places);
      if (integers[i] == DecimalPlaces.NO_DIGITS) {
        integers[i] = ValueEncoder.pattern(page, i);
        marked.set(i);
      }
    }
  }

  /** Weighs more places against the marked values. A repeated value costs nothing either way. */
  private int cheapestPlaces(int fewest) {
    int changes = (int) IntStream.range(0, integers.length).filter(this::isChange).count();
    int[] counts = new int[DecimalPlaces.NONE + 1];
    for (int i = marked.nextSetBit(0); i >= 0; i = marked.nextSetBit(i + 1)) {
      if (isChange(i)) {
        counts[DecimalPlaces.of(page, i)]++;
      }
      if (counts[DecimalPlaces.NONE] > changes / 8) {
        return DecimalPlaces.NONE;
      }
    }
    int cheapest = fewest;
    int saving = 0;
    for (int places = fewest + 1; places < DecimalPlaces.NONE; places++) {
      saving += counts[places] * PATTERN_COST - changes;
      if (saving > 0) {
        cheapest = places;
        saving = 0;
      }
    }
    return cheapest;
  }

  private boolean isChange(int index) {
    return index == 0 || integers[index] != integers[index - 1];
  }
}
