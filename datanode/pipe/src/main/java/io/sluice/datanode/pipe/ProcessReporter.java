package io.sluice.datanode.pipe;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.ProcessReport;
import io.sluice.common.rpc.ProcessReportResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.sync.receiver.contact.ConnectedProcesses;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the leading ConfigNode which processes of senders may send (ADR 77). While a sender is
 * connected, it also asks regularly, because a copy of that sender may appear at another DataNode.
 */
public final class ProcessReporter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");
  private static final long INTERVAL_MS = 500;

  /** The interval while a connection waits for its verdict. */
  private static final long WAITING_INTERVAL_MS = 100;

  private final ConnectedProcesses processes;
  private final int dataNode;
  private final ConfigNodeClient configNode;
  private final Supplier<ClusterFeatures> features;
  private final Lane lane = Lane.serial("sync-processes");
  private final AtomicBoolean requested = new AtomicBoolean();
  private Optional<Lane.Timer> repetition = Optional.empty();

  /** Starts to report. */
  public ProcessReporter(
      ConnectedProcesses processes,
      int dataNode,
      ConfigNodeClient configNode,
      Supplier<ClusterFeatures> features) {
    this.processes = processes;
    this.dataNode = dataNode;
    this.configNode = configNode;
    this.features = features;
    processes.reportWith(this::reportSoon);
  }

  private void reportSoon() {
    if (!requested.getAndSet(true)) {
      lane.offer(this::report);
    }
  }

  private void report() {
    requested.set(false);
    repetition.ifPresent(Lane.Timer::cancel);
    repetition =
        processes
            .take(dataNode)
            .map(
                report ->
                    lane.schedule(
                        deliver(report) ? WAITING_INTERVAL_MS : INTERVAL_MS, this::reportSoon));
  }

  /** Returns whether a connection still waits. */
  private boolean deliver(ProcessReport report) {
    if (features.get().supports(Feature.SENDER_PROCESSES)) {
      try {
        ProcessReportResp answer = configNode.probe(node -> node.reportSenderProcesses(report));
        RemoteFailure.check(answer.getStatus());
        return processes.apply(answer);
      } catch (StatusException e) {
        LOG.debug(
            "The processes of senders were not reported, which will be retried: {}",
            e.getMessage());
      }
    }
    processes.arbiterUnavailable();
    return false;
  }

  @Override
  public void close() {
    lane.shutdownNow();
  }
}
