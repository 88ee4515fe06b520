package io.sluice.datanode.continuous;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Continuous queries recompute every step of a counter that a new reading changes. */
class CounterSummariesTest {
  @ParameterizedTest
  @ValueSource(strings = {"RAW", "HOLD", "HOLD WHERE running"})
  void theResultsEqualTheQueryAfterEachReading(String clause, @TempDir Path folder)
      throws Exception {
    try (var db = new Summaries(folder)) {
      String from = " FROM root.r.meter " + clause;
      Summaries.Query query =
          db.create(
              "", "SELECT counter_increase(kwh) INTO root.s.d(kwh)" + from + " GROUP BY (10s)");
      db.run("INSERT INTO root.r.meter(time, running) VALUES (@0, true)");
      // The initial zero turns out to be false. So does the next one, when a late row precedes it.
      int now = 200;
      for (String row :
          List.of(
              "(@1, 0.0)",
              "(@21, 52000.0)",
              "(@41, 52003.0)",
              "(@55, 1.0), (@71, 0.0), (@91, 0.0), (@111, 52007.0)",
              "(@55, 52003.0)",
              "(@131, 99999.0)",
              "(@151, 52008.0)")) {
        db.run("INSERT INTO root.r.meter(time, kwh) VALUES " + row);
        now += 10;
        query.runAt(now);
      }
      assertThat(db.rows("SELECT kwh FROM root.s.d WHERE kwh != 0"))
          .containsExactly("40=3.0", "110=4.0", "150=1.0");

      var random = new Random(1);
      for (int left = 20; left > 0; left--) {
        int second = 2 + random.nextInt(now);
        db.run(
            random.nextInt(5) == 0
                ? "INSERT INTO root.r.meter(time, running) VALUES (@%d, false), (@%d, true)"
                    .formatted(second, second + 25)
                : "INSERT INTO root.r.meter(time, kwh) VALUES (@%d, %d.0)"
                    .formatted(
                        second,
                        random.nextInt(3) == 0
                            ? 33_000 * random.nextInt(4)
                            : 52_000 + random.nextInt(4)));
        now += 10;
        query.runAt(now);
        assertThat(db.rows("SELECT kwh FROM root.s.d"))
            .as("at second %d", now)
            .isEqualTo(
                db
                    .rows(
                        "SELECT counter_increase(kwh)%s GROUP BY ([@0, @%d), 10s)"
                            .formatted(from, now))
                    .stream()
                    .filter(row -> !row.endsWith("="))
                    .toList());
      }
    }
  }
}
