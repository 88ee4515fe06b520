package io.sluice.datanode.session;

import io.sluice.common.net.RefusalLog;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the number of open sessions. Thread-safe. */
final class SessionLimiter {
  private static final Logger LOG = LoggerFactory.getLogger(SessionLimiter.class);

  private final int sessionsMax;

  /** Rejected clients retry at once, often hundreds of them. */
  private final RefusalLog logged;

  private int open;
  private long rejected;

  SessionLimiter(int sessionsMax, MonotonicClock clock) {
    this.sessionsMax = sessionsMax;
    this.logged = new RefusalLog(clock);
  }

  synchronized void acquire() throws StatusException {
    if (open < sessionsMax) {
      open++;
      return;
    }
    rejected++;
    String text =
        sessionsMax
            + " clients are logged in to this DataNode, which is the limit. Close a"
            + " session or raise dn_rpc_max_concurrent_client_num.";
    if (logged.isNews(text)) {
      LOG.warn("{}; {} refused so far", text, rejected);
    }
    throw new StatusException(StatusCode.EXECUTE_ERROR, text);
  }

  synchronized void release() {
    open--;
  }
}
