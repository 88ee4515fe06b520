package io.sluice.common.collect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
@Tag("essential")
class PersistentMapTest {
  private record Version(PersistentMap<Integer, Integer> map, TreeMap<Integer, Integer> model) {}

  /**
   * Compares it with a TreeMap. Old versions must not change, and differences between any two
   * versions must be right.
   */
  @Test
  void itIsTheMapThatATreeMapWouldBe() {
    for (long seed = 1; seed <= 30; seed++) {
      Random random = new Random(seed);
      int keys = 1 + random.nextInt(300);
      List<Version> versions = new ArrayList<>();
      versions.add(new Version(PersistentMap.empty(), new TreeMap<>()));
      for (int step = 0; step < 600; step++) {
        Version last = versions.get(versions.size() - 1);
        int key = random.nextInt(keys);
        TreeMap<Integer, Integer> model = new TreeMap<>(last.model());
        PersistentMap<Integer, Integer> map;
        if (random.nextInt(5) < 2) {
          model.remove(key);
          map = last.map().without(key);
        } else {
          int value = random.nextInt(3);
          model.put(key, value);
          map = last.map().with(key, value);
        }
        versions.add(new Version(map, model));
      }
      for (Version version : versions) {
        assertThat(version.map()).as("seed %d", seed).isEqualTo(version.model());
        assertThat(version.map().keySet()).containsExactlyElementsOf(version.model().keySet());
        int key = random.nextInt(keys);
        assertThat(version.map().from(key))
            .containsExactlyElementsOf(version.model().tailMap(key).entrySet());
        Version before = versions.get(random.nextInt(versions.size()));
        var difference = version.map().since(before.map());
        TreeMap<Integer, Integer> again = new TreeMap<>(before.model());
        difference.set().forEach((k, v) -> assertThat(again.put(k, v)).isNotEqualTo(v));
        difference.gone().forEach(k -> assertThat(again.remove(k)).isNotNull());
        assertThat(again).as("seed %d", seed).isEqualTo(version.model());
      }
    }
  }

  /** A tree that is not balanced would need a stack as deep as it has entries. */
  @Test
  void ascendingKeysStayBalanced() {
    PersistentMap<Integer, Integer> map = PersistentMap.empty();
    for (int i = 0; i < 200_000; i++) {
      map = map.with(i, i);
    }
    assertThat(map).hasSize(200_000);
    for (int i = 0; i < 199_990; i++) {
      map = map.without(i);
    }
    assertThat(map.keySet())
        .containsExactlyElementsOf(IntStream.range(199_990, 200_000).boxed().toList());
  }
}
