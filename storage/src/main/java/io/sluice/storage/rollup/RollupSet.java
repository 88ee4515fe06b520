package io.sluice.storage.rollup;

import io.sluice.storage.region.SealedFile;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The rollups of one region at one moment. Immutable. */
public final class RollupSet {
  static final RollupSet EMPTY = new RollupSet(List.of());

  private final List<Rollup> rollups;

  /** Ascending. */
  private final long[] fingerprints;

  /**
   * For each fingerprint, the position of its rollup times {@link Rollup#INPUTS_MAX}, plus its
   * input.
   */
  private final int[] places;

  /** Where a TsFile is described. */
  public record Place(Rollup rollup, int input) {}

  /**
   * After a crash, two rollups can describe the same file. The one with more inputs is then used.
   */
  RollupSet(List<Rollup> all) {
    rollups = all.stream().sorted(Comparator.comparingInt(Rollup::inputCount)).toList();
    fingerprints =
        rollups.stream()
            .flatMapToLong(
                one -> IntStream.range(0, one.inputCount()).mapToLong(one::fingerprintOf))
            .sorted()
            .toArray();
    places = new int[fingerprints.length];
    for (int i = 0; i < rollups.size(); i++) {
      for (int input = 0; input < rollups.get(i).inputCount(); input++) {
        places[Arrays.binarySearch(fingerprints, rollups.get(i).fingerprintOf(input))] =
            i * Rollup.INPUTS_MAX + input;
      }
    }
  }

  public List<Rollup> all() {
    return rollups;
  }

  /** Returns the place of a file, or null if no intact rollup describes it. */
  public Place placeOf(SealedFile file) {
    int found = Arrays.binarySearch(fingerprints, Rollup.fingerprint(file));
    Rollup rollup = found < 0 ? null : rollups.get(places[found] / Rollup.INPUTS_MAX);
    return rollup == null || rollup.isDamaged()
        ? null
        : new Place(rollup, places[found] % Rollup.INPUTS_MAX);
  }
}
