package io.sluice.storage.region.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView.Hidden;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the compact storage of deletions with a plain map. */
class TombstonesTest {
  private static Map<SeriesKey, List<Hidden>> contents(RegionImage image) {
    Map<SeriesKey, List<Hidden>> all = new TreeMap<>();
    image.hidden().forEach(all::put);
    all.forEach((series, history) -> assertThat(image.hidden().get(series)).isEqualTo(history));
    Set<Hidden> visited = new HashSet<>();
    image.hidden().forEachDeletion(visited::add);
    assertThat(visited).hasSameElementsAs(all.values().stream().flatMap(List::stream).toList());
    return all;
  }

  @Test
  void seriesShareAHistoryAgainAfterACoveringDeletion() {
    var covering =
        new Change.PointsHidden(
            "root.x.d", List.of("a", "b", "c"), new Hidden(new TimeRange(0, 9), 2));
    var earlier =
        new Change.PointsHidden("root.x.d", List.of("b"), new Hidden(new TimeRange(1, 2), 1));

    assertThat(RegionImage.EMPTY.replay(earlier).replay(covering).schemaHeapBytes())
        .isEqualTo(RegionImage.EMPTY.replay(covering).schemaHeapBytes());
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
      boolean whole = random.nextInt(3) == 0;
      List<String> names =
          new ArrayList<>(
              IntStream.range(0, 1 + index / 25)
                  .filter(i -> whole || random.nextBoolean())
                  .mapToObj(i -> "s" + i)
                  .sorted()
                  .toList());
      if (random.nextBoolean()) {
        Collections.shuffle(names, random);
      }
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
