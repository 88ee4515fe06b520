package io.sluice.ci;

import io.sluice.it.Build;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The commands that the scripts in {@code .ci} run. */
public final class TestBudget {
  private TestBudget() {}

  /**
   * Takes {@code shard COMMIT} with the changed files on standard input, or {@code report} or
   * {@code record} with a stage and its start in epoch seconds.
   */
  public static void main(String[] arguments) throws Exception {
    TestDurations durations = TestDurations.read();
    if (arguments[0].equals("shard")) {
      Set<String> changed =
          new String(System.in.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .collect(Collectors.toSet());
      Shard.select(TestSource.all(), durations, changed, arguments[1]).forEach(System.out::println);
      return;
    }
    Stage stage = Stage.valueOf(arguments[1]);
    Map<String, Integer> measured =
        TestReport.writtenSince(Build.root(), Instant.ofEpochSecond(Long.parseLong(arguments[2])))
            .stream()
            .filter(report -> !arguments[0].equals("record") || isComplete(report))
            .collect(
                Collectors.toMap(TestReport::name, TestReport::seconds, Math::max, TreeMap::new));
    if (arguments[0].equals("record")) {
      Files.writeString(
          TestDurations.file(), durations.textWith(TestSource.all(), stage, measured));
      return;
    }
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
