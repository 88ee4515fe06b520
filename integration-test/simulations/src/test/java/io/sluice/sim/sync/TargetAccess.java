package io.sluice.sim.sync;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PropertyState;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceHistory;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.datanode.request.SyncStateRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.sim.disk.SimDisk;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Unavailable;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A node's access to a region of its cluster: calls to the region's leader, which may fail. */
final class TargetAccess implements RegionAccess {
  private static final long LATE_MS_MAX = 12_000;

  private final SimCloud cluster;
  private final ReceivingNode node;
  private final UUID id;

  TargetAccess(SimCloud cluster, ReceivingNode node, UUID id) {
    this.cluster = cluster;
    this.node = node;
    this.id = id;
  }

  @Override
  public UUID id() {
    return id;
  }

  /** Receivers only request a region's state of a source. */
  @Override
  @SuppressWarnings("unchecked") // the answer has the request's type
  public <T> T ask(RegionRequest<T> request) throws StatusException {
    Source source = ((SyncStateRequest) request).source();
    block();
    ReceivingRegion region = cluster.reach(id);
    return (T)
        new SyncStateRequest.SyncState(
            region.record(source),
            region.image().checkpoints().get(source),
            region.image().sourceHistories().getOrDefault(source, SourceHistory.NONE),
            PropertyState.NONE);
  }

  /** Blocks the caller during a call to the leader, while the rest of the simulation continues. */
  private void block() {
    node.effect();
    if (cluster.world.strikes(SyncFault.TARGET_SLOW, 0.05)) {
      node.waitFor(cluster.world.between(1, 1_500));
    }
  }

  @Override
  public void stage(Path file, String stagedName) throws StatusException {
    node.effect();
    cluster.stage(id, stagedName, SimDisk.file(file));
  }

  @Override
  public CompletableFuture<ApplyResult> propose(LogEntry entry) {
    boolean waits =
        entry instanceof LogEntry.WriteCheckpoint
            || entry instanceof LogEntry.WriteSourceHistory
            || entry instanceof LogEntry.TrackSource
            || entry instanceof LogEntry.SettleSource
            || entry instanceof LogEntry.ForgetSource;
    return waits ? CompletableFuture.completedFuture(decided(entry)) : proposed(entry);
  }

  /** Proposes an entry and waits for its result. */
  private ApplyResult decided(LogEntry entry) {
    block();
    Proposal proposal = cluster.propose(id, entry);
    if (cluster.world.strikes(SyncFault.PROPOSAL_LOST, 0.02)) {
      return unavailable();
    }
    if (cluster.world.strikes(SyncFault.PROPOSAL_LATE, 0.02)) {
      cluster.world.after(cluster.world.between(1, LATE_MS_MAX), proposal::apply);
      return unavailable();
    }
    ApplyResult result = proposal.apply();
    node.effect();
    return cluster.world.strikes(SyncFault.RESPONSE_LOST_AFTER_APPLY, 0.02)
        ? unavailable()
        : result;
  }

  private CompletableFuture<ApplyResult> proposed(LogEntry entry) {
    node.effect();
    CompletableFuture<ApplyResult> answer = new CompletableFuture<>();
    Proposal proposal = cluster.propose(id, entry);
    long delayMs = cluster.world.between(1, 30);
    if (cluster.world.strikes(SyncFault.PROPOSAL_LOST, 0.03)) {
      answerLater(answer, delayMs, unavailable());
      return answer;
    }
    if (cluster.world.strikes(SyncFault.PROPOSAL_LATE, 0.04)) {
      cluster.world.after(cluster.world.between(50, LATE_MS_MAX), proposal::apply);
      answerLater(answer, delayMs, unavailable());
      return answer;
    }
    if (cluster.world.strikes(SyncFault.PROPOSAL_TWICE, 0.05)) {
      cluster.world.after(cluster.world.between(1, LATE_MS_MAX), proposal::apply);
    }
    boolean lost = cluster.world.strikes(SyncFault.RESPONSE_LOST_AFTER_APPLY, 0.03);
    cluster.world.after(
        delayMs,
        () -> {
          ApplyResult result = proposal.apply();
          answerLater(answer, cluster.world.between(1, 10), lost ? unavailable() : result);
        });
    return answer;
  }

  private void answerLater(
      CompletableFuture<ApplyResult> answer, long delayMs, ApplyResult result) {
    node.after(delayMs, () -> answer.complete(result));
  }

  private static ApplyResult unavailable() {
    return new Unavailable(StatusCode.PIPE_ERROR, "not known");
  }

  /** An entry proposed to a region's log; it may arrive twice, or after later ones. */
  record Proposal(SimCloud cluster, UUID region, LogEntry entry, long number, long age) {
    ApplyResult apply() {
      return cluster.apply(this);
    }
  }

  // ---------------------------------------------------------------- not asked for

  @Override
  public RowBlocks scan(ScanRequest request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<ApplyResult> flush() {
    throw new UnsupportedOperationException();
  }
}
