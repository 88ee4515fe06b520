package io.sluice.datanode.replication.group;

import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.datanode.replication.log.LogWriter;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RegionFigures;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * A region of a shared log that nobody has written to yet, for whoever reads it: nothing is made
 * for that.
 */
public final class UnusedRegion implements LocalRegion {
  private final UUID id;
  private final String database;
  private final ReplicatedLog log;

  public UnusedRegion(UUID id, String database, ReplicatedLog log) {
    this.id = id;
    this.database = database;
    this.log = log;
  }

  @Override
  public UUID id() {
    return id;
  }

  @Override
  public String database() {
    return database;
  }

  @Override
  public boolean leads() {
    return log.leads();
  }

  @Override
  public OptionalInt leader() {
    return log.leader();
  }

  @Override
  public CompletableFuture<ApplyResult> readBarrier() {
    return log.readBarrier()
        .thenApply(led -> led ? new ApplyResult.Applied(0) : LogWriter.notLed(id));
  }

  @Override
  public ReplicaState state() {
    return log.state();
  }

  @Override
  public RegionView view() {
    return RegionStore.emptyView();
  }

  @Override
  public RegionImage image() {
    return RegionImage.EMPTY;
  }

  @Override
  public RegionFigures figures() {
    return new RegionFigures(0, 0, 0, 0, 0);
  }

  @Override
  public long durableIndex() {
    return 0;
  }

  @Override
  public long lastExpiredIndex() {
    return 0;
  }

  @Override
  public ExpiredPoints expiredPoints() {
    return ExpiredPoints.NONE;
  }

  @Override
  public List<SealedFile> corrupt() {
    return List.of();
  }

  // ---------------------------------------------------------------- what a reader never asks for

  @Override
  public CompletableFuture<ApplyResult> propose(LogEntry entry, WriteId write) {
    throw unused();
  }

  @Override
  public CompletableFuture<ApplyResult> beginEpoch() {
    throw unused();
  }

  @Override
  public CompletableFuture<ApplyResult> flush() {
    throw unused();
  }

  @Override
  public MemoryRows memoryRows() {
    throw unused();
  }

  @Override
  public void sealSoon() {
    throw unused();
  }

  @Override
  public void onAdvance(Runnable listener) {
    throw unused();
  }

  @Override
  public Path stagingFolder() {
    throw unused();
  }

  @Override
  public void suspect(Path file) {
    throw unused();
  }

  @Override
  public Path replaceCorrupt(SealedFile corrupt, Optional<SealedFile> made) throws IOException {
    throw unused();
  }

  @Override
  public DurableImage openImage() {
    throw unused();
  }

  @Override
  public Optional<Path> loadFile(String stagedName, long lengthBytes, int crc32c) {
    return Optional.empty();
  }

  @Override
  public void close() {
    // Nothing is open.
  }

  private IllegalStateException unused() {
    return new IllegalStateException("region " + id + " has not been made yet");
  }

  @Override
  public CompletableFuture<ApplyResult> proposeUnlessEdited(
      LogEntry.LoadPoints load, long readIndex, WriteId write) {
    throw unused();
  }
}
