package io.sluice.common.tls;

import io.sluice.common.config.SettingsException;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.WallClock;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has an expired certificate replaced as soon as there is another, and says in the log why one that
 * is there is not taken: the operator can ask nobody else.
 */
public final class CertificateRenewal {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
  private static final long INTERVAL_MS = 10_000;

  private final Owner owner;
  private final WallClock clock;

  /** Why the last look found nothing to take; null when it had nothing to complain of. */
  private String said;

  public CertificateRenewal(Owner owner, WallClock clock) {
    this.owner = owner;
    this.clock = clock;
  }

  /** Looks now and then; ends with the lane. */
  public void lookingBy(Lane lane) {
    lane.repeat(INTERVAL_MS, INTERVAL_MS, this::look);
  }

  void look() {
    try {
      owner.replaceExpired(Instant.ofEpochMilli(clock.nowMs()));
      said = null;
    } catch (SettingsException e) {
      sayOnce(e.getMessage(), null);
    } catch (RuntimeException | Error e) {
      sayOnce(e.toString(), e);
    }
  }

  private void sayOnce(String why, Throwable bug) {
    if (!why.equals(said)) {
      said = why;
      LOG.warn("an expired certificate stays in use: {}", why, bug);
    }
  }

  /** Has the certificate that others see. */
  @FunctionalInterface
  public interface Owner {
    /**
     * Takes another one if its own has expired and there is one.
     *
     * @throws SettingsException saying why the one that is there cannot be taken
     */
    void replaceExpired(Instant now) throws SettingsException;
  }
}
