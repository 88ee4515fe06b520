package io.sluice.ci;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Selects the classes that CI runs after {@code mvn verify} (ADR 91). */
public final class Shard {
  /** The allowance, in elapsed seconds. */
  public static final int SECONDS = 420;

  private static final int CORES = 2;
  private static final String ALWAYS = "io.sluice.it.containers.ReferencePageIT";

  private Shard() {}

  /**
   * Fills the allowance with changed tests, then with those of changed areas, then with others. The
   * commit decides among equals.
   */
  public static List<TestSource> select(
      List<TestSource> sources, TestDurations durations, Set<String> changedFiles, String commit) {
    Set<String> areas =
        changedFiles.stream()
            .flatMap(file -> ChangedAreas.of(file).stream())
            .collect(Collectors.toSet());
    Comparator<TestSource> order =
        Comparator.comparing((TestSource test) -> !test.name().equals(ALWAYS))
            .thenComparing(test -> !changedFiles.contains(test.path()))
            .thenComparing(test -> Collections.disjoint(test.tags(), areas))
            .thenComparing(
                test ->
                    UUID.nameUUIDFromBytes(
                        (commit + test.name()).getBytes(StandardCharsets.UTF_8)));
    List<TestSource> selected = new ArrayList<>();
    for (TestSource test :
        sources.stream().filter(source -> source.runsIn(Stage.SHARD)).sorted(order).toList()) {
      selected.add(test);
      if (seconds(selected, durations) > SECONDS) {
        selected.remove(test);
      }
    }
    return selected;
  }

  /** Returns whether a class fits beside the one that always runs. */
  public static boolean canSelect(
      TestSource test, List<TestSource> sources, TestDurations durations) {
    return seconds(
            sources.stream()
                .filter(source -> source.equals(test) || source.name().equals(ALWAYS))
                .toList(),
            durations)
        <= SECONDS;
  }

  /** Process tests run side by side. The others may not, or may each use all cores. */
  private static long seconds(List<TestSource> tests, TestDurations durations) {
    Map<Boolean, IntSummaryStatistics> groups =
        tests.stream()
            .collect(
                Collectors.partitioningBy(
                    TestSource::startsProcesses,
                    Collectors.summarizingInt(
                        test -> durations.seconds(test.name(), Stage.SHARD))));
    IntSummaryStatistics processes = groups.get(true);
    return groups.get(false).getSum() + Math.max(processes.getMax(), processes.getSum() / CORES);
  }
}
