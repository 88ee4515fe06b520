package io.sluice.maintenance.repository.core;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The chunks that a run lists in order to test the recorded listing: those whose first hexadecimal
 * digits have certain values. The names are random, so a sample finds any large loss at once.
 * Consecutive runs cover all values.
 *
 * @param digits 1 or 2
 * @param first the first of the values, which continue in cyclic order
 */
public record ListingSample(int digits, int first, int count) {
  /** So many objects are listed with one request. */
  public static final int PAGE_OBJECTS = 1_000;

  /**
   * Chooses the sample of a run.
   *
   * @param share the fraction of the objects that it must at least cover
   */
  public static ListingSample of(int objects, long run, double share) {
    int digits = objects <= 16 * PAGE_OBJECTS ? 1 : 2;
    int values = 1 << (4 * digits);
    int count = (int) Math.max(1, Math.min(values, Math.ceil(values * share)));
    return new ListingSample(digits, (int) (run * count % values), count);
  }

  /** Returns the beginnings of the names. */
  public List<String> prefixes() {
    return IntStream.range(first, first + count)
        .mapToObj(value -> HexFormat.of().toHexDigits((byte) value).substring(2 - digits))
        .map(text -> ObjectName.CHUNKS + text)
        .toList();
  }

  /** Returns whether a record and a listing show the same chunks within this sample. */
  public boolean agrees(Inventory recorded, Inventory listed) {
    Inventory expected = recorded.only(this::covers);
    Inventory found = listed.only(this::covers);
    return found.objects().equals(expected.objects()) && found.damaged().equals(expected.damaged());
  }

  private boolean covers(ObjectName chunk) {
    int value = (int) (chunk.id() >>> (Long.SIZE - 4 * digits));
    return Math.floorMod(value - first, 1 << (4 * digits)) < count;
  }
}
