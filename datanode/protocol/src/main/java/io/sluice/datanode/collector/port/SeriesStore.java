package io.sluice.datanode.collector.port;

import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.StoredSamples;
import io.sluice.datanode.collector.core.Variable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The series of one collector. A write retries until it is durable, or until the collector stops.
 */
public interface SeriesStore {

  /** A point of {@code @sequence}. */
  record Receipt(long time, long sequence) {}

  /**
   * Writes a batch, and returns the variables whose values were rejected, with the causes.
   *
   * @param receipt of earlier batches
   * @param urgent whether the write must not wait to share a sync
   */
  Map<Variable, String> write(Batch batch, Optional<Receipt> receipt, boolean urgent)
      throws IOException;

  /** Returns the stored points that the lookups ask for. */
  List<Batch.Sample> read(List<StoredSamples.Lookup> lookups) throws IOException;

  /** Returns the latest sample of each variable that has one. */
  List<Batch.Sample> latest(List<Variable> variables) throws IOException;

  /** Notes that the operator has removed a variable from the selection, so its end is no fault. */
  void deselect(Variable variable);

  /** Writes points of {@code @online}. */
  void mark(SortedMap<Long, Boolean> online) throws IOException;

  /** Sets the units of those series that exist, and returns their variables. Thread-safe. */
  Set<Variable> setUnits(Map<Variable, String> units);
}
