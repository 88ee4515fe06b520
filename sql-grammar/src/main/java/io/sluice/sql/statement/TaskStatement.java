package io.sluice.sql.statement;

import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.stream.Collectors;

/** Statements that may run for hours, as background tasks, and those about such tasks. */
public sealed interface TaskStatement extends Statement {
  /** One that runs as a task. */
  sealed interface Run extends TaskStatement {
    /** Whether the answer is the task's number instead of its result. */
    boolean detached();

    /** The statement in normalized spelling: statements with equal texts do the same. */
    String text();
  }

  /** VERIFY PIPE name [WHERE condition] [DETACHED]. */
  record VerifyPipe(String name, TimeRange times, boolean detached) implements Run {
    @Override
    public String text() {
      return "VERIFY PIPE " + name + where(times);
    }
  }

  /** REPAIR PIPE name [FORCE] [WHERE condition] [DETACHED]. */
  record RepairPipe(String name, boolean force, TimeRange times, boolean detached) implements Run {
    @Override
    public String text() {
      return "REPAIR PIPE " + name + (force ? " FORCE" : "") + where(times);
    }
  }

  /** FETCH PIPE name WHERE condition [DETACHED]; the condition is a time range. */
  record FetchPipe(String name, TimeRange times, boolean detached) implements Run {
    @Override
    public String text() {
      return "FETCH PIPE " + name + " WHERE " + between(times);
    }
  }

  /**
   * SCRUB REGIONS, SCRUB REGION region, ... [ON LOCAL | ON CLUSTER] [DETACHED]: compares sealed
   * files with their checksums.
   *
   * @param regions empty for all
   * @param local only this DataNode
   */
  record Scrub(List<Integer> regions, boolean local, boolean detached) implements Run {
    @Override
    public String text() {
      return "SCRUB " + named(regions) + (local ? " ON LOCAL" : "");
    }
  }

  /**
   * REPAIR REGIONS, REPAIR REGION region, ... [FORCE] [DETACHED]: replaces corrupt files by what is
   * left of them.
   *
   * @param regions empty for all
   */
  record RepairRegions(List<Integer> regions, boolean force, boolean detached) implements Run {
    @Override
    public String text() {
      return "REPAIR " + named(regions) + (force ? " FORCE" : "");
    }
  }

  /**
   * RESTORE pattern, ... FROM BACKUP number [IN location] [WHERE condition] [INTO prefix]
   * [DETACHED].
   *
   * @param location empty for {@code backup_target}
   * @param prefix replaces {@code root} in every path
   */
  record Restore(
      List<List<String>> patterns,
      int backup,
      String location,
      TimeRange times,
      List<String> prefix,
      boolean detached)
      implements Run {
    @Override
    public String text() {
      return "RESTORE "
          + patterns.stream()
              .map(nodes -> String.join(".", nodes))
              .collect(Collectors.joining(", "))
          + " FROM BACKUP "
          + backup
          + (location.isEmpty() ? "" : " IN '" + location.replace("'", "''") + "'")
          + where(times)
          + (prefix.size() == 1 ? "" : " INTO " + String.join(".", prefix));
    }
  }

  /**
   * SHOW BACKUPS [IN location].
   *
   * @param location empty for {@code backup_target}
   */
  record ShowBackups(String location) implements TaskStatement {}

  /** SHOW TASKS: of all DataNodes. */
  record ShowAll() implements TaskStatement {}

  /** SHOW TASK number: what it found. */
  record Show(int task) implements TaskStatement {}

  /** STOP TASK number. */
  record Stop(int task) implements TaskStatement {}

  private static String where(TimeRange times) {
    return times.equals(TimeRange.ALL) ? "" : " WHERE " + between(times);
  }

  private static String between(TimeRange times) {
    return "time BETWEEN " + times.first() + " AND " + times.last();
  }

  private static String named(List<Integer> regions) {
    return regions.isEmpty()
        ? "REGIONS"
        : "REGION " + regions.toString().replaceAll("[\\[\\]]", "");
  }
}
