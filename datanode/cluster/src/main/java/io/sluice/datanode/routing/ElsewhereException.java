package io.sluice.datanode.routing;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.OptionalInt;
import java.util.UUID;

/** A node could not serve a call for a region, so {@link RoutedRegion} tries another one. */
public final class ElsewhereException extends Exception {
  private final boolean unanswered;
  private final transient OptionalInt leader;
  private final String failure;

  private ElsewhereException(
      String message, boolean unanswered, OptionalInt leader, String failure, Throwable cause) {
    super(message, cause);
    this.unanswered = unanswered;
    this.leader = leader;
    this.failure = failure;
  }

  /**
   * The node does not hold the region, or does not lead it.
   *
   * @param leader the DataNode that leads, as far as that one has heard
   */
  static ElsewhereException notHere(UUID region, OptionalInt leader) {
    return new ElsewhereException(RegionCall.notHereText(region), false, leader, null, null);
  }

  /**
   * The node's replica of the region cannot be opened.
   *
   * @param why naming the DataNode
   */
  static ElsewhereException failed(UUID region, String why) {
    return new ElsewhereException(
        "Region " + region + " has failed " + why, false, OptionalInt.empty(), why, null);
  }

  /**
   * The node did not answer. The call may have taken effect, unless it was certainly never sent.
   */
  static ElsewhereException unanswered(String text, Throwable cause) {
    return new ElsewhereException(text, true, OptionalInt.empty(), null, cause);
  }

  boolean unanswered() {
    return unanswered;
  }

  /** Why the node's replica cannot be opened; null for other causes. */
  public String failure() {
    return failure;
  }

  public OptionalInt leader() {
    return leader;
  }

  StatusException asStatus() {
    return new StatusException(
        unanswered ? StatusCode.DISPATCH_ERROR : StatusCode.REGION_NOT_HERE, getMessage(), this);
  }
}
