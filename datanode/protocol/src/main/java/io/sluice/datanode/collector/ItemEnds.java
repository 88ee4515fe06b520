package io.sluice.datanode.collector;

import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.ClockOffsets;
import io.sluice.datanode.collector.core.Recorder;
import io.sluice.datanode.collector.core.StoredSamples;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.search.SearchResult;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Marks the series of items that end. If the ID of an item has passed to another variable, the
 * values since the last search may be those of that variable, so they are marked as well.
 */
record ItemEnds(CollectorContext context, AddressSpace space, Recorder recorder) {
  private static final int POINTS_PER_WRITE = 10_000;

  /**
   * Writes the marks of items that a search has not confirmed.
   *
   * @param ended the items after which values are missing
   * @param doubted the items whose IDs had to keep their meaning until now
   */
  void mark(List<Subscription.Item> ended, List<Subscription.Item> doubted, SearchResult result)
      throws IOException {
    List<Subscription.Item> moved =
        doubted.stream().filter(item -> !item.isOrphaned() && result.disproves(item)).toList();
    Iterator<AddressSpace.Listing> nodes =
        space.describe(moved.stream().map(item -> item.variable().nodeId()).toList()).iterator();
    for (Subscription.Item item : moved) {
      if (!nodes.next().nodes().isEmpty()) {
        distrust(item);
      }
    }
    var marks = new Batch();
    for (Subscription.Item item : ended) {
      boolean selected = result.selects(item);
      // A variable that is still selected may have failed at any time since the last search.
      long from = selected ? unverifiedFrom(item) : recorder.settled() - recorder.lagOf(item);
      for (Variable variable : item.series()) {
        if (!selected) {
          context.series().deselect(variable);
        }
        marks.holes().add(new Batch.Hole(variable, from, horizon()));
      }
    }
    write(marks);
  }

  private long unverifiedFrom(Subscription.Item item) {
    long verified = recorder.progress().verifiedAt();
    // The progress of version 0.5.0 lacks this time.
    verified =
        verified == Ticks.NONE
            ? recorder.settled() - MonitoredItems.SEARCH_INTERVAL_MS * Ticks.MS
            : verified;
    long lag = recorder.lagOf(item);
    return lag > 0
        ? verified - lag
        : Math.max(verified, item.since() + Ticks.step(context.precision()));
  }

  private long horizon() {
    return recorder.now() + ClockOffsets.TOLERANCE;
  }

  private void distrust(Subscription.Item item) throws IOException {
    context.status().reassigned(item.variable());
    for (Variable variable : item.series()) {
      long from = unverifiedFrom(item);
      var marks = new Batch();
      // The value that was valid then has not been confirmed since.
      marks.samples().add(Batch.Sample.ofQuality(variable, from, Quality.STALE));
      List<Batch.Sample> points;
      do {
        points =
            context
                .series()
                .read(
                    List.of(new StoredSamples.Lookup(variable, from, horizon(), POINTS_PER_WRITE)));
        for (Batch.Sample point : points) {
          marks.samples().add(Batch.Sample.ofQuality(variable, point.time(), Quality.STALE));
          from = point.time() + Ticks.step(context.precision());
        }
        write(marks);
        marks = new Batch();
      } while (points.size() == POINTS_PER_WRITE);
    }
  }

  private void write(Batch marks) throws IOException {
    if (!marks.samples().isEmpty() || !marks.holes().isEmpty()) {
      context
          .status()
          .stored(marks, context.series().write(marks, Optional.empty(), /* urgent= */ true));
    }
  }
}
