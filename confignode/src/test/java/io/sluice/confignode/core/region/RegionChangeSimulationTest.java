package io.sluice.confignode.core.region;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.Images;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.command.RemovalCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.StaleReplica;
import io.sluice.confignode.core.region.RegionSteps.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random histories of regions that move while DataNodes come and go, answers get lost and another
 * ConfigNode takes over: nothing is kept between two steps but the image, so each step is a change
 * of leader. What must hold at any time: a group never loses its members, and a replica that takes
 * part is never deleted. Replicas fail too: one that has forgotten its entries votes only where
 * that cannot lose any. After quiet: what is recorded is what is. A seed is one history.
 *
 * <p>Bugs put back and seen here: the old replica let go with the adding of the new one, the adding
 * passed over, the leader told to remove itself.
 */
@Tag("replicas")
@Tag("essential")
class RegionChangeSimulationTest {
  private static final int HISTORIES = SimulationSize.of("seeds", 400, 2_000) / 4;
  private static final int STEPS = 200;
  private static final int NODES = 5;

  @ParameterizedTest
  @ValueSource(longs = {0, 10_000, 20_000, 30_000})
  void regionsEndUpWhereTheyAreRecorded(long firstSeed) {
    for (long seed = firstSeed; seed < firstSeed + HISTORIES; seed++) {
      new History(seed).run();
    }
  }

  /** One Raft group as its members have it. */
  private static final class Group {
    private final SortedSet<Integer> members;
    private final Set<Integer> made;

    /** Of made, those that cannot be opened. */
    private final Set<Integer> failed = new TreeSet<>();

    /** Members that have no entries yet. */
    private final Set<Integer> empty = new TreeSet<>();

    private int leader = -1;
    private long term = 1;

    Group(SortedSet<Integer> members) {
      this.members = members;
      this.made = new TreeSet<>(members);
    }

    boolean whole() {
      return failed.isEmpty() && empty.isEmpty();
    }
  }

  private static final class History {
    private final long seed;
    private final Random random;
    private final Map<UUID, Group> groups = new HashMap<>();
    private final Set<Integer> down = new TreeSet<>();
    private ClusterImage image = Images.cluster(NODES);

    History(long seed) {
      this.seed = seed;
      this.random = new Random(seed);
      int factor = 1 + random.nextInt(3);
      image = Images.made(Images.after(image, Images.replicated("root.a", factor, 1, 2, 3, 4)));
      for (Region region : image.databases().liveRegions()) {
        groups.put(region.uuid(), new Group(new TreeSet<>(region.replicas())));
      }
    }

    void run() {
      for (int i = 0; i < STEPS; i++) {
        disturb();
        wish();
        work(random.nextInt(4) == 0);
      }
      down.clear();
      for (int i = 0; i < STEPS && !quiet(); i++) {
        work(false);
      }
      assertThat(image.databases().changes()).as("seed %d", seed).isEmpty();
      assertThat(image.databases().stale()).as("seed %d", seed).isEmpty();
      for (Region region : image.databases().liveRegions()) {
        Group group = groups.get(region.uuid());
        assertThat(group.members)
            .as("seed %d", seed)
            .containsExactlyInAnyOrderElementsOf(region.replicas());
        // What is left on a node that went silent and was removed is its own affair.
        group.made.retainAll(image.nodes().dataNodes().keySet());
        assertThat(group.made).as("seed %d", seed).isEqualTo(new TreeSet<>(group.members));
        assertThat(group.leader).as("seed %d", seed).isEqualTo(region.replicas().get(0));
      }
    }

    private boolean quiet() {
      return image.databases().changes().isEmpty()
          && image.databases().stale().isEmpty()
          && image.nodes().removing().isEmpty()
          && image.databases().liveRegions().stream()
              .allMatch(r -> groups.get(r.uuid()).leader == r.replicas().get(0))
          && image.databases().liveRegions().stream()
              .allMatch(r -> groups.get(r.uuid()).members.equals(new TreeSet<>(r.replicas())))
          && groups.values().stream().allMatch(Group::whole);
    }

    private void disturb() {
      if (random.nextInt(10) == 0) {
        int node = 1 + random.nextInt(NODES);
        if (!down.remove(node)) {
          down.add(node);
        }
      }
      for (Group group : groups.values()) {
        // Of more than one at a time, or of the only one, no entry could be had again.
        if (random.nextInt(20) == 0 && group.whole() && group.members.size() > 1) {
          int node = 1 + random.nextInt(NODES);
          if (group.members.contains(node)) {
            group.failed.add(node);
          }
        }
      }
    }

    private RegionCommand.Nodes nodes() {
      Set<Integer> up = new TreeSet<>(image.nodes().dataNodes().keySet());
      up.removeAll(down);
      Set<Integer> running = new TreeSet<>(up);
      running.removeAll(image.nodes().removing());
      return new RegionCommand.Nodes(running, up, up);
    }

    private void wish() {
      int region = random.nextInt(4);
      int one = 1 + random.nextInt(NODES);
      int other = 1 + random.nextInt(NODES);
      switch (random.nextInt(24)) {
        case 0 -> decide(new RegionCommand.Extend(region, one, nodes()));
        case 1 -> decide(new RegionCommand.RemoveReplica(region, one, nodes()));
        case 2, 3 -> decide(new RegionCommand.Migrate(region, one, other, nodes()));
        case 4 -> {
          if (random.nextInt(10) == 0) {
            decide(new RemovalCommand.RemoveDataNode(one, nodes()));
          }
        }
        default -> decide(new RegionCommand.ConfirmStale(new StaleReplica(new UUID(0, 0), one)));
      }
    }

    private void decide(Command command) {
      try {
        image = image.replay(command.decide(image, 0)).nextRevision();
      } catch (StatusException e) {
        assertThat(e.getMessage()).isNotEmpty();
      }
    }

    private void work(boolean losing) {
      elect();
      Images.drains(image, nodes()).forEach(this::decide);
      for (Region region : image.databases().liveRegions()) {
        RegionChange change = image.databases().changes().get(region.id());
        List<ReplicaSeen> seen = seen(region);
        Action action =
            change == null
                ? RegionSteps.atRest(image.nodes(), region, seen, nodes().running())
                : RegionSteps.next(region, change, seen, Set.of());
        boolean done = carryOut(groups.get(region.uuid()), action);
        boolean heard = !losing || random.nextBoolean();
        boolean step = !(action instanceof Action.TransferLeader || action instanceof Action.First);
        if (change != null && done && heard && step) {
          decide(new RegionCommand.Advance(change));
        }
      }
      for (StaleReplica stale : image.databases().stale()) {
        if (!down.contains(stale.dataNode())) {
          Group group = groups.get(stale.region());
          assertThat(group.members)
              .as("seed %d deletes %s which takes part", seed, stale)
              .doesNotContain(stale.dataNode());
          group.made.remove(stale.dataNode());
          group.failed.remove(stale.dataNode());
          if (!losing) {
            decide(new RegionCommand.ConfirmStale(stale));
          }
        }
      }
      for (int id : image.nodes().removing()) {
        decide(new RemovalCommand.DataNodeLeft(id));
      }
    }

    private void elect() {
      for (Group group : groups.values()) {
        List<Integer> up =
            group.members.stream()
                .filter(node -> !down.contains(node) && !group.failed.contains(node))
                .toList();
        List<Integer> able = up.stream().filter(node -> !group.empty.contains(node)).toList();
        if (2 * up.size() <= group.members.size() || able.isEmpty()) {
          group.leader = -1;
          continue;
        }
        if (!able.contains(group.leader)) {
          group.leader = able.get(random.nextInt(able.size()));
          group.term++;
        }
        group.empty.removeAll(up);
      }
    }

    private List<ReplicaSeen> seen(Region region) {
      Group group = groups.get(region.uuid());
      List<ReplicaSeen> seen = new ArrayList<>();
      for (int node : group.made) {
        if (group.failed.contains(node) && !down.contains(node)) {
          seen.add(new ReplicaSeen(node, false, 0, false, new TreeMap<>(), 0, "corrupt"));
        } else if (!down.contains(node)) {
          TreeMap<Integer, HostPort> members = new TreeMap<>();
          group.members.forEach(
              id ->
                  members.put(
                      id,
                      Optional.ofNullable(image.nodes().dataNodes().get(id))
                          .map(DataNodeMember::regionRaft)
                          .orElse(new HostPort("gone", id))));
          String failure = group.empty.contains(node) ? "being copied" : null;
          boolean leads = group.leader == node;
          seen.add(new ReplicaSeen(node, leads, group.term, true, members, 100, failure));
        }
      }
      return seen;
    }

    private boolean carryOut(Group group, Action action) {
      if (random.nextInt(8) == 0) {
        return false;
      }
      if (action instanceof Action.First first) {
        return carryOut(group, first.what());
      } else if (action instanceof Action.Create create) {
        boolean up = !down.contains(create.node());
        if (up) {
          group.made.add(create.node());
          if (group.failed.remove(create.node())) {
            assertThat(group.members).as("seed %d: %s", seed, create).doesNotContain(create.node());
          }
        }
        return up;
      } else if (action instanceof Action.Replace replace) {
        boolean up = !down.contains(replace.node());
        if (up) {
          assertThat(group.members).as("seed %d: %s", seed, replace).hasSize(2);
          assertThat(group.failed).as("seed %d", seed).containsExactly(replace.node());
          assertThat(group.empty).as("seed %d", seed).isEmpty();
          group.failed.clear();
          group.empty.add(replace.node());
        }
        return up;
      } else if (action instanceof Action.TransferLeader transfer) {
        boolean able =
            group.leader == transfer.leader()
                && group.members.contains(transfer.to())
                && !group.failed.contains(transfer.to())
                && !down.contains(transfer.to());
        if (able) {
          group.leader = transfer.to();
          group.term++;
        }
        return able;
      } else if (action instanceof Action.ChangeMembers change) {
        assertThat(change.members()).as("seed %d", seed).isNotEmpty();
        assertThat(change.members().stream().filter(group.members::contains))
            .as("seed %d: %s of %s", seed, change, group.members)
            .isNotEmpty();
        boolean newcomersReady =
            change.members().stream()
                .filter(node -> !group.members.contains(node))
                .allMatch(
                    node ->
                        group.made.contains(node)
                            && !group.failed.contains(node)
                            && !down.contains(node));
        long up =
            change.members().stream()
                .filter(node -> !down.contains(node) && !group.failed.contains(node))
                .count();
        boolean able =
            group.leader == change.leader() && newcomersReady && 2 * up > change.members().size();
        if (able) {
          assertThat(change.members())
              .as("seed %d removes the leader", seed)
              .contains(group.leader);
          group.members.clear();
          group.members.addAll(change.members());
        }
        return able;
      }
      return false;
    }
  }
}
