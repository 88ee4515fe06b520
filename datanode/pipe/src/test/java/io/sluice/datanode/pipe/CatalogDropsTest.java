package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DeliveredDropInfo;
import io.sluice.common.rpc.PartingRegion;
import io.sluice.common.rpc.RegionInfo;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CatalogDropsTest {
  private static UUID uuid(int region) {
    return new UUID(0, region);
  }

  private static RegionInfo region(int id, String database, long createdAtMs) {
    return new RegionInfo(id, uuid(id).toString(), database, List.of(1), createdAtMs);
  }

  private static DeliveredDropInfo drop(int id, long createdAtMs, int contentBytes) {
    return new DeliveredDropInfo(
        1, id, uuid(id).toString(), "root.a.b", createdAtMs, 9, ByteBuffer.allocate(contentBytes));
  }

  @Test
  void successorsAreTheRegionsOfLaterOverlappingDatabases() {
    Catalog catalog =
        new Catalog()
            .setDeliveredDrops(
                List.of(drop(1, 50, 1), drop(2, 100, 1), drop(3, 100, 1), drop(5, 200, 0)))
            .setPartings(
                List.of(
                    new PartingRegion(region(4, "root.a.b", 100), List.of(1L)),
                    new PartingRegion(region(6, "root.a", 300), List.of(1L))))
            .setRegions(List.of(region(7, "root.a.b.c", 400), region(8, "root.a.bc", 400)));
    CatalogDrops drops = new CatalogDrops(() -> catalog);

    assertThat(drops.of(1))
        .extracting(drop -> drop.delivered().regionId())
        .containsExactly(1, 2, 3);
    assertThat(drops.of(1).get(1).successors())
        .containsExactlyInAnyOrder(uuid(5), uuid(6), uuid(7));
    assertThat(drops.of(2)).isEmpty();
  }
}
