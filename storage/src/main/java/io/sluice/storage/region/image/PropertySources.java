package io.sluice.storage.region.image;

import io.sluice.common.sync.Source;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.SeriesProperties;
import java.util.List;
import java.util.function.Predicate;

/**
 * Where the properties of one series come from. {@link PropertyMerge} derives the visible
 * properties from this.
 *
 * @param own set by users of this cluster
 * @param received sent by pipes, the most recent first
 * @param skipped the first received property that cannot be shown; null if there is none
 */
public record PropertySources(SeriesProperties own, List<Received> received, Skipped skipped) {
  /** A tree node with its key, this record and its list. */
  private static final int SERIES_BYTES = 240;

  private static final int LAYER_BYTES = 120;
  private static final int CLUSTER_BYTES = 36;

  public PropertySources {
    received = List.copyOf(received);
  }

  /** Properties from a pipe. The route of the layer ends with the source's cluster. */
  public record Received(Source source, PropertyLayer layer) {}

  /** A received property that cannot be shown, with the reason for the sender's operator. */
  public record Skipped(Source source, String reason) {}

  PropertySources without(Predicate<Received> withdrawn) {
    return new PropertySources(own, received.stream().filter(withdrawn.negate()).toList(), skipped);
  }

  long heapBytes() {
    long bytes = SERIES_BYTES + HeapSizes.ofProperties(own);
    for (Received one : received) {
      bytes += LAYER_BYTES + (long) CLUSTER_BYTES * one.layer().route().clusters().size();
      bytes += HeapSizes.ofProperties(one.layer().properties());
    }
    return skipped == null ? bytes : bytes + HeapSizes.ofText(skipped.reason());
  }
}
