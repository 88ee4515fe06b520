package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.write.collision.SentRow;
import io.sluice.storage.region.ApplyResult;

/**
 * The outcome of one write.
 *
 * @param code the status code for the client: 200 if written
 * @param again whether a retry may succeed
 */
public record WriteOutcome(int code, String text, boolean again) {
  public static final WriteOutcome DONE = new WriteOutcome(StatusCode.SUCCESS, "", false);

  /** Codes from here on are used between nodes only. */
  private static final int FIRST_INTERNAL_CODE = 1190;

  private static final int LAST_INTERNAL_CODE = 1199;

  public boolean done() {
    return code == StatusCode.SUCCESS;
  }

  /**
   * Returns whether the write failed because of the cluster's state and not because of its data.
   */
  public boolean worthRetrying() {
    return again
        || switch (code) {
          case StatusCode.EXECUTE_ERROR,
              StatusCode.INTERNAL_ERROR,
              StatusCode.DISPATCH_ERROR,
              StatusCode.READ_ONLY,
              StatusCode.WRITE_REJECTED ->
              true;
          default -> false;
        };
  }

  public static WriteOutcome refused(StatusException cause) {
    return new WriteOutcome(outward(cause.code()), cause.getMessage(), false);
  }

  /** Returns the outcome of a row that {@linkplain SentRow#collides collides}. */
  public static WriteOutcome collision(SentRow row, TimePrecision precision) {
    return new WriteOutcome(StatusCode.POINT_COLLISION, row.refusal(precision), false);
  }

  public static WriteOutcome of(ApplyResult result) {
    if (result instanceof ApplyResult.Applied) {
      return DONE;
    }
    if (result instanceof ApplyResult.Refused refused) {
      return new WriteOutcome(outward(refused.code()), refused.message(), false);
    }
    if (result instanceof ApplyResult.Unavailable unavailable) {
      return new WriteOutcome(outward(unavailable.code()), unavailable.message(), true);
    }
    return new WriteOutcome(
        StatusCode.INTERNAL_ERROR, "the region answered a write like a pipe's piece", false);
  }

  private static int outward(int code) {
    return code >= FIRST_INTERNAL_CODE && code <= LAST_INTERNAL_CODE
        ? StatusCode.DISPATCH_ERROR
        : code;
  }

  /** Throws the error, if the write failed. */
  public void orThrow() throws StatusException {
    if (!done()) {
      throw new StatusException(code, text);
    }
  }
}
