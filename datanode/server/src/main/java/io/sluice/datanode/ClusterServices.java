package io.sluice.datanode;

import io.sluice.common.config.Parameters;
import io.sluice.common.net.NodeSecret;
import io.sluice.common.net.SecretStage;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.node.NodeFault;
import io.sluice.common.node.SeenConfigNodes;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.ConfigNodeLocation;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.access.RootPassword;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.catalog.CatalogFreshness;
import io.sluice.datanode.membership.ClusterMembership;
import io.sluice.datanode.membership.IdentityWatch;
import io.sluice.datanode.membership.LeaderConfigNode;
import io.sluice.datanode.pipe.StoredPipeTable;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The second stage of a DataNode's start: joins the cluster and follows its catalog. */
final class ClusterServices {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterServices.class);
  private static final long RETRY_PAUSE_MS = 1_000;
  private static final long SECRET_WAIT_MS = 10_000;
  private static final long POLL_MS = 20;

  /** Distinguishes this process from earlier ones of the same node. */
  final long processId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);

  final LeaderConfigNode configNode;
  final ClusterMembership.Joined joined;
  final IdentityWatch identity;
  final CatalogCache catalog;
  final CatalogFreshness freshness;
  final RootPassword rootPassword;

  /** Blocks until a ConfigNode has accepted this node. */
  ClusterServices(NodeEnvironment node, NodeFault fault, Resources resources)
      throws IOException, StatusException, InterruptedException {
    Lane background = resources.addLane("catalog");
    var seen = new SeenConfigNodes(node.settings.folder(Parameters.DN_SYSTEM_DIR));
    if (node.settings.hasSoleConfigNode()) {
      // The original may since have taken back the ports of an earlier start.
      seen.forget();
    }
    configNode =
        resources.add(
            new LeaderConfigNode(
                node.options.configNodes(),
                seen,
                LeaderConfigNode.Options.DEFAULT,
                node.tls,
                node.clock));
    ClusterMembership membership =
        new ClusterMembership(node.options.membership(processId), configNode);
    StoredPipeTable storedPipes = new StoredPipeTable(node.settings.folder(Parameters.DN_SYNC_DIR));
    if (seen.nodes().size() > 1) {
      // With a single ConfigNode there is no other to try, and the refusal explains what is wrong.
      membership.knownCluster().ifPresent(configNode::restrictTo);
    }
    try {
      joined =
          membership.join(storedPipes.highestVersion(), NodeConfiguration.of(node.reconfiguration));
    } catch (StatusException refusal) {
      if (membership.isRemoved()) {
        fault.removed(refusal.getMessage());
      }
      throw refusal;
    }
    configNode.restrictTo(joined.clusterId());
    node.useRunningSettings();
    storedPipes.update(joined.pipes());
    identity =
        resources.add(
            new IdentityWatch(
                membership::confirm,
                IdentityWatch.Options.DEFAULT,
                node.clock,
                why -> fault.refused(why, membership.isRemoved())));
    catalog =
        new CatalogCache(
            joined.catalog(),
            configNode,
            background,
            nodes ->
                configNode.configNodes(
                    nodes.stream().map(ConfigNodeLocation::getInternal).toList()),
            node.clock);
    Lane refresher = resources.addLane("catalog-refresh");
    freshness = new CatalogFreshness(catalog::probe, refresher, node.clock);
    rootPassword = new RootPassword(catalog, node.tls.secret());
  }

  /**
   * Waits briefly until a node that is a whole cluster has its secret, so that its first client
   * after an upgrade already meets the new defaults.
   */
  void awaitOwnSecret(NodeSecret secret, MonotonicClock clock) throws InterruptedException {
    Catalog current = catalog.catalog();
    if (current.getDataNodesSize() == 1 && current.getConfigNodesSize() == 1) {
      Backoff.within(clock, SECRET_WAIT_MS, POLL_MS)
          .await(() -> secret.stage() == SecretStage.REQUIRED);
    }
  }

  /** Blocks until the catalog has every change that was acknowledged before this call. */
  void awaitCurrentCatalog() throws InterruptedException {
    Backoff backoff = Backoff.endless(RETRY_PAUSE_MS);
    while (true) {
      try {
        catalog.refresh();
        return;
      } catch (StatusException e) {
        LOG.warn("Waiting for a ConfigNode to confirm the catalog: {}", e.getMessage());
        backoff.pause();
      }
    }
  }

  int nodeId() {
    return joined.nodeId();
  }

  void heartbeatReceived() {
    identity.heard();
    freshness.heartbeatReceived();
  }
}
