package io.sluice.datanode.pipe;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.rpc.SendersReportResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.DaemonThreads;
import io.sluice.common.thread.RepeatedTask;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.sync.receiver.contact.SenderContacts;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports this DataNode's contacts with senders to the leading ConfigNode, in one call for all of
 * them. A node without senders makes no calls.
 */
public final class SenderReporter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private static final long INTERVAL_MS = 500;

  private final SenderContacts contacts;
  private final ConfigNodeClient configNode;
  private final Supplier<ClusterFeatures> features;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("sync-reporter"));

  /** Starts to report. */
  @SuppressWarnings("FutureReturnValueIgnored") // The task logs its failures and ends with close().
  public SenderReporter(
      SenderContacts contacts, ConfigNodeClient configNode, Supplier<ClusterFeatures> features) {
    this.contacts = contacts;
    this.configNode = configNode;
    this.features = features;
    timer.scheduleWithFixedDelay(
        new RepeatedTask("the report of senders", this::reportIfSupported),
        INTERVAL_MS,
        INTERVAL_MS,
        TimeUnit.MILLISECONDS);
  }

  private void reportIfSupported() {
    if (features.get().supports(Feature.SENDER_TABLE)) {
      contacts.take().ifPresent(this::report);
    }
  }

  private void report(SendersReport report) {
    try {
      SendersReportResp answer = configNode.read(node -> node.reportSenders(report));
      RemoteFailure.check(answer.getStatus());
      answer.getOverwrites().forEach(contacts::tell);
    } catch (StatusException e) {
      LOG.debug("The senders were not reported, which will be retried: {}", e.getMessage());
      contacts.putBack(report);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
