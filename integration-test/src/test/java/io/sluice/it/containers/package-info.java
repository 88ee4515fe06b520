/**
 * Tests of whole clusters in containers, with faults that need separate machines: broken, lossy or
 * slow networks, full disks, frozen machines, changed addresses. They need Linux and a container
 * engine on this machine; run them with {@code mvn verify -Pcontainers}.
 *
 * <p>Nouns: {@link io.sluice.it.containers.SluiceCluster} (the fixture: nodes of the image under
 * test on a network of the test's own, at fixed addresses), {@link
 * io.sluice.it.containers.SluiceNode} (one container, and what can be done to it), {@link
 * io.sluice.it.containers.NetworkFaults}, {@link io.sluice.it.containers.AcknowledgedRows} (a
 * writer that knows what it was promised, and the check with which every test ends: each
 * acknowledged point is on the cloud exactly as last written).
 *
 * <p>Tests start clusters through {@link io.sluice.it.TestClusters#containers}. Clusters are shared
 * between the tests of a class; each test uses databases, sinks and pipes of its own. {@code
 * docs/testing.md} lists reintroduced bugs and the tests that found them.
 */
package io.sluice.it.containers;
