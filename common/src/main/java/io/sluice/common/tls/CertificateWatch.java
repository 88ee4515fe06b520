package io.sluice.common.tls;

import io.sluice.common.thread.Lane;
import io.sluice.common.time.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says in the log that a certificate ends soon: each day of its last thirty, at its end, and when
 * renewed. Says also, once, that one lacks the certificate of who signed it.
 */
public final class CertificateWatch {
  static final Duration WARNED_BEFORE = Duration.ofDays(30);

  private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
  private static final Duration REPEAT = Duration.ofDays(1);
  private static final long INTERVAL_MS = 60_000;

  private final Supplier<TlsIdentity> identity;
  private final WallClock clock;

  /** Of the certificate that was last spoken of; null before the first. */
  private Instant saidOf;

  private Instant saidAt;
  private boolean saidEnded;

  /** Of the certificate without its issuer's that was last spoken of; null before the first. */
  private Instant alone;

  /**
   * @param identity as it is at each moment
   */
  public CertificateWatch(Supplier<TlsIdentity> identity, WallClock clock) {
    this.identity = identity;
    this.clock = clock;
  }

  /** Looks now and then; ends with the lane. */
  public CertificateWatch lookingBy(Lane lane) {
    lane.repeat(0, INTERVAL_MS, this::look);
    return this;
  }

  /** Negative when it has ended; NaN without a certificate. */
  public double secondsLeft() {
    Instant end = identity.get().expiresAt();
    return end == null ? Double.NaN : Duration.between(now(), end).toSeconds();
  }

  private Instant now() {
    return Instant.ofEpochMilli(clock.nowMs());
  }

  void look() {
    TlsIdentity current = identity.get();
    Instant end = current.expiresAt();
    Instant now = now();
    if (end == null) {
      return;
    }
    lookForIssuer(current, end);
    if (now.isBefore(end.minus(WARNED_BEFORE))) {
      return;
    }
    boolean ended = !now.isBefore(end);
    if (end.equals(saidOf) && ended == saidEnded && now.isBefore(saidAt.plus(REPEAT))) {
      return;
    }
    saidOf = end;
    saidAt = now;
    saidEnded = ended;
    if (!ended) {
      LOG.warn(
          "the certificate of {} in {} expires at {}, in {} days: renew it, then LOAD"
              + " CONFIGURATION",
          current.subject(),
          current.keyStoreName(),
          end,
          Duration.between(now, end).toDays());
    } else {
      LOG.error(
          "the certificate of {} in {} expired at {}, so new connections fail. Renew it, and run LOAD CONFIGURATION.",
          current.subject(),
          current.keyStoreName(),
          end);
    }
  }

  private void lookForIssuer(TlsIdentity current, Instant end) {
    String missing = current.missingIssuer();
    if (missing != null && !end.equals(alone)) {
      alone = end;
      LOG.warn(
          "{} has the certificate of {} without that of {}, which signed it: whoever does not have"
              + " the latter refuses the former",
          current.keyStoreName(),
          current.subject(),
          missing);
    }
  }
}
