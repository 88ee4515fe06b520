package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.compact.PipeFloors;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UnknownRegionsTest {
  private static final UUID KNOWN = new UUID(0, 1);
  private static final UUID UNKNOWN = new UUID(0, 2);

  /** Lets every file go: there are no pipes, and the disk is full. */
  private static final class NothingNeeded implements PipeFloors {
    @Override
    public Optional<List<PipeFloor>> of(UUID region) {
      return Optional.of(List.of());
    }

    @Override
    public boolean hasExcess(UUID region) {
      return true;
    }

    @Override
    public Optional<Excess> takeExcess(UUID region) {
      throw new AssertionError("asked to free space in " + region);
    }
  }

  @Test
  void noFileOfAnUnknownRegionMayBeRemoved() {
    RegionInfo region = new RegionInfo(1, KNOWN.toString(), "root.a", List.of(), 0);
    CatalogIndex catalog =
        new CatalogIndex(
            new Catalog(1, "id", "name", 10, List.of(), List.of(), List.of(), List.of(region)));

    try (UnknownRegions regions = new UnknownRegions(List::of, () -> catalog)) {
      PipeFloors floors = regions.protect(new NothingNeeded());

      assertThat(floors.of(KNOWN)).isPresent();
      assertThat(floors.hasExcess(KNOWN)).isTrue();
      assertThat(floors.of(UNKNOWN)).isEmpty();
      assertThat(floors.hasExcess(UNKNOWN)).isFalse();
      assertThat(floors.takeExcess(UNKNOWN)).isEmpty();
    }
  }
}
