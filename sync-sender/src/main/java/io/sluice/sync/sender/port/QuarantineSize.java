package io.sluice.sync.sender.port;

/**
 * What a pipe omits of one region.
 *
 * @param conflicts the number of series that only RETRY PIPE releases
 * @param waiting the number of series that wait for room at the receiver
 */
public record QuarantineSize(int conflicts, int waiting) {
  public static final QuarantineSize NONE = new QuarantineSize(0, 0);
}
