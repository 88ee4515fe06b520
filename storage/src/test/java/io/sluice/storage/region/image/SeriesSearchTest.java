package io.sluice.storage.region.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.path.PathPattern;
import io.sluice.storage.point.SeriesSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;

/** Fails with this bug: every pattern searches all devices. */
class SeriesSearchTest {
  /** Some sort before the dot between nodes, some behind it. */
  private static final List<String> NODES = List.of("a", "a-b", "a1", "ab", "b", "`a.b`", "`*`");

  private static final List<String> PARTS = List.of("a", "a*", "*", "**", "b", "`a.b`", "`*`");

  private static PersistentMap<String, DeviceSchema> schema(Set<String> devices) {
    List<SeriesSpec> specs =
        Stream.of("a", "b")
            .map(
                name ->
                    new SeriesSpec(
                        name, TSDataType.INT64, TSEncoding.PLAIN, CompressionType.UNCOMPRESSED))
            .toList();
    PersistentMap<String, DeviceSchema> schema = PersistentMap.empty();
    for (String device : devices) {
      schema = schema.with(device, DeviceSchema.of(device, false, specs));
    }
    return schema;
  }

  private static String path(Random random, String first, List<String> nodes) {
    StringBuilder path = new StringBuilder(first);
    for (int i = random.nextInt(4); i >= 0; i--) {
      path.append('.').append(nodes.get(random.nextInt(nodes.size())));
    }
    return path.toString();
  }

  @Test
  void itFindsEachSeriesThatMatchesOnceAndInOrder() {
    Random random = new Random(7);
    for (int round = 0; round < 2_000; round++) {
      TreeSet<String> devices = new TreeSet<>();
      for (int i = 0; i < 20; i++) {
        devices.add(path(random, "root", NODES));
      }
      List<PathPattern> patterns = new ArrayList<>();
      for (int i = random.nextInt(3); i >= 0; i--) {
        String first = random.nextInt(9) == 0 ? "**" : "root";
        patterns.add(PathPattern.parse(path(random, first, PARTS)));
      }
      List<String> expected =
          devices.stream()
              .flatMap(device -> Stream.of(device + ".a", device + ".b"))
              .filter(series -> patterns.stream().anyMatch(one -> one.matches(series)))
              .toList();
      assertThat(
              SeriesSearch.matching(schema(devices), patterns).stream()
                  .map(one -> one.key().path()))
          .as("%s in %s", patterns, devices)
          .containsExactlyElementsOf(expected);
    }
  }

  @Test
  void ofManyDevicesItLooksAtThoseThatAPatternNames() {
    TreeSet<String> devices = new TreeSet<>();
    for (int i = 0; i < 1_000; i++) {
      devices.add("root.plant.d" + i);
      devices.add("root.plant.d" + i + ".motor");
    }
    List<String> seen = new ArrayList<>();
    SeriesSearch.forEachPossible(
        schema(devices),
        List.of(PathPattern.parse("root.plant.d7.**"), PathPattern.parse("root.plant.d7.motor.*")),
        (name, device) -> seen.add(name));
    assertThat(seen).containsExactly("root.plant.d7", "root.plant.d7.motor");
  }
}
