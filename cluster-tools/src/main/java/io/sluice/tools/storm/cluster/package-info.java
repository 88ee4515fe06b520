/**
 * The processes of a storm and the faults that it injects into them.
 *
 * <p>A {@link io.sluice.tools.storm.cluster.Deployment} is an edge and a cloud with the shipped
 * configuration. A {@link io.sluice.tools.storm.cluster.Fault} names its nodes by {@link
 * io.sluice.tools.storm.cluster.NodeName}, so a seed can draw it before any process exists. The
 * {@link io.sluice.tools.storm.cluster.FaultInjector} times one fault while clients continue. A
 * {@link io.sluice.tools.storm.cluster.StormClient} is a session of the published client library.
 *
 * <p>This package does not know the operations that the clients run.
 */
package io.sluice.tools.storm.cluster;
