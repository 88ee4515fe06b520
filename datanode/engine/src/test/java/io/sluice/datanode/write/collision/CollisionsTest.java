package io.sluice.datanode.write.collision;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CollisionsTest {
  private static final int BYTES_MAX = 1 << 20;

  private final Map<String, TreeMap<Long, Map<String, Object>>> stored = new HashMap<>();
  private Collisions collisions = new Collisions(BYTES_MAX);
  private int lookups;

  /** The user "guest" may write nothing. */
  private record User(String user) implements Collisions.Writer {
    @Override
    public List<? extends SentRow> permitted(List<? extends SentRow> rows) {
      return user.equals("guest") ? List.of() : rows;
    }
  }

  private static SentRow row(String device, long micros, String name, double value) {
    return SentRow.of(
        device,
        micros / 1_000,
        (int) (micros % 1_000) * 1_000,
        List.of(name),
        List.of(value),
        Origin.NAMED);
  }

  private static SentRow row(long micros, double value) {
    return row("d", micros, "v", value);
  }

  private static SentRow untimed(long message, int index, double value) {
    SentRow row = SentRow.of("d", 5, 0, List.of("v"), List.of(value), Origin.UNTIMED);
    row.setMessage(message, index);
    return row;
  }

  private NavigableMap<Long, Map<String, Object>> points(String device) {
    return stored.computeIfAbsent(device, first -> new TreeMap<>());
  }

  private Collisions.Claims admit(String user, List<SentRow> rows) throws StatusException {
    return collisions.admit(
        SentRow.byDevice(rows),
        new User(user),
        asked -> {
          for (Lookup lookup : asked) {
            lookups++;
            var points = points(lookup.device());
            lookup.setEnd(points.isEmpty() ? Long.MIN_VALUE : points.lastKey() + 1);
            for (Long time = lookup.first(); time != null; time = lookup.after(time)) {
              lookup.add(time, points.getOrDefault(time, Map.of())::get);
            }
          }
        },
        device -> 1);
  }

  /** Writes rows of one value, and returns whether each was accepted. */
  private List<Boolean> write(SentRow... rows) throws StatusException {
    try (var _ = admit("root", List.of(rows))) {
      for (SentRow row : rows) {
        if (!row.collides()) {
          points(row.device())
              .computeIfAbsent(row.time(), first -> new HashMap<>())
              .put(row.names().getFirst(), row.value(0));
        }
      }
    }
    return List.of(rows).stream().map(row -> !row.collides()).toList();
  }

  @Test
  void theSameTimeReplacesAPointAndAnotherTimeDoesNot() throws Exception {
    SentRow refused = row(5_500, 1);

    assertThat(write(row(5_250, 1), refused, row("d", 5_500, "w", 2)))
        .containsExactly(true, false, true);
    assertThat(write(row(5_000, 3), row(5_250, 4))).containsExactly(false, true);
    assertThat(refused.refusal(TimePrecision.MILLISECOND))
        .contains("d.v at 1970-01-01T00:00:00.005Z", "timestamp_precision", "timestamp 5");
  }

  @Test
  void afterARestartTheStoredPointsDecide() throws Exception {
    write(row(5_250, 1), row(6_250, 2));
    collisions = new Collisions(BYTES_MAX);

    assertThat(write(row(5_500, 3), row(6_250, 2), row(7_250, 4)))
        .containsExactly(false, true, true);
  }

  @Test
  void aPointThatIsNotStoredRefusesOthersOnlyWhileItIsBeingWritten() throws Exception {
    try (var _ = admit("root", List.of(row(5_250, 1)))) {
      assertThat(write(row(5_500, 2))).containsExactly(false);
    }
    assertThat(write(row(5_500, 2))).containsExactly(true);

    stored.clear();
    assertThat(write(row(5_750, 3))).containsExactly(true);
  }

  @Test
  void aUserWhoMayNotWriteClaimsNothing() throws Exception {
    write(row(1_000, 1));
    try (var _ = admit("guest", List.of(row(5_250, 1)))) {
      assertThat(write(row(5_500, 2))).containsExactly(true);
    }
  }

  @Test
  void rowsWithoutATimeMoveAndFindTheirPlacesAgain() throws Exception {
    for (int attempt = 0; attempt < 2; attempt++) {
      write(untimed(1, 0, 1), untimed(1, 1, 2), untimed(2, 0, 3));
    }
    write(untimed(3, 0, 4));

    assertThat(points("d").keySet()).containsExactly(5L, 6L, 7L, 8L);
    assertThat(points("d").values())
        .map(point -> point.get("v"))
        .containsExactly(1.0, 2.0, 3.0, 4.0);
  }

  @Test
  void rowsWithoutATimeDoNotRunAwayFromTheClock() throws Exception {
    SentRow[] rows =
        IntStream.range(0, 1_500).mapToObj(i -> untimed(0, 0, i)).toArray(SentRow[]::new);

    assertThat(write(rows).indexOf(false)).isEqualTo(Collisions.MOVES_MAX);
    assertThat(points("d")).hasSize(Collisions.MOVES_MAX);
  }

  @Test
  void rowsWithoutATimeSkipStoredPointsAndFindTheirPlacesAgain() throws Exception {
    write(row(5_000, 1), row(6_000, 2), row(8_000, 4), row("d", 7_000, "w", 0));
    collisions = new Collisions(BYTES_MAX);

    for (int attempt = 0; attempt < 2; attempt++) {
      write(untimed(1, 0, 3), untimed(1, 1, 5));
    }

    assertThat(points("d").values())
        .map(point -> point.get("v"))
        .containsExactly(1.0, 2.0, 3.0, 4.0, 5.0);
  }

  @Test
  void afterARestartOnlyANamedPlaceReplacesAnotherValue() throws Exception {
    write(placed(Origin.Place.NAMED, 1));
    for (Origin.Place place : List.of(Origin.Place.SHARED, Origin.Place.CHOSEN)) {
      collisions = new Collisions(BYTES_MAX);
      assertThat(write(placed(place, 2), placed(place, 1))).containsExactly(false, true);
    }
    assertThat(write(placed(Origin.Place.CHOSEN, 2))).containsExactly(false);
    assertThat(write(placed(Origin.Place.SHARED, 2))).containsExactly(true);

    collisions = new Collisions(BYTES_MAX);
    assertThat(write(placed(Origin.Place.NAMED, 3))).containsExactly(true);
  }

  private static SentRow placed(Origin.Place place, double value) {
    return SentRow.of("d", 5, 0, List.of("v"), List.of(value), new Origin(place, 0, 1, false));
  }

  @Test
  void aPointThatIsBeingWrittenIsNotForgotten() throws Exception {
    collisions = new Collisions(1_200);
    try (var _ = admit("root", List.of(row(5_250, 1)))) {
      for (int ms = 6; ms < 9; ms++) {
        write(row(ms * 1_000 + 250, 1));
      }
      assertThat(write(row(5_500, 2))).containsExactly(false);
    }
  }

  @Test
  void ascendingRowsReadEachDeviceOnceAndStayWithinTheMemory() throws Exception {
    for (int round = 0; round < 200; round++) {
      long micros = round * 1_000L + 250;
      write(
          IntStream.range(0, 500)
              .mapToObj(i -> row("d" + i, micros, "v", 1))
              .toArray(SentRow[]::new));
      assertThat(collisions.bytes()).isLessThanOrEqualTo(BYTES_MAX);
    }
    write(row("exact", 1_000, "v", 1));

    assertThat(lookups).isEqualTo(500);
    assertThat(write(row("d0", 500, "v", 2))).containsExactly(false);
  }

  /** Every time is inexact, since an exact one may replace a point that is forgotten. */
  @Test
  void noHistoryLosesAnAcceptedPoint() throws Exception {
    for (int seed = 0; seed < 100; seed++) {
      var random = new SplittableRandom(seed);
      stored.clear();
      Map<List<Object>, Long> owners = new HashMap<>();
      for (int write = 0; write < 100; write++) {
        if (write == 0 || random.nextInt(30) == 0) {
          collisions = new Collisions(random.nextBoolean() ? 3_000 : BYTES_MAX);
        }
        long[] micros = random.longs(5, write, write + 80).map(n -> n * 250 + 1).toArray();
        SentRow[] rows = new SentRow[micros.length];
        for (int i = 0; i < rows.length; i++) {
          rows[i] =
              row("d" + random.nextInt(2), micros[i], "s" + random.nextInt(2), (double) micros[i]);
        }

        List<Boolean> accepted = write(rows);

        for (int i = 0; i < rows.length; i++) {
          List<Object> place = List.of(rows[i].device(), rows[i].names(), rows[i].time());
          owners.putIfAbsent(place, micros[i]);
          assertThat(accepted.get(i)).as("seed %d", seed).isEqualTo(owners.get(place) == micros[i]);
        }
      }
    }
  }
}
