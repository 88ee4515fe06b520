package io.sluice.confignode.controller;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.controller.Reconciler.Outcome;
import io.sluice.confignode.core.command.RemovalCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.raft.NotLeadingException;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the metadata group's voting members those that are recorded, at the addresses recorded, one
 * at a time: lets go of those being removed, takes in new ones, follows those that moved.
 */
final class MemberKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(MemberKeeper.class);

  /**
   * The attempt after this time ends a {@link StalledJoin}, while the new node is still waiting.
   */
  private static final long JOIN_MS_MAX = 10_000;

  private final MetadataGroup group;
  private final int self;
  private final IntPredicate compatible;
  private final LeaderContext context;
  private final long changeTimeoutMs;

  MemberKeeper(
      MetadataGroup group,
      int self,
      IntPredicate compatible,
      LeaderContext context,
      long changeTimeoutMs) {
    this.group = group;
    this.self = self;
    this.compatible = compatible;
    this.context = context;
    this.changeTimeoutMs = changeTimeoutMs;
  }

  /** Does not wait. */
  void tick() {
    context
        .tasks()
        .start(
            "The change of the voting ConfigNodes",
            () -> {
              changeOne(group.image());
              return Outcome.DONE;
            });
  }

  private void changeOne(ClusterImage image)
      throws IOException, StatusException, NotLeadingException, InterruptedException {
    Map<Integer, HostPort> members = group.members().voting();
    Map<Integer, ConfigNodeMember> recorded = image.nodes().configNodes();
    Map<Integer, HostPort> wanted = new TreeMap<>(members);
    wanted.replaceAll((id, raft) -> recorded.containsKey(id) ? recorded.get(id).raft() : raft);
    for (int id : image.nodes().removing()) {
      if (recorded.containsKey(id)) {
        letGo(id, wanted);
        return;
      }
    }
    for (ConfigNodeMember node : recorded.values()) {
      // A node that cannot read the log would count for the quorum without ever voting.
      if (!members.containsKey(node.id()) && compatible.test(node.id())) {
        wanted.put(node.id(), node.raft());
        group.members().change(wanted, JOIN_MS_MAX);
        LOG.info("ConfigNode {} at {} is a member", node.id(), node.raft());
        return;
      }
    }
    if (wanted.size() > 1 && !wanted.equals(members)) {
      group.members().change(wanted, changeTimeoutMs);
      LOG.info("the ConfigNodes' Raft servers are at {} now", wanted);
    }
  }

  private void letGo(int id, Map<Integer, HostPort> members)
      throws IOException, StatusException, NotLeadingException, InterruptedException {
    if (id == self) {
      giveLeadAway();
      return;
    }
    if (members.remove(id) != null) {
      group.members().change(members, changeTimeoutMs);
    }
    context.decide(new RemovalCommand.ConfigNodeLeft(id));
    LOG.info("ConfigNode {} is out of the cluster", id);
  }

  /**
   * To the member heard of last; returns once another leads.
   *
   * @throws IOException when none took it
   */
  void giveLeadAway() throws IOException, InterruptedException {
    Optional<Map.Entry<Integer, Long>> heir =
        group.members().followerSilenceMs().entrySet().stream()
            .filter(each -> !group.image().nodes().removing().contains(each.getKey()))
            .min(Comparator.comparingLong(Map.Entry::getValue));
    if (heir.isEmpty()) {
      throw new IOException("no other ConfigNode can become the leader");
    }
    group.members().transferLeadership(heir.get().getKey());
  }
}
