/**
 * What this node asks of other DataNodes: files of their replicas ({@link
 * io.sluice.datanode.internal.client.ThriftPeers}), and questions that go to all of them at once,
 * for statements that show or check the whole cluster. What is asked of one region's leader is in
 * {@code routing}.
 *
 * <p>Invariants: a name from the network is never a path; a node that does not answer is left out
 * after a bounded time.
 */
package io.sluice.datanode.internal.client;
