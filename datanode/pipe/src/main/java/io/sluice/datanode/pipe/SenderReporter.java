package io.sluice.datanode.pipe;

import io.sluice.common.device.KnownDevices;
import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.rpc.SendersReportResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.thread.Lane;
import io.sluice.common.value.Fields;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.sync.receiver.contact.SenderContacts;
import java.nio.ByteBuffer;
import java.util.Map;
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
  private final Lane lane = Lane.serial("sync-reporter");

  /** Starts to report. */
  public SenderReporter(
      SenderContacts contacts, ConfigNodeClient configNode, Supplier<ClusterFeatures> features) {
    this.contacts = contacts;
    this.configNode = configNode;
    this.features = features;
    lane.repeat(INTERVAL_MS, INTERVAL_MS, this::reportIfSupported);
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
      if (answer.isSetDirectives()) {
        report.getContacts().forEach(contact -> direct(contact, answer.getDirectives()));
      }
      if (answer.isSetDevices()) {
        report.getContacts().forEach(contact -> list(contact, answer.getDevices()));
      }
    } catch (StatusException e) {
      LOG.debug("The senders were not reported, which will be retried: {}", e.getMessage());
      contacts.putBack(report);
    }
  }

  private void direct(SenderContact contact, Map<String, ByteBuffer> byChannel) {
    ByteBuffer open = byChannel.get(contact.getChannel());
    if (open != null) {
      contacts.direct(
          contact, Fields.decode(Fields.bytesOf(open), ManagementBytes::readDirectives));
    }
  }

  private void list(SenderContact contact, Map<String, ByteBuffer> byChannel) {
    ByteBuffer known = byChannel.get(contact.getChannel());
    if (known != null && contact.isSetDevices()) {
      contacts.list(contact, Fields.decode(Fields.bytesOf(known), KnownDevices::read));
    }
  }

  @Override
  public void close() {
    lane.shutdownNow();
  }
}
