package io.sluice.sync.sender.core;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.frame.Refusal;
import java.util.List;

/**
 * Why a feed has failed.
 *
 * @param text the reason, for an operator
 */
public record Trouble(Cause cause, String text) {

  /** Causes, as they are counted and shown. Each has the name of a {@link ProblemCode}. */
  public enum Cause {
    /** No connection, or it was lost. */
    UNREACHABLE,
    /** The receiver refuses the sender until an operator changes something. */
    REFUSED,
    /** The receiver cannot create the database. */
    DATABASE,
    /** A series differs from the receiver's schema; an operator must resolve that. */
    CONFLICT,
    /** A passing failure of the receiver. */
    TRANSFER,
    /** A failure of the sending region, such as a file that cannot be read. */
    SOURCE
  }

  /** Classifies a refusal. */
  public static Trouble of(Refusal code, String text) {
    Cause cause =
        switch (code) {
          case WHITE_LIST,
              VERSION,
              SAME_CLUSTER,
              OLD_PIPE,
              PRECISION,
              STAGING_LIMIT,
              DAMAGED,
              CREDENTIALS,
              DUPLICATE ->
              Cause.REFUSED;
          case DATABASE -> Cause.DATABASE;
          case TOO_MANY_CONNECTIONS, SHAKE_AGAIN, UNAVAILABLE, CHECKSUM, PROTOCOL, STOPPING ->
              Cause.TRANSFER;
        };
    return new Trouble(cause, text);
  }

  /** Whether a successful handshake ends it; the others end when data is applied. */
  boolean endsWithWelcome() {
    return cause == Cause.UNREACHABLE || cause == Cause.REFUSED || cause == Cause.DATABASE;
  }

  /** Returns the health of a pipe that has this failure. */
  public Health at(Health.Level level) {
    return new Health(level, List.of(new Finding(ProblemCode.valueOf(cause.name()), text)));
  }
}
