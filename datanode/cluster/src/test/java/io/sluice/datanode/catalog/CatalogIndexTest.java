package io.sluice.datanode.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.CatalogChange;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.PartingRegion;
import io.sluice.common.rpc.RegionInfo;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CatalogIndexTest {
  private static DataNodeLocation node(int id, int port) {
    Endpoint at = new Endpoint("127.0.0.1", port);
    return new DataNodeLocation(id, at, at, at);
  }

  private static UUID uuid(int region) {
    return new UUID(1, region);
  }

  private static RegionInfo region(int id, String database, Integer... replicas) {
    return new RegionInfo(id, uuid(id).toString(), database, List.of(replicas), 0);
  }

  private static DatabaseInfo database(String name, Integer... regions) {
    return new DatabaseInfo(name, 1, 1, List.of(regions), 0);
  }

  private static CatalogIndex index(DatabaseInfo... databases) {
    return new CatalogIndex(
        new Catalog(
            7,
            "c",
            "edge",
            100,
            List.of(node(1, 10), node(2, 20)),
            List.of(),
            List.of(databases),
            Arrays.stream(databases)
                .flatMap(one -> one.getRegionIds().stream().map(id -> region(id, one.getName(), 1)))
                .toList()));
  }

  private static CatalogChange change() {
    return new CatalogChange(7, 9, List.of(), List.of(), List.of(), List.of());
  }

  @Test
  void aChangeMakesTheCatalogThatTheWholeWouldBe() {
    CatalogIndex before = index(database("root.a", 1), database("root.b", 2, 3));
    CatalogIndex after =
        before.with(
            change()
                .setDatabases(List.of(database("root.a", 1).setTtlMs(5), database("root.ab", 4)))
                .setDatabasesGone(List.of("root.b"))
                .setRegions(List.of(region(1, "root.a", 2), region(4, "root.ab", 1)))
                .setRegionsGone(List.of(2, 3, 99))
                .setPartings(List.of(new PartingRegion(region(2, "root.b", 1), List.of(3L)))));
    Catalog catalog = after.catalog();
    assertThat(catalog.getVersion()).isEqualTo(9);
    assertThat(catalog.getDatabases())
        .extracting(DatabaseInfo::getName)
        .containsExactly("root.a", "root.ab");
    assertThat(catalog.getRegions()).extracting(RegionInfo::getId).containsExactly(1, 4);
    assertThat(after.regions()).containsExactlyInAnyOrder(uuid(1), uuid(4));
    assertThat(after.place(uuid(1)).orElseThrow().replicas()).containsExactly(node(2, 20));
    assertThat(after.databaseOf("root.ab.d").orElseThrow().regions()).containsExactly(uuid(4));
    assertThat(after.databaseOf("root.b.d")).isEmpty();
    assertThat(after.ttl("root.a").databaseMs()).isEqualTo(5);
    assertThat(after.hosted()).extracting(RegionInfo::getId).containsExactly(1, 4, 2);
    assertThat(before.place(uuid(1)).orElseThrow().replicas()).containsExactly(node(1, 10));
    assertThat(before.databaseOf("root.b.d")).isPresent();
  }

  /** The regions are the same, only the node's address has changed. */
  @Test
  void regionsFollowADataNodeThatListensElsewhere() {
    CatalogIndex after =
        index(database("root.a", 1)).with(change().setDataNodes(List.of(node(1, 11))));
    assertThat(after.place(uuid(1)).orElseThrow().replicas()).containsExactly(node(1, 11));
    assertThat(after.dataNode(2)).isEmpty();
  }

  /** Gives the same result as matching each name separately. */
  @Test
  void databasesAreFoundByPatterns() {
    List<String> names =
        List.of("root.a", "root.a1", "root.b.c", "root.b.`x.y`", "root.b1", "root.c.d.e");
    CatalogIndex index =
        index(names.stream().map(name -> database(name, 1)).toArray(DatabaseInfo[]::new));
    for (String text :
        List.of(
            "root.**",
            "root.a",
            "root.a.d.s",
            "root.a*.**",
            "root.b.**",
            "root.b",
            "root.b.*.d",
            "root.b.`x.y`.d",
            "root.c.d.e.f.s",
            "root.c.d",
            "root.*.c.s",
            "root",
            "**.e",
            "root.z")) {
      PathPattern pattern = PathPattern.parse(text);
      assertThat(index.databasesOf(List.of(pattern)))
          .as(text)
          .containsExactlyElementsOf(
              names.stream()
                  .filter(name -> pattern.couldMatchBelow(PathPattern.split(name)))
                  .sorted()
                  .toList());
    }
    assertThat(
            index.databasesOf(
                List.of(PathPattern.parse("root.b1.**"), PathPattern.parse("root.a"))))
        .containsExactly("root.a", "root.b1");
  }
}
