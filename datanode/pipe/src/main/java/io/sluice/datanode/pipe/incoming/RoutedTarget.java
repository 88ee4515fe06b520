package io.sluice.datanode.pipe.incoming;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.SyncStateRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A region that receives changesets, through its leader. All calls have time-outs.
 *
 * @param calls of all targets of this node
 */
public record RoutedTarget(RegionAccess region, TargetCalls calls) implements TargetRegion {
  /** Time for writing a checkpoint; later ones will include it. */
  private static final long WRITE_MS_MAX = 10_000;

  @Override
  public UUID id() {
    return region.id();
  }

  @Override
  public Memory recall(Source source) throws TargetUnavailableException {
    SyncStateRequest.SyncState state = syncState(source);
    return new Memory(state.applied(), state.checkpoint(), state.history());
  }

  SyncStateRequest.SyncState syncState(Source source) throws TargetUnavailableException {
    try (TargetCalls.Call call = calls.begin("region " + id())) {
      return region.ask(new SyncStateRequest(source));
    } catch (StatusException e) {
      throw unavailable(e.getMessage(), e);
    }
  }

  @Override
  public boolean writeCheckpoint(SourceCheckpoint checkpoint, long expectSession)
      throws TargetUnavailableException {
    return !refused(new LogEntry.WriteCheckpoint(checkpoint, expectSession));
  }

  @Override
  public boolean writeHistory(Source source, SourceHistory history, long expectSession)
      throws TargetUnavailableException {
    return proposeIfSupported(new LogEntry.WriteSourceHistory(source, history, expectSession));
  }

  @Override
  public void rewind(Source source, long keptTo) throws TargetUnavailableException {
    proposeIfSupported(new LogEntry.TrackSource(source, keptTo, TimeRange.ALL));
  }

  @Override
  public void settle(Source source, long settledTo) throws TargetUnavailableException {
    proposeIfSupported(new LogEntry.SettleSource(source, settledTo));
  }

  /** Returns false if the entry is refused. Pipes must keep running during a rolling upgrade. */
  private boolean proposeIfSupported(LogEntry entry) throws TargetUnavailableException {
    ApplyResult result = resultOf(entry);
    return (result instanceof ApplyResult.Unavailable no && no.code() == StatusCode.UNSUPPORTED)
        || available(result) instanceof ApplyResult.Applied;
  }

  @Override
  public void forget(Source source, long pipeNumber) throws TargetUnavailableException {
    // Refused when the state belongs to a later pipe: then there is nothing to forget.
    refused(new LogEntry.ForgetSource(source, pipeNumber));
  }

  @Override
  public boolean deleteSeries(
      Source source, AppliedPosition expect, AppliedPosition set, List<DeviceSeries> series)
      throws TargetUnavailableException {
    List<Deletion.Device> devices =
        series.stream().map(one -> new Deletion.Device(one.device(), one.measurements())).toList();
    return !refused(
        new LogEntry.LoadDeletion(source, expect, set, new Deletion(TimeRange.ALL, true, devices)));
  }

  private boolean refused(LogEntry entry) throws TargetUnavailableException {
    return !(propose(entry) instanceof ApplyResult.Applied);
  }

  /** Returns any result except Unavailable, which is thrown. */
  ApplyResult propose(LogEntry entry) throws TargetUnavailableException {
    return available(resultOf(entry));
  }

  private ApplyResult resultOf(LogEntry entry) throws TargetUnavailableException {
    try (TargetCalls.Call call = calls.begin("region " + id())) {
      return region.propose(entry).get(WRITE_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw unavailable("no answer for " + WRITE_MS_MAX + " ms", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unavailable("this node is closing", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("a region's answer is never exceptional", e);
    }
  }

  private ApplyResult available(ApplyResult result) throws TargetUnavailableException {
    if (result instanceof ApplyResult.Unavailable unavailable) {
      throw unavailable(unavailable.message(), null);
    }
    return result;
  }

  private TargetUnavailableException unavailable(String text, Exception cause) {
    return new TargetUnavailableException("region " + region.id() + ": " + text, cause);
  }
}
