/**
 * Keeps one point from replacing another because of what the node has done to its timestamp or its
 * name (ADR 126). {@link io.sluice.datanode.write.collision.ClusterCollisions} sends a write's rows
 * to the {@code LeaderClaims} of their regions' leaders, where {@code Collisions} decides.
 *
 * <p><b>Terms.</b> Two points <em>collide</em> if they get the same series and timestamp, although
 * their senders gave them different times or names, or no time. A {@code SentRow} has what the
 * stored row lacks to tell that: the dropped digits of its time, and its {@code Origin}.
 *
 * <p><b>Invariant.</b> Of two colliding points, the first is kept. The second moves to a free
 * timestamp if the node has chosen its time, and is refused otherwise. A point that is sent again
 * with the same time and name replaces its predecessor.
 *
 * <p><b>Why it holds.</b> A row claims its place in the {@code DeviceHistory} before it is written,
 * so concurrent writes see each other. A history is complete from some time on. A row with dropped
 * digits before that time is compared with the stored points instead, and is refused if its series
 * has another value there. A claim can outlive its point, because a write can fail and a point can
 * be deleted. A finished claim therefore refuses a row only if its point is stored. A new leader
 * begins new histories, after {@code OpenWrites} has drained what its predecessor admitted.
 */
package io.sluice.datanode.write.collision;
