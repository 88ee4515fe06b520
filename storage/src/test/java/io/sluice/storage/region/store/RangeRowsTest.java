package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.memtable.PointRun;
import io.sluice.storage.region.memtable.WrittenPoints;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

class RangeRowsTest {
  private static final Route SENDER = Route.of(new UUID(7, 7));

  private static List<WrittenPoints> write(String measurement, long... times) {
    var run = new PointRun(TSDataType.INT64, times, times, times.length);
    return List.of(new WrittenPoints("root.a.d", false, Writes.spec(measurement, run.type()), run));
  }

  /** The number of compared points is limited, so this fails if a write reads the whole series. */
  @Test
  void routesThatAlternateInALongSeriesDoNotOverlap() {
    RangeRows rows = new RangeRows();
    for (long index = 1; index <= 20_000; index++) {
      boolean local = index % 2 == 0;
      Route route = local ? Route.HERE : SENDER;
      List<WrittenPoints> written = write("s", local ? index : index - 1_000);
      assertThat(rows.overlaps(route, written)).isFalse();
      rows.append(index, route, written, 1);
    }

    assertThat(rows.overlaps(SENDER, write("s", 2))).isTrue();
  }

  @Test
  void findsExactlyTheTimesThatAnotherRouteHasInTheSeries() {
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed);
      RangeRows rows = new RangeRows();
      Set<Long> held = new HashSet<>();
      for (long index = 1; index <= 50; index++) {
        long[] times = random.longs(random.nextInt(5) == 0 ? 40 : 2, 0, 200).toArray();
        long offset = 200 * (random.nextInt(8) == 0 ? random.nextInt(50) : index);
        Arrays.setAll(times, i -> times[i] + offset);
        if (seed % 2 == 0) {
          Arrays.sort(times);
        }
        boolean other = random.nextInt(4) == 0;
        rows.append(index, Route.HERE, write(other ? "t" : "s", times), times.length);
        if (!other) {
          Arrays.stream(times).forEach(held::add);
        }
      }
      for (long time = 0; time < 10_400; time += 3) {
        assertThat(rows.overlaps(SENDER, write("s", time + 7, time)))
            .isEqualTo(held.contains(time) || held.contains(time + 7));
      }
    }
  }
}
