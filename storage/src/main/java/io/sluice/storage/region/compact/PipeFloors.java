package io.sluice.storage.region.compact;

import io.sluice.storage.region.entry.LogEntry;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What pipes still need of the regions led here. Thread-safe; must not block. */
public interface PipeFloors {
  /** For a node that does not know yet which pipes there are. */
  PipeFloors UNKNOWN = region -> Optional.empty();

  /**
   * The floor of each existing pipe, running or not; 0 for a pipe whose progress is unknown.
   *
   * @return empty while it is not known which pipes there are: nothing is to be merged then
   */
  Optional<List<PipeFloor>> of(UUID region);

  /** Returns the pipes that select the region's database. */
  default List<FreedRanges.Pipe> pipesOf(UUID region) {
    return List.of();
  }

  /** Returns whether the disk needs some of the region's delivered points to go. */
  default boolean isFreeing(UUID region) {
    return false;
  }

  /**
   * Returns the next order that frees delivered points. Unlike the other methods, it may read
   * files.
   */
  default Optional<LogEntry.FileOrder> nextFreeing(UUID region) {
    return Optional.empty();
  }

  /** Whether {@link #takeExcess} has an answer. */
  default boolean hasExcess(UUID region) {
    return false;
  }

  /**
   * Files of a region to remove though pipes have not sent them. The caller must remove them: there
   * is no further answer before the disk has been checked again.
   */
  default Optional<Excess> takeExcess(UUID region) {
    return Optional.empty();
  }
}
