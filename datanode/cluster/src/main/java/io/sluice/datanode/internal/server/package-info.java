/**
 * What this node does for the others of its cluster: {@link
 * io.sluice.datanode.internal.server.InternalService} answers ConfigNodes and other DataNodes;
 * beside it stands what it hands out piece by piece: scans, images, staged files.
 *
 * <p>Invariants: a call for a region is never passed on to a third node; a name from the network is
 * never a path; open scans are bounded and idle ones closed.
 *
 * <p>Ports for others to fill: {@link io.sluice.datanode.internal.server.PipeControl}, {@link
 * io.sluice.datanode.internal.server.ContinuousRuns}.
 */
package io.sluice.datanode.internal.server;
