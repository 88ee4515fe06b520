package io.sluice.it;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sluice.it.containers.ContainerNetwork;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.Place;
import io.sluice.tools.local.ScratchFolder;
import io.sluice.tools.proxy.ProxyNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;

/**
 * The clusters of one test class, in a temporary folder; killed after the last test. When a test
 * fails, the nodes' logs are copied to {@code target/node-logs} and their last lines printed. Nodes
 * run as processes on this machine or in {@link #containers}, whose logs are only printed.
 */
public final class TestClusters
    implements BeforeAllCallback,
        AfterTestExecutionCallback,
        LifecycleMethodExecutionExceptionHandler,
        AfterAllCallback {
  private final List<LocalCluster> clusters = new ArrayList<>();
  private ScratchFolder folder;
  private ProxyNetwork network;
  private ContainerNetwork containers;

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    if (!isNested(context)) {
      folder = new ScratchFolder("sluice-" + context.getRequiredTestClass().getSimpleName());
    }
  }

  /** A nested test class shares the clusters of the class around it. */
  private static boolean isNested(ExtensionContext context) {
    return context.getRequiredTestClass().isAnnotationPresent(Nested.class);
  }

  /** A temporary folder, deleted with the clusters. */
  public Path folder() {
    return folder.path();
  }

  /** Creates a cluster without nodes; its nodes will use 127.0.0.1. */
  public LocalCluster named(String name) {
    return named(name, Map.of());
  }

  /** Like {@link #named(String)}, with settings that replace the shipped ones. */
  public LocalCluster named(String name, Map<String, String> settings) {
    return named(name, settings, Place.LOOPBACK);
  }

  /** Like {@link #named(String, Map)}, with more environment variables for every node. */
  public LocalCluster withEnvironment(
      String name, Map<String, String> settings, Map<String, String> variables) {
    LocalNode.Launcher usual = Build.launcher();
    Map<String, String> environment = new HashMap<>(usual.environment());
    environment.putAll(variables);
    var launcher = new LocalNode.Launcher(usual.script(), usual.confFolder(), environment);
    return added(new LocalCluster(name, folder.path(), launcher, withoutBalancer(settings)));
  }

  /** Creates a cluster in {@link #network}, with settings that replace the shipped ones. */
  public LocalCluster apart(String name, Map<String, String> settings) throws IOException {
    return named(name, settings, network());
  }

  /**
   * Creates a cluster whose nodes are started by another launcher than the checkout's, with its
   * configuration.
   */
  public LocalCluster startedBy(String name, Path script, Path conf) {
    Map<String, String> environment = Map.of("JAVA_HOME", System.getProperty("java.home"));
    return added(
        new LocalCluster(
            name, folder.path(), new LocalNode.Launcher(script, conf, environment), Map.of()));
  }

  private LocalCluster named(String name, Map<String, String> settings, Place.Network places) {
    return added(
        new LocalCluster(name, folder.path(), Build.launcher(), withoutBalancer(settings), places));
  }

  /** Most tests rely on replicas staying where they are. */
  private static Map<String, String> withoutBalancer(Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.putIfAbsent("balancer_enabled", "false");
    return all;
  }

  private LocalCluster added(LocalCluster cluster) {
    clusters.add(cluster);
    return cluster;
  }

  /**
   * The network shared by all clusters. Skips the test, with the reason, if this machine cannot
   * have one.
   */
  public ProxyNetwork network() throws IOException {
    if (network == null) {
      assumeTrue(ProxyNetwork.missing().isEmpty(), ProxyNetwork.missing());
      network = new ProxyNetwork();
    }
    return network;
  }

  /** Returns the network for clusters in containers, which requires a container engine. */
  public ContainerNetwork containers() {
    if (containers == null) {
      containers = new ContainerNetwork();
    }
    return containers;
  }

  @Override
  public void afterTestExecution(ExtensionContext context) throws IOException {
    if (context.getExecutionException().isPresent()) {
      keepLogs(context);
    }
  }

  @Override
  public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    keepLogs(context);
    throw failure;
  }

  private void keepLogs(ExtensionContext context) throws IOException {
    if (containers != null) {
      containers.printLogEnds();
    }
    if (clusters.isEmpty()) {
      return;
    }
    NodeLogs.keep(
        clusters,
        Path.of("target", "node-logs")
            .resolve(context.getRequiredTestClass().getSimpleName())
            .resolve(context.getTestMethod().map(method -> method.getName()).orElse("start")));
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
    if (isNested(context)) {
      return;
    }
    try {
      if (context.getExecutionException().isPresent()) {
        keepLogs(context);
      }
    } finally {
      for (LocalCluster cluster : clusters) {
        for (LocalNode node : cluster.nodes()) {
          node.kill9();
        }
      }
      if (network != null) {
        network.close();
      }
      if (containers != null) {
        containers.close();
      }
      folder.close();
    }
  }
}
