package io.sluice.common.sync.manage;

/**
 * What has become of a directive at its sender.
 *
 * @param attribute of a setting, {@link #INSPECTION}, or empty for another request
 * @param message the cause of a failure, or the result of a request
 */
public record Outcome(long id, String attribute, State state, String message) {
  private static final int MESSAGE_CHARS_MAX = 500;

  /** Inspections are counted separately, so that they do not displace the result of a repair. */
  static final String INSPECTION = "?";

  /** The codes are stored and sent. */
  public enum State {
    RUNNING(1),
    DONE(2),
    /** A comparison has ended, and the two ends are not known to be equal. */
    DIFFERENT(3),
    FAILED(4);

    final int code;

    State(int code) {
      this.code = code;
    }
  }

  /** Shortens the texts and removes their control characters. */
  public Outcome {
    attribute = SenderStatus.shown(attribute, SenderStatus.NAME_CHARS_MAX);
    message = SenderStatus.shown(message, MESSAGE_CHARS_MAX);
  }

  /** Returns an outcome of this directive. */
  public static Outcome of(Directive directive, State state, String message) {
    return new Outcome(directive.id(), attributeOf(directive), state, message);
  }

  static String attributeOf(Directive directive) {
    if (directive instanceof Directive.Setting setting) {
      return setting.attribute();
    }
    return directive.isInspection() ? INSPECTION : "";
  }

  /** Returns whether this is the outcome of a request. */
  public boolean isRequest() {
    return attribute.isEmpty() || attribute.equals(INSPECTION);
  }
}
