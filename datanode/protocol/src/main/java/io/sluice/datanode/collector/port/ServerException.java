package io.sluice.datanode.collector.port;

import java.io.IOException;

/** A request to a server has failed. */
public final class ServerException extends IOException {
  private final Kind kind;

  /** What the collector does next. */
  public enum Kind {
    /** It connects again, and resumes the subscription. */
    CONNECTION,
    /** It waits longer, so that the server does not lock the account. */
    REFUSED,
    /** It subscribes again. */
    SUBSCRIPTION_LOST,
    /** It looks for oversized or malformed values, and subscribes again without them. */
    TOO_LARGE
  }

  public ServerException(Kind kind, String message) {
    this(kind, message, null);
  }

  public ServerException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
