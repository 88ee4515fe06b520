package io.sluice.common.continuous;

import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What a continuous query knows about its stored results, from feature level 5 on. All times are
 * timestamps.
 *
 * @param regions those that it reads or writes
 * @param departed the deleted databases that it has read, oldest first
 * @param excluded series that it does not read because they depend on its results
 * @param request what the next run must compute again
 */
public record ResultState(
    Stage stage,
    Map<UUID, Region> regions,
    List<Departed> departed,
    SkippedWindows skipped,
    List<PathPattern> excluded,
    Optional<Recomputation> request) {
  /** The state of a query that an earlier version has created. */
  public static final ResultState INHERITED = initial(Stage.INHERITED);

  public static final ResultState CREATED = initial(Stage.CREATED);

  private static final int DEPARTED_MAX = 128;
  private static final int EXCLUDED_MAX = 64;

  /** The names are stored. */
  public enum Stage {
    /** The results of an earlier version have not been compared with their rows yet. */
    INHERITED,
    /** The query has not run. */
    CREATED,
    RUNNING
  }

  /**
   * What the query remembers of a region, whose own records are deleted with its database.
   *
   * @param rows contains the timestamps of all rows that it has read
   * @param firstIndex the region's log index when the query first saw it
   */
  public record Region(String database, TimeRange rows, long firstIndex) {}

  /**
   * A deleted database.
   *
   * @param database {@code root} for several
   * @param until the windows that end by this time can contain its rows
   */
  public record Departed(String database, TimeRange rows, long until) {
    public Departed with(Departed other) {
      return new Departed(
          database.equals(other.database) ? database : "root",
          rows.span(other.rows),
          Math.max(until, other.until));
    }
  }

  /** A pending RECOMPUTE CONTINUOUS QUERY. */
  public record Recomputation(TimeRange times, boolean force) {}

  /** Limits the size. */
  public ResultState {
    regions = Collections.unmodifiableMap(new TreeMap<>(regions));
    List<Departed> kept = new ArrayList<>(departed);
    while (kept.size() > DEPARTED_MAX) {
      Departed oldest = kept.remove(0);
      kept.set(0, oldest.with(kept.get(0)));
    }
    departed = List.copyOf(kept);
    excluded = excluded.stream().limit(EXCLUDED_MAX).toList();
  }

  private static ResultState initial(Stage stage) {
    return new ResultState(
        stage, Map.of(), List.of(), SkippedWindows.NONE, List.of(), Optional.empty());
  }

  public ResultState with(Recomputation wanted) {
    return new ResultState(stage, regions, departed, skipped, excluded, Optional.of(wanted));
  }
}
