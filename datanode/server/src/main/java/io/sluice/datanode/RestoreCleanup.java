package io.sluice.datanode;

import io.sluice.common.node.DroppedRegionsFile;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.datanode.replication.RegionHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the regions that a restore has listed as dropped. Each one appears only when its log has
 * been replayed, and is deleted through the leader of that log.
 */
final class RestoreCleanup implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreCleanup.class);
  private static final long INTERVAL_MS = 1_000;

  private final RegionHost host;
  private final Supplier<CatalogIndex> catalog;
  private final Set<UUID> dropped;
  private final Lane lane = Lane.serial("restore-cleanup");

  RestoreCleanup(Path systemDirectory, RegionHost host, Supplier<CatalogIndex> catalog)
      throws IOException {
    this.host = host;
    this.catalog = catalog;
    this.dropped = new DroppedRegionsFile(systemDirectory).read();
    if (!dropped.isEmpty()) {
      lane.repeat(0, INTERVAL_MS, this::deletePresent);
    }
  }

  private void deletePresent() {
    for (UUID id : dropped) {
      boolean present = host.find(id).isPresent();
      if (present && !catalog.get().knows(id)) {
        try {
          host.delete(id);
          LOG.info("Deleted region {}, whose database was deleted during the backup", id);
        } catch (StatusException e) {
          LOG.debug("Region {} will be deleted later", id, e);
        }
      }
    }
  }

  @Override
  public void close() {
    lane.shutdownNow();
  }
}
