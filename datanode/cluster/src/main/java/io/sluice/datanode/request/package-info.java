/**
 * Requests to a region's leader: a class for each {@link io.sluice.datanode.request.RegionRequest},
 * with its answer and its encoding.
 *
 * <p>To add one: its class here, its structs and its call in {@code cluster.thrift}, and the call's
 * line in {@code RegionCalls}. {@code routing} finds the leader, waits and tries again.
 *
 * <p>Never imports {@code routing}, statements, the client protocol, or pipes.
 */
package io.sluice.datanode.request;
