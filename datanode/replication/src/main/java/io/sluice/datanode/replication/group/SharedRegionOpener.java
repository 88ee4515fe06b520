package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.log.BatchWriter;
import io.sluice.datanode.replication.log.SharedLogWriter;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.datanode.replication.replica.ReplicaStore;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.store.MissingFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * Opens the replica of a region that shares a log, from its folder.
 *
 * @param batches appends the entries of all these regions
 * @param appliedBytes how much of the log was applied since this node started
 */
record SharedRegionOpener(
    ReplicatedLog log,
    RegionStores stores,
    RegionOptions options,
    ReplicaContext shared,
    BatchWriter batches,
    LongSupplier appliedBytes) {

  SharedRegion open(UUID id, Path folder) throws IOException {
    AtomicReference<SharedRegion> made = new AtomicReference<>();
    RegionStores.Opening opening = stores.at(folder, id);
    ReplicaStore store =
        new ReplicaStore(
            id,
            missing ->
                opening.open((index, load, target) -> fetch(made, missing, index, load, target)),
            shared.peers(),
            log::others);
    SharedLogWriter writer =
        new SharedLogWriter(
            id,
            batches,
            log.gate(),
            store::now,
            appliedBytes,
            shared.features(),
            () -> shared.firstEntries().of(made.get().replica().database()));
    made.set(new SharedRegion(new RegionReplica(store, log, writer, options, shared), writer));
    return made.get();
  }

  /** Waiting for a file keeps the whole log waiting, unless the region reads it by itself. */
  private static void fetch(
      AtomicReference<SharedRegion> region,
      MissingFiles missing,
      long index,
      LogEntry.LoadFile load,
      Path target)
      throws IOException {
    if (!region.get().behind()) {
      throw new IOException(
          "the file of log entry " + index + " has to be fetched from another node");
    }
    missing.fetch(index, load, target);
  }
}
