package io.sluice.datanode.pipe;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DeliveredDropInfo;
import io.sluice.common.rpc.PartingRegion;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.sync.DeliveredDrop;
import io.sluice.common.sync.DropBytes;
import io.sluice.sync.sender.config.RepeatableDrops;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from the catalog which drops each pipe can repeat (ADR 78). Thread-safe. */
final class CatalogDrops implements RepeatableDrops {
  private final Supplier<Catalog> catalog;
  private volatile Known known;

  private record Known(Catalog catalog, Map<Long, List<Drop>> byPipe) {}

  CatalogDrops(Supplier<Catalog> catalog) {
    this.catalog = catalog;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Each version of the catalog is one immutable object.
  public List<Drop> of(long pipeNumber) {
    Catalog current = catalog.get();
    Known last = known;
    if (last == null || last.catalog() != current) {
      last = new Known(current, byPipe(current));
      known = last;
    }
    return last.byPipe().getOrDefault(pipeNumber, List.of());
  }

  private static Map<Long, List<Drop>> byPipe(Catalog catalog) {
    if (catalog.getDeliveredDropsSize() == 0) {
      return Map.of();
    }
    List<DeliveredDrop> delivered =
        catalog.getDeliveredDrops().stream().map(CatalogDrops::fromWire).toList();

    return delivered.stream()
        .filter(drop -> drop.content().length() > 0)
        .map(drop -> new Drop(drop, successors(drop, catalog, delivered)))
        .collect(Collectors.groupingBy(drop -> drop.delivered().pipeNumber()));
  }

  private static List<UUID> successors(
      DeliveredDrop drop, Catalog catalog, List<DeliveredDrop> delivered) {
    Stream<RegionInfo> live =
        catalog.getRegions().stream()
            .filter(one -> DeliveredDrop.overlap(drop.database(), one.getDatabase()));
    Stream<RegionInfo> pending =
        Stream.ofNullable(catalog.getPartings())
            .flatMap(List::stream)
            .map(PartingRegion::getRegion)
            .filter(one -> drop.precedes(one.getId(), one.getDatabase(), one.getCreatedAtMs()));
    Stream<UUID> gone =
        delivered.stream()
            .filter(one -> drop.precedes(one.regionId(), one.database(), one.createdAtMs()))
            .map(DeliveredDrop::region);
    return Stream.concat(
            Stream.concat(live, pending).map(one -> UUID.fromString(one.getUuid())), gone)
        .distinct()
        .toList();
  }

  private static DeliveredDrop fromWire(DeliveredDropInfo info) {
    return new DeliveredDrop(
        info.getPipeNumber(),
        info.getRegionId(),
        UUID.fromString(info.getRegionUuid()),
        info.getDatabase(),
        info.getCreatedAtMs(),
        info.getIndex(),
        new DropBytes(info.bufferForContent()));
  }
}
