package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.catchup.PeerFiles;
import io.sluice.datanode.replication.log.BatchWriter;
import io.sluice.datanode.replication.log.SharedLogWriter;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.store.MissingFiles;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Opens the replica of a region that shares a log, from its directory.
 *
 * @param batches appends the entries of all these regions
 * @param appliedBytes how much of the log was applied since it was opened
 */
record SharedRegionOpener(
    ReplicatedLog log,
    SharedFolders folders,
    RegionStores stores,
    RegionOptions options,
    ReplicaContext shared,
    BatchWriter batches,
    LongSupplier appliedBytes) {

  /** Creates the directory of an empty region. */
  void create(UUID id, String database) throws IOException {
    log.images()
        .exclusively(
            id,
            () -> {
              stores.create(folders.of(id), id, database);
              return null;
            });
  }

  /**
   * Opens a region.
   *
   * @param attempt the number of the running attempt to catch up; 0 while the log's own thread
   *     applies the entries, which must not wait for a file
   */
  SharedRegion open(UUID id, IntSupplier attempt) throws IOException {
    Path folder = folders.of(id);
    PeerFiles peerFiles =
        new PeerFiles(
            id,
            shared.peers(),
            log::others,
            (index, node) ->
                log.images()
                    .copyPast(index, id, node, stores.incoming(folder, id), Optional.empty()));
    MissingFiles missing =
        (index, load, target) -> {
          int round = attempt.getAsInt();
          if (round == 0 || !peerFiles.tryFetch(index, load, target, round)) {
            throw new IOException(
                "the file of log entry " + index + " has to be fetched from another node");
          }
        };
    RegionStore store = log.images().exclusively(id, () -> stores.open(folder, id, missing));
    requireCurrent(id, store);
    SharedLogWriter writer =
        new SharedLogWriter(
            batches, log.gate(), store, appliedBytes, shared.features(), shared.firstEntries());
    return new SharedRegion(
        new RegionReplica(store, peerFiles, log, writer, options, shared), writer);
  }

  /** Rejects a region that lacks entries which the log no longer replays. */
  private void requireCurrent(UUID id, RegionStore store) throws IOException {
    long index = Math.max(0, store.durable().index());
    long flushed = folders.flushedIndex(id);
    if (index < Math.min(flushed, log.durable().getIndex())) {
      store.close();
      throw new RegionRefusedException(
          ("The manifest in %s is at entry %d, but it had already reached entry %d. The directory"
                  + " is older than its log. %s")
              .formatted(folders.of(id), index, flushed, LogRemedy.of(log.folder())));
    }
  }
}
