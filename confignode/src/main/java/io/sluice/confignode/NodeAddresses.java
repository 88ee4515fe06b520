package io.sluice.confignode;

import io.sluice.common.config.HostPort;
import io.sluice.common.config.SoleConfigNode;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.thrift.ImageConverter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a ConfigNode's place in its cluster: tells the leader where it listens after a restart, and
 * asks whether it still belongs when it hears of no leader: one that was removed is told so by the
 * others only.
 */
final class NodeAddresses {
  private static final Logger LOG = LoggerFactory.getLogger(NodeAddresses.class);
  private static final int LOOK_MS = 500;

  /** Election time-outs without a leader after which the others are asked. */
  private static final int LEADERLESS_TIMEOUTS = 4;

  private final ConfigNodeOptions options;
  private final ConfigNodeMember self;
  private final UUID clusterId;
  private final long processId;
  private final MetadataGroup group;
  private final MonotonicClock clock;
  private long leaderSeenAtMs;
  private boolean joinedByOthers;

  NodeAddresses(
      ConfigNodeOptions options,
      ConfigNodeMember self,
      UUID clusterId,
      long processId,
      MetadataGroup group,
      MonotonicClock clock) {
    this.options = options;
    this.self = self;
    this.clusterId = clusterId;
    this.processId = processId;
    this.group = group;
    this.clock = clock;
  }

  /**
   * Returns when the node is closed.
   *
   * @param restarted the leader is to hear where this node listens now
   * @throws RefusedException when this node does not belong to the cluster
   */
  void keep(boolean restarted, BooleanSupplier closed)
      throws RegistrationRefusedException, InterruptedException {
    boolean toTell = restarted;
    leaderSeenAtMs = clock.nowMs();
    Backoff backoff = Backoff.endless(LOOK_MS);
    // Telling the leader can wait for seconds at each outdated address.
    Lane search = Lane.serial("confignode-search");
    search.repeat(0, LOOK_MS, this::searchIfLeaderless);
    try (Joining joining = new Joining(options.tls(), clock)) {
      while (!closed.getAsBoolean()) {
        toTell = toTell && !told(joining);
        look(joining);
        useSeedsOnceJoined();
        backoff.pause();
      }
    } finally {
      search.shutdownNow();
    }
  }

  /** The members of a larger cluster need their seeds to find each other on new addresses. */
  private void useSeedsOnceJoined() {
    if (!joinedByOthers && group.image().nodes().configNodes().size() > 1) {
      joinedByOthers = true;
      try {
        new SoleConfigNode(options.folder()).unmark();
      } catch (IOException e) {
        LOG.warn(
            "The next start will ignore cn_target_config_node_list: {}", FileTrouble.textOf(e));
      }
    }
  }

  private void searchIfLeaderless() {
    if (group.members().leaderNodeId().isEmpty()) {
      group.moved().search(self, options.seeds());
    }
  }

  private void look(Joining joining) throws RegistrationRefusedException, InterruptedException {
    long nowMs = clock.nowMs();
    long leaderlessMs = LEADERLESS_TIMEOUTS * (long) options.tuning().electionTimeoutMsMax();
    if (group.members().leaderNodeId().isPresent()) {
      leaderSeenAtMs = nowMs;
    } else if (nowMs - leaderSeenAtMs > leaderlessMs) {
      told(joining);
      leaderSeenAtMs = clock.nowMs();
    }
  }

  /** False when no leader heard it. */
  private boolean told(Joining joining) throws RegistrationRefusedException, InterruptedException {
    Set<HostPort> nodes = new LinkedHashSet<>();
    nodes.add(self.internal());
    for (int id : group.image().nodes().configNodes().keySet()) {
      group.moved().find(id).ifPresent(node -> nodes.add(node.internal()));
    }
    nodes.addAll(options.seeds());
    try {
      joining.register(
          List.copyOf(new ArrayList<>(nodes)),
          options.clusterName(),
          ImageConverter.location(self),
          clusterId,
          processId,
          options.tuning().electionTimeoutMsMax());
      return true;
    } catch (RegistrationRefusedException e) {
      throw e;
    } catch (IOException e) {
      LOG.debug("the leader has not heard yet where this ConfigNode listens", e);
      return false;
    }
  }
}
