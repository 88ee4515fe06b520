package io.sluice.datanode.verify;

/**
 * What a comparison has left out because it had expired only at the receiver.
 *
 * @param known false if the receiver is too old to report its TTLs
 * @param firstShownTime the latest cutoff that shortened a comparison; Long.MIN_VALUE for none
 * @param varies whether some devices were compared from an earlier time
 */
public record ReceiverExpiry(boolean known, long firstShownTime, boolean varies) {}
