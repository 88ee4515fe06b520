package io.sluice.datanode.pipe.plan;

import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.image.OmittedSeries;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The series whose delivered points may not be freed. It is a view, because they can be very many.
 */
public final class KeptSeries extends AbstractSet<SeriesKey> {
  private final Set<SeriesKey> named;
  private final List<OmittedSeries> omitted;

  /**
   * Creates the view.
   *
   * @param named series that have come from a receiver, or of which it keeps other times
   * @param omitted for each pipe
   */
  KeptSeries(Set<SeriesKey> named, List<OmittedSeries> omitted) {
    this.named = named;
    this.omitted = omitted;
  }

  /** Returns at least the series that only one of the two sets has. */
  public Stream<SeriesKey> changedSince(KeptSeries before) {
    if (omitted.size() != before.omitted.size() || !named.equals(before.named)) {
      return Stream.concat(stream(), before.stream());
    }
    return IntStream.range(0, omitted.size())
        .boxed()
        .flatMap(pipe -> omitted.get(pipe).changedSince(before.omitted.get(pipe)));
  }

  @Override
  public boolean contains(Object series) {
    return series instanceof SeriesKey key && isKept(key, omitted.size());
  }

  private boolean isKept(SeriesKey key, int byPipes) {
    return named.contains(key) || omitted.stream().limit(byPipes).anyMatch(one -> one.holds(key));
  }

  @Override
  public boolean isEmpty() {
    return named.isEmpty() && omitted.stream().allMatch(one -> one.heldCount() == 0);
  }

  @Override
  public Stream<SeriesKey> stream() {
    return Stream.concat(
        named.stream(),
        IntStream.range(0, omitted.size())
            .boxed()
            .flatMap(
                pipe ->
                    omitted
                        .get(pipe)
                        .held()
                        .map(QuarantinedSeries::key)
                        .filter(key -> !isKept(key, pipe))));
  }

  @Override
  public Iterator<SeriesKey> iterator() {
    return stream().iterator();
  }

  @Override
  public int size() {
    return (int) stream().count();
  }
}
