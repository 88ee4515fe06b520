package io.sluice.storage.region.image;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * The sampling of one device's series, in eight bytes for each. It can have series that do not
 * exist, because a pipe sends their sampling independently of their points. Immutable.
 */
public final class SamplingTable {
  static final SamplingTable EMPTY = new SamplingTable(new String[0], new SamplingLayers[0], 0);

  /** The table, its arrays, and its entry in {@link Samplings}. */
  private static final int TABLE_BYTES = 100;

  private static final int ENTRY_BYTES = 8;
  private static final int LAYERS_BYTES = 160;
  private static final int CLUSTER_BYTES = 36;

  /** In ascending order. The strings are those of the schema. */
  private final String[] measurements;

  /** Equal elements usually share one object. */
  private final SamplingLayers[] layers;

  private final long heapBytes;

  private SamplingTable(String[] measurements, SamplingLayers[] layers, long heapBytes) {
    this.measurements = measurements;
    this.layers = layers;
    this.heapBytes = heapBytes;
  }

  public SamplingLayers of(String measurement) {
    int position = Arrays.binarySearch(measurements, measurement);
    return position < 0 ? SamplingLayers.NONE : layers[position];
  }

  /** Returns the measurements in ascending order. */
  public List<String> measurements() {
    return Collections.unmodifiableList(Arrays.asList(measurements));
  }

  long heapBytes() {
    return heapBytes;
  }

  /**
   * Returns a table with some entries replaced.
   *
   * @param specs the series of the device that exist. Others keep only what a pipe has sent.
   */
  SamplingTable with(String device, List<String> changed, SamplingLayers now, SpecTable specs) {
    String[] added =
        changed.stream().distinct().sorted().map(String::intern).toArray(String[]::new);
    SamplingLayers shared = Arrays.stream(layers).filter(now::equals).findFirst().orElse(now);
    List<String> names = new ArrayList<>(measurements.length + added.length);
    List<SamplingLayers> kept = new ArrayList<>(measurements.length + added.length);
    // Hashing by identity is much faster, and leaves few objects to compare.
    Set<SamplingLayers> objects = Collections.newSetFromMap(new IdentityHashMap<>());
    long bytes = TABLE_BYTES;
    int old = 0;
    int fresh = 0;
    while (old < measurements.length || fresh < added.length) {
      boolean takesOld =
          fresh == added.length
              || (old < measurements.length && measurements[old].compareTo(added[fresh]) < 0);
      String name = takesOld ? measurements[old] : added[fresh++];
      SamplingLayers one = takesOld ? layers[old] : shared;
      if (old < measurements.length && measurements[old].equals(name)) {
        old++;
      }
      boolean exists = specs.get(name) != null;
      if (exists || !one.route().isHere()) {
        SamplingLayers stored = exists ? one : one.onlyReceived();
        names.add(name);
        kept.add(stored);
        objects.add(stored);
        bytes += ENTRY_BYTES + (exists ? 0 : HeapSizes.ofText(name));
      }
    }
    for (SamplingLayers one : Set.copyOf(objects)) {
      bytes += LAYERS_BYTES + (long) CLUSTER_BYTES * one.route().clusters().size();
    }
    return names.isEmpty()
        ? EMPTY
        : new SamplingTable(
            names.toArray(String[]::new),
            kept.toArray(SamplingLayers[]::new),
            bytes + HeapSizes.ofText(device));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SamplingTable table
        && Arrays.equals(measurements, table.measurements)
        && Arrays.equals(layers, table.layers);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(measurements) + Arrays.hashCode(layers);
  }
}
