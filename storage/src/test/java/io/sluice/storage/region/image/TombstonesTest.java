package io.sluice.storage.region.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView.Hidden;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the compact storage of deletions with a plain map. */
class TombstonesTest {
  private static Map<SeriesKey, List<Hidden>> contents(RegionImage image) {
    Map<SeriesKey, List<Hidden>> all = new TreeMap<>();
    image.hidden().forEach(all::put);
    all.forEach((series, history) -> assertThat(image.hidden().get(series)).isEqualTo(history));
    return all;
  }

  @Test
  void randomDeletionsAreKeptPerSeriesAndSurviveARebuild() {
    Random random = new Random(1);
    Map<SeriesKey, List<Hidden>> expected = new TreeMap<>();
    List<Change> changes = new ArrayList<>();
    for (int index = 1; index <= 300; index++) {
      String device = "root.x.d" + random.nextInt(4);
      int first = random.nextInt(20);
      Hidden hidden =
          new Hidden(new TimeRange(first, first + random.nextInt(9)), index, Route.HERE, false);
      List<String> names =
          IntStream.range(0, 12).filter(i -> random.nextBoolean()).mapToObj(i -> "s" + i).toList();
      changes.add(new Change.PointsHidden(device, names, hidden));
      for (String name : names) {
        List<Hidden> history =
            expected.computeIfAbsent(new SeriesKey(device, name), series -> new ArrayList<>());
        history.removeIf(older -> hidden.range().contains(older.range()));
        history.add(hidden);
      }
    }

    RegionImage image = RegionImage.EMPTY.replay(changes);

    assertThat(contents(image)).isEqualTo(expected);
    assertThat(contents(RegionImage.EMPTY.replay(image.hidden().asChanges()))).isEqualTo(expected);
    assertThat(image.hidden().get(new SeriesKey("root.x.d0", "other"))).isNull();
  }
}
