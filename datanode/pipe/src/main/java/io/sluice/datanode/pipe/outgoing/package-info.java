/**
 * The regions led here as the sender's ports want them: which of them a pipe ships, and the file
 * that each of their sealed ranges goes out as.
 *
 * <p>Nouns: {@link io.sluice.datanode.pipe.outgoing.RegionSources} (what is led here now), {@link
 * io.sluice.datanode.pipe.outgoing.RegionSource} (one region's ranges in log order), {@link
 * io.sluice.datanode.pipe.outgoing.ShippingOrder} (who waits for a dropped database), {@link
 * io.sluice.datanode.pipe.outgoing.ReleasedChangeset} (series as they stand, when they rejoin).
 *
 * <p>Path of a range: sealed file → linked or cut into {@code outgoing/}, a deletion written there
 * as a {@link io.sluice.datanode.pipe.outgoing.DeletionChangeset} → sync-sender, which closes it.
 *
 * <p>Invariants: files of regions are linked or copied, never moved; ranges go out in log order.
 *
 * <p>Never imports the packages beside and above it, sync-receiver, statements or SQL.
 */
package io.sluice.datanode.pipe.outgoing;
