package io.sluice.datanode.statement;

import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what one client does to access rights, pipes and stored data.
 *
 * @param address of the client
 */
public record AuditLog(String user, String address) {
  private static final Logger LOG = LoggerFactory.getLogger("io.sluice.audit");
  private static final int NAME_CHARS_MAX = 256;
  private static final int ACTION_CHARS_MAX = 10_000;

  @FunctionalInterface
  public interface Call<T> {
    T run() throws StatusException;
  }

  @FunctionalInterface
  public interface Task {
    void run() throws StatusException;
  }

  /** Logs an action before it runs, so that a crash cannot hide it, and again if it fails. */
  public <T> T call(String action, Call<T> work) throws StatusException {
    String name = LogText.sanitize(user, NAME_CHARS_MAX);
    String shown = LogText.sanitize(action.strip().replaceAll("[\\s\\h]+", " "), ACTION_CHARS_MAX);
    LOG.info("User {} from {} runs: {}", name, address, shown);
    try {
      return work.run();
    } catch (StatusException e) {
      LOG.info("User {} from {} failed with status {}: {}", name, address, e.code(), shown);
      throw e;
    }
  }

  /** Like {@link #call}, for work without a result. */
  public void run(String action, Task work) throws StatusException {
    call(
        action,
        () -> {
          work.run();
          return null;
        });
  }
}
