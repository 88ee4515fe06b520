package io.sluice.datanode.query.plan;

import io.sluice.common.path.PathPattern;
import io.sluice.datanode.query.aggregate.Reach;
import io.sluice.storage.point.SeriesKey;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The series from which a column of aggregates is computed.
 *
 * @param groups patterns of series that are combined, however many of them exist
 */
public record Lineage(List<Term> terms, List<PathPattern> groups) {

  /**
   * One call of an aggregate function.
   *
   * @param series those of its arguments and of the WHERE clause
   */
  public record Term(Set<SeriesKey> series, List<Reach> reaches, Role role) {
    public boolean recordsGaps() {
      return role == Role.GAPS;
    }
  }

  /** How a term uses its series. */
  public enum Role {
    POINTS,
    /** Their values hold for as long as their senders are complete. */
    HELD,
    /** They only say when other series are unknown. */
    GAPS
  }

  /** Returns all series without duplicates, except for those that record gaps. */
  public List<SeriesKey> series() {
    return terms.stream()
        .filter(term -> !term.recordsGaps())
        .flatMap(term -> term.series().stream())
        .distinct()
        .toList();
  }

  /** Returns whether a result can contain the rows of several series. */
  public boolean combinesSeries() {
    return !groups.isEmpty() || series().size() > 1;
  }

  public Stream<Reach> reaches() {
    return terms.stream().flatMap(term -> term.reaches().stream());
  }
}
