package io.sluice.datanode.statement;

import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusCode;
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
  private static final int LINE_CHARS_MAX = 500;

  @FunctionalInterface
  public interface Call<T> {
    T run() throws StatusException;
  }

  @FunctionalInterface
  public interface Task {
    void run() throws StatusException;
  }

  /**
   * Logs an action before it runs, so that a crash cannot hide it, and again if it fails. The rest
   * of a long text follows only if the user had the privilege.
   */
  public <T> T call(String action, Call<T> work) throws StatusException {
    String name = LogText.sanitize(user, NAME_CHARS_MAX);
    String text = action.strip().replaceAll("[\\s\\h]+", " ");
    String shown = LogText.sanitize(text, LINE_CHARS_MAX);
    boolean permitted = true;
    LOG.info("User {} from {} runs: {}", name, address, shown);
    try {
      return work.run();
    } catch (StatusException e) {
      permitted = e.code() != StatusCode.NO_PERMISSION;
      LOG.info("User {} from {} failed with status {}: {}", name, address, e.code(), shown);
      throw e;
    } finally {
      if (permitted && text.length() > LINE_CHARS_MAX) {
        LOG.info(
            "User {} from {} has run, in full: {}",
            name,
            address,
            LogText.sanitize(text, text.length()));
      }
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

  /** Logs that the user, which is an edge, has enrolled itself. */
  public void joined(String tokenId) {
    LOG.info("Edge {} has joined from {} with token {}", user, address, tokenId);
  }
}
