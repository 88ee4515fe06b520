package io.sluice.confignode.senders;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.ProblemCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates weeks of a site with nights, weekends, rare senders, restarts and outages. Machines
 * fail at random, and both the missed and the false problems are counted.
 */
@Tag("fleet")
class FleetWeeksTest {
  private static final long MINUTE_MS = 60_000;
  private static final long HOUR_MS = 60 * MINUTE_MS;
  private static final int DAYS = 21;

  /** A tenth of a day's heartbeats, without their packet headers. */
  private static final long BYTES_PER_DAY_MAX = 2_880 * 48 / 10;

  private static final Set<ProblemCode> OF_DEVICES =
      Set.of(ProblemCode.DEVICE_STOPPED, ProblemCode.DATA_STOPPED, ProblemCode.SERIES_STOPPED);

  private final WatchedFleet fleet = new WatchedFleet(1);
  private final WatchedFleet.Edge edge = fleet.edges.get(0);
  private final SimulatedNode node = edge.addNode();
  private final List<Machine> machines = new ArrayList<>();
  private final List<Failure> failures = new ArrayList<>();
  private Random random;
  private boolean shift;
  private boolean daytime;

  private record Failure(String device, long fromMs, long untilMs) {}

  private final class Machine {
    final String path;
    final BooleanSupplier works;
    final LongSupplier pauseMs;

    /** 0 unless the test lets it fail. */
    final long periodMs;

    long nextMs;
    long brokenUntilMs;

    Machine(String name, BooleanSupplier works, LongSupplier pauseMs, long periodMs) {
      this.path = "root.plant." + name;
      this.works = works;
      this.pauseMs = pauseMs;
      this.periodMs = periodMs;
      machines.add(this);
    }

    void run() {
      if (fleet.nowMs >= nextMs) {
        nextMs = fleet.nowMs + pauseMs.getAsLong();
        // One message in a thousand is lost.
        if (works.getAsBoolean() && fleet.nowMs >= brokenUntilMs && random.nextInt(1_000) > 0) {
          node.store(path, fleet.nowMs, "value", random.nextInt(100), "state", 1);
        }
      }
    }
  }

  private void addPeriodic(String name, BooleanSupplier works, long periodMs) {
    new Machine(name, works, () -> periodMs + random.nextInt(500), periodMs);
  }

  private void addRandom(String name, BooleanSupplier works, long meanMs) {
    new Machine(name, works, () -> (long) (random.nextExponential() * (double) meanMs), 0);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyFailureIsReportedAndNothingElse(long seed) throws StatusException {
    random = new Random(seed);
    fleet.surveySeconds = 10;
    fleet.createHours("shifts", "site*", "root.*.plant.line*", "mon-fri 06:10-21:50", 0);
    for (long seconds : List.of(1L, 5L, 60L, 300L)) {
      addPeriodic("line" + seconds, () -> shift, seconds * 1_000);
      addPeriodic("tank" + seconds, () -> true, seconds * 1_000);
    }
    addPeriodic("meter", () -> true, HOUR_MS);
    for (long seconds : List.of(5L, 20L, 60L, 300L, 3_600L, 20_000L)) {
      addRandom("event" + seconds, () -> true, seconds * 1_000);
      addRandom("line_event" + seconds, () -> shift, seconds * 1_000);
    }
    // Nobody has stated the hours of these.
    addRandom("door", () -> daytime, 10 * MINUTE_MS);
    addRandom("scale", () -> shift, HOUR_MS);
    edge.pauseSeconds = 30;
    edge.plant = () -> machines.forEach(Machine::run);

    for (int minute = 0; minute < DAYS * 24 * 60; minute += 5) {
      int hour = minute / 60 % 24;
      shift = minute / 1_440 % 7 < 5 && hour >= 6 && hour < 22;
      daytime = hour >= 8 && hour < 17;
      disturb();
      if (minute > 1_440 && minute < (DAYS - 2) * 1_440 && hour == 9 && minute % 30 == 0) {
        breakOne();
      }
      fleet.pass(5);
    }

    List<Problem> reported =
        fleet.delivered.stream()
            .filter(notice -> !notice.told() && OF_DEVICES.contains(notice.problem().code()))
            .map(ProblemMemo.Notice::problem)
            .toList();
    assertThat(failures).hasSizeGreaterThan(20);
    assertThat(fleet.devices())
        .hasSize(machines.size())
        .filteredOn(row -> row.endsWith("LEARNING"))
        .hasSizeLessThan(3);
    assertThat(failures)
        .as("missed or repeated")
        .allMatch(failure -> reported.stream().filter(one -> explains(failure, one)).count() == 1);
    assertThat(reported)
        .as("false")
        .allMatch(problem -> failures.stream().anyMatch(failure -> explains(failure, problem)));
    assertThat(node.bytes / DAYS).isLessThan(BYTES_PER_DAY_MAX);
  }

  /** Each disturbance happens about every other day. */
  private void disturb() {
    if (!node.up || random.nextInt(600) == 0) {
      node.restart();
    }
    node.up = random.nextInt(600) > 0;
    edge.online = node.up && (edge.online ? random.nextInt(600) > 0 : random.nextInt(4) == 0);
    if (random.nextInt(600) == 0) {
      fleet.changeLeader();
    }
  }

  private void breakOne() {
    List<Machine> working =
        machines.stream()
            .filter(one -> one.periodMs > 0 && one.works.getAsBoolean())
            .filter(one -> fleet.nowMs > one.brokenUntilMs + 12 * HOUR_MS)
            .toList();
    if (!working.isEmpty()) {
      Machine machine = working.get(random.nextInt(working.size()));
      machine.brokenUntilMs = fleet.nowMs + 3 * HOUR_MS + 20 * machine.periodMs;
      failures.add(
          new Failure(machine.path, fleet.nowMs - 3 * machine.periodMs, machine.brokenUntilMs));
    }
  }

  private static boolean explains(Failure failure, Problem problem) {
    String path = failure.device.replace("root.", "root.site0.");
    return problem.code() == ProblemCode.DEVICE_STOPPED
        && List.of(problem.finding().text().split("[, ]+")).contains(path)
        && problem.sinceMs() >= failure.fromMs - 2 * MINUTE_MS
        && problem.sinceMs() <= failure.untilMs;
  }
}
