package io.sluice.sync.receiver;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.PeerCertificate;
import java.util.Map;
import javax.net.ssl.SSLSession;

/**
 * Senders whose certificate was refused when they came last: it has expired, say, which the rules
 * cannot tell from its name. Thread-safe.
 */
final class RefusedCertificates {
  /** A refused sender tries again every few seconds; one that does not has given up. */
  static final long KEPT_MS = 60_000;

  private static final int SENDERS_MAX = 1_000;

  private final MonotonicClock clock;
  private final Map<Sender, Long> refusedAtMs = new LastUsed<>(SENDERS_MAX);

  RefusedCertificates(MonotonicClock clock) {
    this.clock = clock;
  }

  private record Sender(String address, String subject) {}

  /**
   * @param tls its connection's; null for a plain one, which shows no certificate
   */
  void judged(String address, SSLSession tls, boolean refused) {
    String subject = shown(tls);
    if (subject.isEmpty()) {
      return; // Several may be behind one address.
    }
    Sender sender = new Sender(address, subject);
    synchronized (this) {
      if (refused) {
        refusedAtMs.put(sender, clock.nowMs());
      } else {
        refusedAtMs.remove(sender);
      }
    }
  }

  /** Believed or not. */
  static String shown(SSLSession tls) {
    return PeerCertificate.of(tls)
        .map(certificate -> certificate.getSubjectX500Principal().getName())
        .orElse("");
  }

  synchronized boolean contains(String address, String subject) {
    Long atMs = refusedAtMs.get(new Sender(address, subject));
    return atMs != null && clock.nowMs() - atMs < KEPT_MS;
  }
}
