package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How many clients may be logged in at once; one more is told so. Thread-safe. */
public final class ClientPlaces {
  private static final Logger LOG = LoggerFactory.getLogger(ClientPlaces.class);

  /** Refused clients come again at once, often hundreds of them. */
  private static final long LOG_EACH_MS = 60_000;

  private final int max;
  private final String full;
  private final MonotonicClock clock;
  private int taken;
  private long refused;
  private long loggedAtMs;

  private ClientPlaces(int max, String full, MonotonicClock clock) {
    this.max = max;
    this.full = full;
    this.clock = clock;
  }

  public static ClientPlaces atMost(int max, MonotonicClock clock) {
    return new ClientPlaces(
        max,
        max
            + " clients are logged in to this DataNode, and it takes no more"
            + " (dn_rpc_max_concurrent_client_num)",
        clock);
  }

  /**
   * Nobody may log in.
   *
   * @param why what a client is told
   */
  public static ClientPlaces none(String why, MonotonicClock clock) {
    return new ClientPlaces(0, why, clock);
  }

  synchronized void take() throws StatusException {
    if (taken < max) {
      taken++;
      return;
    }
    refused++;
    long nowMs = clock.nowMs();
    if (refused == 1 || nowMs - loggedAtMs >= LOG_EACH_MS) {
      loggedAtMs = nowMs;
      LOG.warn("{}; {} refused so far", full, refused);
    }
    throw new StatusException(StatusCode.EXECUTE_ERROR, full);
  }

  synchronized void giveBack() {
    taken--;
  }
}
