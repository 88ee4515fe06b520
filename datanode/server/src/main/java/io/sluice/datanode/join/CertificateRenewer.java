package io.sluice.datanode.join;

import io.sluice.common.config.HostPort;
import io.sluice.common.config.Settings;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.HttpProxy;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.TlsIdentity;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificate of a box at the address of its sink, after each start and then daily. The
 * expiry is not consulted, because the clock of a box can be wrong. Used by one thread.
 */
final class CertificateRenewer {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewer.class);
  private static final long RETRY_MS_MAX = TimeUnit.MINUTES.toMillis(5);
  private static final long FIRST_RETRY_MS = 1_000;
  private static final long REJECTED_PAUSE_MS = TimeUnit.HOURS.toMillis(1);

  private static final long RENEWED_PAUSE_MS = TimeUnit.DAYS.toMillis(1);

  private final Settings settings;
  private final OwnCluster cluster;
  private final ManagedCertificates managed;
  private final MonotonicClock clock;
  private long dueAtMs;
  private long retryMs = FIRST_RETRY_MS;
  private String failure = "";

  CertificateRenewer(
      Settings settings, OwnCluster cluster, ManagedCertificates managed, MonotonicClock clock) {
    this.settings = settings;
    this.cluster = cluster;
    this.managed = managed;
    this.clock = clock;
    this.dueAtMs = clock.nowMs() + (managed.box().isPresent() ? 0 : RENEWED_PAUSE_MS);
  }

  static Optional<HttpProxy> proxyOf(PipeSinkInfo sink) {
    return LinkPolicy.ofValidated(new LinkAttributes(sink.getLinkAttributes())).proxy();
  }

  void poll() {
    Optional<TlsIdentity> box = managed.box();
    if (box.isEmpty() || clock.nowMs() < dueAtMs) {
      return;
    }
    long pauseMs;
    try {
      pauseMs = renew(box.get()) ? RENEWED_PAUSE_MS : RETRY_MS_MAX;
    } catch (IOException | StatusException e) {
      pauseMs = retryMs;
      retryMs = Math.min(RETRY_MS_MAX, 2 * retryMs);
      warn(e);
    } catch (RejectedException e) {
      pauseMs = REJECTED_PAUSE_MS;
      warn(e);
    }
    dueAtMs = clock.nowMs() + pauseMs;
  }

  private boolean renew(TlsIdentity box) throws IOException, StatusException, RejectedException {
    Optional<PipeSinkInfo> sink =
        cluster.sinks().stream()
            .filter(
                each -> each.isSetTrustStore() && managed.forSink(each.getTrustStore()).isPresent())
            .findFirst();
    if (sink.isEmpty()) {
      return false;
    }
    var call =
        new CloudCall(
            new HostPort(sink.get().getHost(), sink.get().getPort()), proxyOf(sink.get()));
    managed.replaceBox(
        ManagedCertificates.boxKey(settings).read().key(),
        call.certificate(box, JoinMessage.of(JoinMessage.Type.RENEW)));
    failure = "";
    retryMs = FIRST_RETRY_MS;
    LOG.info(
        "Renewed the certificate of this box until {}", managed.box().orElseThrow().expiresAt());
    return true;
  }

  private void warn(Exception cause) {
    String text = FileTrouble.textOf(cause);
    if (!text.equals(failure)) {
      LOG.warn("Cannot renew the certificate of this box yet: {}", text);
    }
    failure = text;
  }
}
