package io.sluice.datanode.replication.replica;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.log.LogWriter;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Unavailable;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.SchemaGrowth;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's way into the log: lets an entry in, within the node's limits and while the replica
 * leads, and says what became of it. An entry whose outcome is not known here, because this replica
 * ceased to lead meanwhile, is Unavailable, though it may be committed yet. Thread-safe.
 */
public final class Proposals {
  private static final Logger LOG = LoggerFactory.getLogger(Proposals.class);

  /** What an entry in flight costs besides its bytes. */
  private static final int IN_FLIGHT_OVERHEAD_BYTES = 1024;

  /** How long the others may take to stage a file. */
  private static final long STAGE_WAIT_MS = 60_000;

  private static final String DISK_FULL =
      "Fail to do non-query operations because system is read-only: the disk of this region is nearly full";

  /** An entry without effect: no pipe has this number. */
  static final LogEntry BARRIER = new LogEntry.ForgetPipe(0);

  private final UUID id;
  private final RegionOptions options;
  private final RegionLog log;
  private final LogWriter writer;
  private final Limits limits;
  private final SchemaAdmission schema;
  private final Supplier<SpaceLimits> quotas;
  private final StagedFileReplication spread;
  private final RegionStore store;
  private final Supplier<ClusterFeatures> features;
  private final WritesUnderWay writes;
  private final AliasGuard aliases;
  private final EditGuard edits;

  /** Of this region's entries alone. */
  private final AtomicLong inFlightBytes = new AtomicLong();

  private volatile boolean closed;

  /**
   * What all regions of the node share.
   *
   * @param memtables bytes of rows not yet in files
   * @param inFlight bytes of entries not yet applied
   */
  public record Limits(MemoryBudget memtables, MemoryBudget inFlight) {}

  /**
   * The conditions of a proposal.
   *
   * @param write null if the entry may be applied twice
   * @param readIndex see {@link EditGuard}
   */
  record Terms(WriteId write, OptionalLong readIndex) {}

  /**
   * @param writer appends the region's entries to {@code log}
   */
  Proposals(
      UUID id,
      RegionOptions options,
      RegionLog log,
      LogWriter writer,
      Limits limits,
      SchemaAdmission schema,
      Supplier<SpaceLimits> quotas,
      StagedFileReplication spread,
      RegionStore store,
      Supplier<ClusterFeatures> features) {
    this.id = id;
    this.options = options;
    this.log = log;
    this.writer = writer;
    this.limits = limits;
    this.schema = schema;
    this.quotas = quotas;
    this.spread = spread;
    this.store = store;
    this.features = features;
    this.writes = new WritesUnderWay(store::image);
    this.aliases = new AliasGuard(store::image, options.writeWaitMs());
    this.edits = new EditGuard(store, () -> submit(BARRIER), options.writeWaitMs());
  }

  void close() {
    closed = true;
  }

  /** See {@link io.sluice.storage.region.replica.LocalRegion#propose}. */
  CompletableFuture<ApplyResult> propose(LogEntry entry, Terms terms) {
    try {
      Unavailable no = admit(AliasGuard.unrestricted(entry));
      if (no != null) {
        return CompletableFuture.completedFuture(no);
      }
      return aliases.append(entry, allowed -> proposeAllowed(allowed, terms));
    } catch (StatusException e) {
      // A pipe keeps an Unavailable changeset, and retries it whole or without its new series.
      boolean waits = e.code() == StatusCode.SERIES_LIMIT && entry instanceof LogEntry.LoadPoints;
      return CompletableFuture.completedFuture(
          waits
              ? new Unavailable(e.code(), e.getMessage())
              : new ApplyResult.Refused(e.code(), e.getMessage()));
    } catch (IOException e) {
      return CompletableFuture.completedFuture(
          new Unavailable(StatusCode.INTERNAL_ERROR, "region " + id + ": " + e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CompletableFuture.completedFuture(
          new Unavailable(StatusCode.WRITE_REJECTED, "interrupted while waiting to write"));
    }
  }

  private CompletableFuture<ApplyResult> proposeAllowed(LogEntry entry, Terms terms)
      throws StatusException, IOException, InterruptedException {
    SchemaGrowth growth = SchemaGrowth.of(store.image(), entry);
    return growth.heapBytes() > 0
        ? proposeGrowing(entry, terms, growth)
        : proposeAdmitted(entry, terms);
  }

  /** Holds the memory for the entry's new series until they are counted as part of the schema. */
  private CompletableFuture<ApplyResult> proposeGrowing(
      LogEntry entry, Terms terms, SchemaGrowth growth)
      throws StatusException, IOException, InterruptedException {
    // A pipe must be able to deliver the series that an older sender has.
    if (!(entry instanceof LogEntry.LoadPoints || entry instanceof LogEntry.LoadProperties)) {
      growth.checkPaths();
    }
    quotas.get().checkGrowth(database(), growth);
    schema.reserve(entry, growth, log.others());
    try {
      return proposeAdmitted(entry, terms)
          .whenComplete((result, failure) -> schema.release(growth));
    } catch (StatusException | IOException | InterruptedException | RuntimeException e) {
      schema.release(growth);
      throw e;
    }
  }

  private CompletableFuture<ApplyResult> proposeAdmitted(LogEntry entry, Terms terms)
      throws StatusException, IOException, InterruptedException {
    long heapBytes = EntryEncoder.heapBytes(entry) + IN_FLIGHT_OVERHEAD_BYTES;
    if (!(entry instanceof LogEntry.LoadFile load)) {
      return proposeWithin(entry, terms, heapBytes);
    }
    ApplyResult known = beforeLoading(load);
    return (known == null
            ? proposeWithin(entry, terms, heapBytes)
            : CompletableFuture.completedFuture(known))
        .whenComplete((result, failure) -> discardIfOutdated(load, result));
  }

  /** After a mismatch, a fetch or a restore compares again and stages another file. */
  private void discardIfOutdated(LogEntry.LoadFile load, ApplyResult result) {
    if (result instanceof ApplyResult.AppliedPositionMismatch
        && EditGuard.readIndexOf(load).isPresent()) {
      try {
        Files.deleteIfExists(store.folder().staged(load.stagedName()));
      } catch (IOException e) {
        LOG.warn("Region {}: {} stays staged until the next start", id, load.stagedName(), e);
      }
    }
  }

  private Unavailable admit(LogEntry entry) throws InterruptedException {
    if (!log.awaitLead(options.writeWaitMs()) || !awaitEpoch()) {
      return notHere();
    }
    boolean points = RegionStore.Insert.is(entry);
    if (points || entry instanceof LogEntry.LoadPoints) {
      Optional<String> full =
          log.isDiskFull() ? Optional.of(DISK_FULL) : quotas.get().diskRefusal(database());
      if (full.isPresent()) {
        return new Unavailable(StatusCode.READ_ONLY, full.get());
      }
    }
    if (points && !store.awaitFlusher(options.writeWaitMs())) {
      return new Unavailable(
          StatusCode.WRITE_REJECTED,
          "rows of " + id + " come faster than they can be written to files: try again later");
    }
    if (points && !limits.memtables().awaitRoom(this::memtableBytes, options.writeWaitMs())) {
      return new Unavailable(
          StatusCode.WRITE_REJECTED,
          "memory for rows not yet in files is used up ("
              + limits.memtables().usedBytes()
              + " bytes): try again later");
    }
    return null;
  }

  private boolean awaitEpoch() throws InterruptedException {
    try {
      return !(writer.beginEpoch().get(options.writeWaitMs(), TimeUnit.MILLISECONDS)
          instanceof Unavailable);
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a log's answer is never exceptional", e);
    }
  }

  long schemaBytesFreeFor(UUID sender) {
    return schema.bytesFreeFor(sender, log.others());
  }

  private String database() {
    return store.identity().database();
  }

  private long memtableBytes() {
    return store.memtableBytes();
  }

  Unavailable notHere() {
    return closed
        ? new Unavailable(StatusCode.REGION_NOT_HERE, "region " + id + " is closing")
        : LogWriter.notLed(id);
  }

  /** The entry must find its file when it is applied, on whichever replica: null when it will. */
  private ApplyResult beforeLoading(LogEntry.LoadFile load)
      throws IOException, InterruptedException {
    if (load.set().equals(store.image().appliedPositions().get(load.source()))) {
      return new Applied(store.image().index());
    }
    Optional<ApplyResult> objection = edits.earlyObjection(load);
    if (objection.isPresent()) {
      return objection.get();
    }
    if (!store.staged(load)) {
      return new Unavailable(
          StatusCode.INTERNAL_ERROR,
          "staged file " + load.stagedName() + " is not here whole: stage it again");
    }
    return spread.toMajority(load, log.others(), STAGE_WAIT_MS)
        ? null
        : new Unavailable(
            StatusCode.INTERNAL_ERROR,
            "staged file "
                + load.stagedName()
                + " is not on a majority of the region's nodes: try again later");
  }

  /** Takes the entry's share of memory before anything is made of it. */
  private CompletableFuture<ApplyResult> proposeWithin(LogEntry entry, Terms terms, long heapBytes)
      throws InterruptedException, StatusException {
    if (!limits.inFlight().takeWhenRoom(heapBytes, inFlightBytes::get, options.writeWaitMs())) {
      return CompletableFuture.completedFuture(
          new Unavailable(StatusCode.WRITE_REJECTED, "too much is being written: try again later"));
    }
    inFlightBytes.addAndGet(heapBytes);
    CompletableFuture<ApplyResult> all;
    try {
      all = submitIfSupported(entry, terms, limits.inFlight().usedBytes() <= heapBytes);
    } catch (StatusException | RuntimeException e) {
      giveBack(heapBytes);
      throw e;
    }
    return all.whenComplete((result, failure) -> giveBack(heapBytes));
  }

  private void giveBack(long heapBytes) {
    inFlightBytes.addAndGet(-heapBytes);
    limits.inFlight().giveBack(heapBytes);
  }

  private CompletableFuture<ApplyResult> submitIfSupported(
      LogEntry entry, Terms terms, boolean alone) throws StatusException {
    List<EntryEncoder.Prepared> parts = EntryEncoder.prepare(entry, alone);
    ClusterFeatures cluster = features.get();
    Optional<ApplyResult> rejection =
        EntryFeatures.rejection(entry, cluster).or(() -> EntryFeatures.rejection(parts, cluster));
    if (rejection.isPresent()) {
      return CompletableFuture.completedFuture(rejection.get());
    }
    // Write ids reach the manifest, which a lagging replica of 0.1.0 would copy and fail to read.
    WriteId named = cluster.supports(Feature.WRITE_DEDUPLICATION) ? terms.write() : null;
    return edits.append(entry, terms.readIndex(), () -> submitAll(parts, named));
  }

  private CompletableFuture<ApplyResult> submitAll(
      List<EntryEncoder.Prepared> parts, WriteId write) {
    CompletableFuture<ApplyResult> all = null;
    for (int i = 0; i < parts.size(); i++) {
      EntryEncoder.Prepared part = parts.get(i);
      CompletableFuture<ApplyResult> next =
          write == null ? writer.append(part, null) : submitOnce(part, write, i, parts.size());
      all = all == null ? next : all.thenCombine(next, LogWriter::together);
    }
    return all;
  }

  /** An entry of the replica's own: past gate and limits. */
  CompletableFuture<ApplyResult> submit(LogEntry entry) {
    try {
      EntryEncoder.Prepared prepared = EntryEncoder.prepare(entry).get(0);
      return writer.beginEpoch().thenCompose(epoch -> writer.append(prepared, null));
    } catch (StatusException e) {
      return CompletableFuture.completedFuture(new ApplyResult.Refused(e.code(), e.getMessage()));
    }
  }

  private CompletableFuture<ApplyResult> submitOnce(
      EntryEncoder.Prepared entry, WriteId write, int index, int count) {
    WritePart part = WritePart.of(write, index, count);
    return writes.once(part, write.again(), () -> writer.append(entry, part));
  }

  /** See {@link io.sluice.storage.region.replica.LocalRegion#readBarrier}. */
  CompletableFuture<ApplyResult> readBarrier() {
    return log.readBarrier().thenApply(led -> led ? new Applied(store.image().index()) : notHere());
  }
}
