package io.sluice.sim.replica;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Silences the product's messages about the simulated faults, unless one history is traced. */
final class QuietLogs implements BeforeAllCallback, AfterAllCallback {
  static final Long TRACED_SEED = Long.getLong("sluice.replica.seed");

  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final Level before = root.getLevel();

  @Override
  public void beforeAll(ExtensionContext context) {
    root.setLevel(TRACED_SEED == null ? Level.OFF : Level.INFO);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    root.setLevel(before);
  }
}
