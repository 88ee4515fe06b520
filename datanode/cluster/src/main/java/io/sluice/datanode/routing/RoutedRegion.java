package io.sluice.datanode.routing;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.replication.replica.EntryFeatures;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.DeletionEffect;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * Accesses a region through its present leader. If the last known leader does not lead any more, or
 * does not answer, the other replicas are tried and the catalog is refreshed, for a limited time.
 */
final class RoutedRegion implements RegionAccess {
  private final UUID id;
  private final RegionRoutes routes;

  RoutedRegion(UUID id, RegionRoutes routes) {
    this.id = id;
    this.routes = routes;
  }

  interface Call<T> {
    T of(RegionCall replica) throws StatusException, ElsewhereException;

    /** Repeats the call after an attempt that may have taken effect. */
    default T again(RegionCall replica) throws StatusException, ElsewhereException {
      return of(replica);
    }
  }

  /** A write keeps its id over all attempts. */
  private record Write(LogEntry entry, WriteId id) implements Call<ApplyResult> {
    @Override
    public ApplyResult of(RegionCall replica) throws ElsewhereException {
      return replica.propose(entry, id);
    }

    @Override
    public ApplyResult again(RegionCall replica) throws ElsewhereException {
      return replica.propose(entry, id.retried());
    }
  }

  @Override
  public UUID id() {
    return id;
  }

  @Override
  public CompletableFuture<ApplyResult> propose(LogEntry entry) {
    if (entry instanceof LogEntry.Received received
        && !routes.features().supports(Feature.RECEIVER_EDITS)) {
      return propose(received.entry());
    }
    // The leader checks this too, unless it is the node that is too old to decode the entry.
    Optional<ApplyResult> rejection = EntryFeatures.rejection(entry, routes.features());
    if (rejection.isPresent()) {
      return CompletableFuture.completedFuture(rejection.get());
    }
    WriteId write = routes.newWrite(id);
    LogEntry dated = entry.mapDeletion(this::dated);
    return write(replica -> replica.proposeLater(dated, write), new Write(dated, write));
  }

  /** The leader records the rows of a deletion that has a date. */
  private LogEntry.Deleting dated(LogEntry.Deleting deletion) {
    boolean recorded =
        deletion.effect().kind() != DeletionEffect.Kind.CORRECTION
            && routes.features().supports(Feature.DELETION_EFFECTS);
    return deletion.with(
        recorded
            ? deletion.effect().at(WallClock.SYSTEM.nowMs())
            : DeletionEffect.implied(deletion.range()));
  }

  @Override
  public CompletableFuture<ApplyResult> flush() {
    return write(LocalRegionCall::flushLater, RegionCall::flush);
  }

  @Override
  public <T> T ask(RegionRequest<T> request) throws StatusException {
    return anywhere(replica -> replica.ask(request));
  }

  @Override
  public RowBlocks scan(ScanRequest request) throws StatusException {
    return new ResumedRows(left -> anywhere(replica -> replica.scan(left)), request);
  }

  @Override
  public void stage(Path file, String stagedName) throws StatusException {
    anywhere(
        replica -> {
          replica.stage(file, stagedName);
          return null;
        });
  }

  /** Writes asynchronously if this node leads; otherwise on a thread that may block. */
  private CompletableFuture<ApplyResult> write(
      Function<LocalRegionCall, CompletableFuture<ApplyResult>> here, Call<ApplyResult> call) {
    if (!routes.ledHere(id)) {
      return later(call, false, routes.executor());
    }
    return here.apply(routes.local(id))
        .thenCompose(
            result ->
                LocalRegionCall.moved(result)
                    // There may be thousands at once, none of which may be refused.
                    ? later(call, true, routes.movedWrites())
                    : CompletableFuture.completedFuture(result));
  }

  private CompletableFuture<ApplyResult> later(
      Call<ApplyResult> call, boolean again, Executor threads) {
    try {
      return CompletableFuture.supplyAsync(() -> now(call, again), threads);
    } catch (RejectedExecutionException e) {
      // The pool is full, so the caller makes the call and waits.
      return CompletableFuture.completedFuture(
          routes.closed()
              ? new ApplyResult.Unavailable(StatusCode.WRITE_REJECTED, "This DataNode is stopping")
              : now(call, again));
    }
  }

  private ApplyResult now(Call<ApplyResult> call, boolean again) {
    try {
      return anywhere(call, again);
    } catch (StatusException e) {
      return new ApplyResult.Unavailable(e.code(), e.getMessage());
    }
  }

  private <T> T anywhere(Call<T> call) throws StatusException {
    return anywhere(call, false);
  }

  /**
   * Tries one node after another until one serves the call.
   *
   * @param tried whether an earlier attempt may have taken effect
   */
  private <T> T anywhere(Call<T> call, boolean tried) throws StatusException {
    boolean again = tried;
    LeaderSearch search = new LeaderSearch(id, routes);
    while (true) {
      LeaderSearch.Candidate candidate = search.next();
      try {
        T answer = again ? call.again(candidate.replica()) : call.of(candidate.replica());
        routes.leads(id, candidate.nodeId());
        return answer;
      } catch (ElsewhereException e) {
        again |= e.unanswered();
        search.failed(candidate, e);
      }
    }
  }
}
