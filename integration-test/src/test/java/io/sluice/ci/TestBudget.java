package io.sluice.ci;

import io.sluice.it.Build;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The commands that the scripts in {@code .ci} run. */
public final class TestBudget {
  private TestBudget() {}

  /**
   * Takes {@code shard COMMIT} with the changed files on standard input, or {@code report} or
   * {@code record} with a stage and its start in epoch seconds.
   */
  public static void main(String[] arguments) throws Exception {
    switch (arguments[0]) {
      case "shard" -> printShard(arguments[1]);
      case "record" ->
          record(Stage.valueOf(arguments[1]), secondsSince(arguments[2], TestBudget::isComplete));
      case "report" ->
          report(Stage.valueOf(arguments[1]), secondsSince(arguments[2], report -> true));
      default -> throw new IllegalArgumentException("Unknown command: " + arguments[0]);
    }
  }

  private static void printShard(String commit) throws Exception {
    Set<String> changed =
        new String(System.in.readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .collect(Collectors.toSet());
    Shard.select(TestSource.all(), TestDurations.read(), changed, commit)
        .forEach(System.out::println);
  }

  private static Map<String, Integer> secondsSince(String start, Predicate<TestReport> counts)
      throws Exception {
    return TestReport.writtenSince(Build.root(), Instant.ofEpochSecond(Long.parseLong(start)))
        .stream()
        .filter(counts)
        .collect(Collectors.toMap(TestReport::name, TestReport::seconds, Math::max, TreeMap::new));
  }

  private static void record(Stage stage, Map<String, Integer> measured) throws Exception {
    Files.writeString(
        TestDurations.file(), TestDurations.read().textWith(TestSource.all(), stage, measured));
  }

  private static void report(Stage stage, Map<String, Integer> measured) throws Exception {
    TestDurations durations = TestDurations.read();
    measured.forEach(
        (name, seconds) -> {
          if (durations.isFarExceeded(name, stage, seconds)) {
            System.out.printf(
                "SLOW: %s took %d s, but has %d s in .ci/durations%n",
                name, seconds, durations.seconds(name, stage));
          }
        });
  }

  private static boolean isComplete(TestReport report) {
    if (!report.passed()) {
      System.out.println("NOT MEASURED: a test of " + report.name() + " failed or was skipped.");
    }
    return report.passed();
  }
}
