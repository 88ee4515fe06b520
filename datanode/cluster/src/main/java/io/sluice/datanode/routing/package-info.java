/**
 * Access to every region of the cluster.
 *
 * <p>Nouns: {@link io.sluice.datanode.routing.ClusterRegions} (which region a device lives in),
 * {@link io.sluice.datanode.routing.RegionAccess} (a region reached at its leader, here or on
 * another node), {@link io.sluice.datanode.routing.RegionCall} (one attempt at one node).
 *
 * <p>A row: {@code CatalogRegions} finds its region in the catalog (creating the database of a
 * first write), {@code RegionRoutes} picks {@code LocalRegionCall} or {@code RemoteRegionCall}; a
 * remote one arrives at the other node's {@code InternalService}.
 *
 * <p>Invariants: a region is read and written at its leader only; a call that may have taken effect
 * is only repeated if it is idempotent.
 *
 * <p>A port for others to fill: {@code EntryBytes}. Never imports statements, the client protocol,
 * or pipes.
 */
package io.sluice.datanode.routing;
