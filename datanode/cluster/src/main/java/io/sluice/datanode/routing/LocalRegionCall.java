package io.sluice.datanode.routing;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.NodeRuntime;
import io.sluice.datanode.request.LedRegion;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.storage.change.DeletedRows;
import io.sluice.storage.convert.ReceivedSeries;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Unavailable;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.repeat.ReceivedChangesets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls a region's replica on this node, which must lead. */
public final class LocalRegionCall implements RegionCall {
  private static final Logger LOG = LoggerFactory.getLogger(LocalRegionCall.class);

  /** Shorter than the time-out of other nodes that call this one. */
  static final long WRITE_MS_MAX = 28_000;

  private static final ApplyResult TOO_SLOW =
      new Unavailable(
          StatusCode.WRITE_REJECTED,
          "The region did not complete the request within "
              + WRITE_MS_MAX
              + " ms because its log or its disk is too slow. The request may still take effect.");

  /** Much longer than a leader needs to hear from reachable followers. */
  private static final long BARRIER_MS_MAX = 3_000;

  private final UUID id;
  private final RegionRoutes.Local local;

  public LocalRegionCall(UUID id, RegionRoutes.Local local) {
    this.id = id;
    this.local = local;
  }

  /** See {@link RegionAccess#propose}; not here is {@link StatusCode#REGION_NOT_HERE}. */
  CompletableFuture<ApplyResult> proposeLater(LogEntry entry, WriteId write) {
    // Checked first, so that a full disk creates no region.
    Optional<String> refusal = grows(entry) ? local.disk().refusal() : Optional.empty();
    if (refusal.isPresent() && led(local.regions().look(id), false).isPresent()) {
      return CompletableFuture.completedFuture(
          new Unavailable(StatusCode.READ_ONLY, refusal.get()));
    }
    return led(local.regions().use(id), servesPipe(entry))
        .map(region -> bounded(proposeAt(region, entry, write)))
        .orElseGet(() -> CompletableFuture.completedFuture(notHere()));
  }

  private CompletableFuture<ApplyResult> proposeAt(
      LocalRegion region, LogEntry proposed, WriteId write) {
    LogEntry entry = proposed.mapDeletion(new DeletedRows(region, local.reader())::measure);
    if (entry instanceof LogEntry.Received received) {
      return new ReceivedChangesets(region, local.reader()).propose(received, write);
    } else if (entry instanceof LogEntry.LoadProperties load) {
      return region.propose(ReceivedSeries.convert(region.image(), load), write);
    }
    return region.propose(entry, write);
  }

  CompletableFuture<ApplyResult> flushLater() {
    return led()
        .map(region -> bounded(region.flush()))
        .orElse(CompletableFuture.completedFuture(notHere()));
  }

  private CompletableFuture<ApplyResult> bounded(CompletableFuture<ApplyResult> result) {
    return NodeRuntime.orAfter(WRITE_MS_MAX, TOO_SLOW, result);
  }

  @Override
  public ApplyResult propose(LogEntry entry, WriteId write) throws ElsewhereException {
    return here(proposeLater(entry, write).join());
  }

  @Override
  public ApplyResult flush() throws ElsewhereException {
    return here(flushLater().join());
  }

  private ApplyResult here(ApplyResult result) throws ElsewhereException {
    if (moved(result)) {
      throw elsewhere();
    }
    return result;
  }

  static boolean moved(ApplyResult result) {
    return result instanceof Unavailable unavailable
        && unavailable.code() == StatusCode.REGION_NOT_HERE;
  }

  @Override
  public <T> T ask(RegionRequest<T> request) throws StatusException, ElsewhereException {
    if (request.writes()) {
      requireLed();
    }
    LocalRegion region = readable(request.servesPipe());
    if (request.writes()) {
      requireWritable(local);
    }
    Reservation memory = request.isQuery() ? Reservation.current() : Reservation.uncounted();
    return memory.run(() -> request.answer(new LedRegion(region, local.reader(), local.repairs())));
  }

  @Override
  public RowBlocks scan(ScanRequest request) throws StatusException, ElsewhereException {
    return local.reader().scan(readable(false).view(), request);
  }

  @Override
  public void stage(Path file, String stagedName) throws StatusException, ElsewhereException {
    LocalRegion region = requireLed();
    requireWritable(local);
    try {
      new StagingFolder(region.stagingFolder()).adopt(file, stagedName);
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "Cannot stage " + stagedName + ": " + e, e);
    }
  }

  public static void requireWritable(RegionRoutes.Local local) throws StatusException {
    Optional<String> refusal = local.disk().refusal();
    if (refusal.isPresent()) {
      throw new StatusException(StatusCode.READ_ONLY, refusal.get());
    }
  }

  /** The region if it can be written here; created before its first write. */
  public LocalRegion requireLed() throws ElsewhereException {
    return led().orElseThrow(this::elsewhere);
  }

  private Optional<LocalRegion> led() {
    return led(local.regions().use(id), false);
  }

  /** The region if it is led here. That of a dropped database serves pipes only. */
  private static Optional<LocalRegion> led(Optional<LocalRegion> here, boolean forPipe) {
    return here.filter(LocalRegion::leads).filter(region -> forPipe || !region.image().dropped());
  }

  private static boolean servesPipe(LogEntry entry) {
    return entry instanceof LogEntry.Rejoin || entry instanceof LogEntry.DiscardDeleted;
  }

  /** Confirms the leadership, and returns its Raft term. */
  public long confirmedTerm() throws ElsewhereException {
    return readable(false).state().term();
  }

  /** Confirms the leadership before reading, since a deposed leader might return old data. */
  private LocalRegion readable(boolean forPipe) throws ElsewhereException {
    LocalRegion region = led(local.regions().look(id), forPipe).orElseThrow(this::elsewhere);
    try {
      ApplyResult barrier = region.readBarrier().get(BARRIER_MS_MAX, TimeUnit.MILLISECONDS);
      if (barrier instanceof ApplyResult.Applied) {
        // Another node may have created it just now.
        return led(local.regions().look(id), forPipe).orElseThrow(this::elsewhere);
      }
    } catch (TimeoutException e) {
      LOG.warn(
          "Region {}: could not confirm leadership with a quorum within {} ms", id, BARRIER_MS_MAX);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a region's answer is never exceptional", e);
    }
    throw elsewhere();
  }

  /** The leader that this replica knows; never this node. */
  OptionalInt leaderElsewhere() {
    OptionalInt leader =
        local.regions().find(id).map(LocalRegion::leader).orElse(OptionalInt.empty());
    return leader.isPresent() && leader.getAsInt() != local.nodeId() ? leader : OptionalInt.empty();
  }

  public ElsewhereException elsewhere() {
    String failure = local.regions().failure(id).orElse(null);
    return failure == null
        ? ElsewhereException.notHere(id, leaderElsewhere())
        : ElsewhereException.failed(id, "on DataNode " + local.nodeId() + ": " + failure);
  }

  private Unavailable notHere() {
    return new Unavailable(StatusCode.REGION_NOT_HERE, RegionCall.notHereText(id));
  }

  /** Whether an entry adds points or series; others free space or hardly need any. */
  private static boolean grows(LogEntry entry) {
    if (entry instanceof LogEntry.Restricted restricted) {
      return grows(restricted.entry());
    }
    if (entry instanceof LogEntry.Received received) {
      return grows(received.entry());
    }
    return entry instanceof LogEntry.InsertTablet
        || entry instanceof LogEntry.InsertRows
        || entry instanceof LogEntry.CreateSeries
        || entry instanceof LogEntry.AlterSeries
        || entry instanceof LogEntry.SetSampling
        || entry instanceof LogEntry.LoadProperties
        || entry instanceof LogEntry.LoadPoints;
  }
}
