package io.sluice.confignode.core.region;

import static io.sluice.confignode.core.command.Images.after;
import static io.sluice.confignode.core.command.Images.cluster;
import static io.sluice.confignode.core.command.Images.made;
import static io.sluice.confignode.core.command.Images.replicated;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import io.sluice.confignode.core.command.Images;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.command.RemovalCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.region.RegionSteps.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Who is taken for able to lead, and what a region at rest is asked for. Bugs put back and seen
 * here: an heir or a preferred leader whose Raft server has ended, the lead given to a laggard, to
 * a node that is not Running or not given back, members at other addresses not followed, replicas
 * moved from a leaving node to another that leaves.
 */
class RegionStepsTest {
  private static final ClusterImage IMAGE =
      made(after(cluster(4), replicated("root.a", 3, 1, 2, 3)));
  private static final Region REGION = IMAGE.databases().liveRegions().get(0);
  private static final int FIRST = REGION.replicas().get(0);
  private static final int SECOND = REGION.replicas().get(1);
  private static final int THIRD = REGION.replicas().get(2);
  private static final Set<Integer> ALL = Set.of(1, 2, 3, 4);

  /** With the members at the addresses recorded. */
  private static ReplicaSeen seen(int node, boolean leads, boolean running, long applied) {
    TreeMap<Integer, HostPort> members = new TreeMap<>();
    REGION
        .replicas()
        .forEach(id -> members.put(id, IMAGE.nodes().dataNodes().get(id).regionRaft()));
    return new ReplicaSeen(node, leads, 3, running, members, applied);
  }

  private static Action atRest(Set<Integer> running, ReplicaSeen... replicas) {
    return RegionSteps.atRest(IMAGE.nodes(), REGION, List.of(replicas), running);
  }

  @Test
  void theLeadIsGivenToThePreferredReplicaThatRunsOnAFreshNodeAndIsNotBehind() {
    ReplicaSeen leader = seen(SECOND, true, true, 5_000);
    assertThat(atRest(ALL, leader, seen(FIRST, false, true, 4_000)))
        .isEqualTo(new Action.TransferLeader(SECOND, FIRST));
    assertThat(atRest(ALL, leader, seen(FIRST, false, true, 3_999)))
        .as("too far behind")
        .isEqualTo(new Action.Rest());
    assertThat(atRest(ALL, leader, seen(FIRST, false, false, 5_000)))
        .as("its Raft server has ended")
        .isEqualTo(new Action.Rest());
    assertThat(atRest(Set.of(SECOND, THIRD), leader, seen(FIRST, false, true, 5_000)))
        .as("its node is not Running")
        .isEqualTo(new Action.Rest());
    assertThat(atRest(ALL, leader)).as("not seen at all").isEqualTo(new Action.Rest());
  }

  @Test
  void theHeirOfALeaderThatGoesIsTheFurthestThatRuns() {
    RegionChange change = RegionChange.remove(REGION.id(), FIRST, 0);
    ReplicaSeen leader = seen(FIRST, true, true, 900);
    assertThat(
            RegionSteps.next(
                REGION,
                change,
                List.of(leader, seen(SECOND, false, false, 900), seen(THIRD, false, true, 10)),
                Set.of()))
        .isEqualTo(new Action.TransferLeader(FIRST, THIRD));
    assertThat(
            RegionSteps.next(
                REGION,
                change,
                List.of(leader, seen(SECOND, false, true, 11), seen(THIRD, false, true, 10)),
                Set.of()))
        .isEqualTo(new Action.TransferLeader(FIRST, SECOND));
    assertThat(
            RegionSteps.next(
                REGION, change, List.of(leader, seen(SECOND, false, false, 900)), Set.of()))
        .isEqualTo(new Action.Wait("no other replica can lead"));
  }

  @Test
  void aMemberThatListensElsewhereByTheRecordIsToldToTheGroup() {
    List<ReplicaSeen> replicas = new ArrayList<>();
    replicas.add(seen(FIRST, true, true, 10));
    assertThat(RegionSteps.atRest(IMAGE.nodes(), REGION, replicas, ALL))
        .isEqualTo(new Action.Rest());
    TreeMap<Integer, HostPort> before = new TreeMap<>(replicas.get(0).members());
    before.put(THIRD, new HostPort("127.0.0.1", 1));
    replicas.set(0, new ReplicaSeen(FIRST, true, 3, true, before, 10));
    assertThat(RegionSteps.atRest(IMAGE.nodes(), REGION, replicas, ALL))
        .isEqualTo(new Action.ChangeMembers(FIRST, new TreeSet<>(REGION.replicas())));
  }

  private static ReplicaSeen failed(int node) {
    return new ReplicaSeen(node, false, 0, false, new TreeMap<>(), 0, "its manifest is corrupt");
  }

  @Test
  void oneOfThreeThatHasFailedIsLetGoThenMadeAnewThenTakenIn() {
    ReplicaSeen leader = seen(FIRST, true, true, 10);
    ReplicaSeen other = seen(SECOND, false, true, 10);
    TreeSet<Integer> both = new TreeSet<>(Set.of(FIRST, SECOND));
    assertThat(atRest(ALL, leader, other, failed(THIRD)))
        .isEqualTo(new Action.ChangeMembers(FIRST, both));

    TreeMap<Integer, HostPort> rest = new TreeMap<>(leader.members());
    rest.remove(THIRD);
    ReplicaSeen ofTwo = new ReplicaSeen(FIRST, true, 3, true, rest, 11);
    assertThat(atRest(ALL, ofTwo, other, failed(THIRD))).isEqualTo(new Action.Create(THIRD));

    ReplicaSeen empty = new ReplicaSeen(THIRD, false, 0, true, new TreeMap<>(), 0, "copied");
    assertThat(atRest(ALL, ofTwo, other, empty))
        .isEqualTo(new Action.ChangeMembers(FIRST, new TreeSet<>(REGION.replicas())));
  }

  private static ReplicaSeen leaderless(int node, Set<Integer> members, Set<Integer> former) {
    TreeMap<Integer, HostPort> addresses = new TreeMap<>(seen(node, false, true, 0).members());
    addresses.keySet().retainAll(members);
    return new ReplicaSeen(node, false, 3, true, addresses, 10, null, null, former);
  }

  @Test
  void aSecondLostReplicaIsReplacedIfTheSurvivorHasEverything() {
    Set<Integer> two = Set.of(FIRST, SECOND);
    Set<Integer> three = Set.of(FIRST, SECOND, THIRD);
    Action replace = new Action.Replace(SECOND, new TreeSet<>(two));
    ReplicaSeen adding = leaderless(FIRST, three, two);

    assertThat(atRest(ALL, leaderless(FIRST, two, Set.of()), failed(SECOND), failed(THIRD)))
        .isEqualTo(replace);
    assertThat(atRest(ALL, adding, failed(SECOND), leaderless(THIRD, three, two)))
        .isEqualTo(replace);
  }

  @Test
  void aLostReplicaIsNotReplacedIfItMayHaveCommittedEntriesWithAThird() {
    Set<Integer> two = Set.of(FIRST, SECOND);
    Set<Integer> three = Set.of(FIRST, SECOND, THIRD);
    ReplicaSeen adding = leaderless(FIRST, three, two);
    ReplicaSeen removing = leaderless(FIRST, two, three);
    ReplicaSeen third = leaderless(THIRD, three, Set.of());

    assertThat(
            List.of(
                atRest(ALL, adding, failed(SECOND), third),
                atRest(ALL, adding, failed(SECOND)),
                atRest(ALL, removing, failed(SECOND), third)))
        .containsOnly(new Action.Rest());
  }

  @Test
  void whatLeavesOneNodeDoesNotGoToAnotherThatLeaves() {
    ClusterImage image = made(after(cluster(5), replicated("root.a", 3, 1, 2, 3)));
    RegionCommand.Nodes all = Images.running(1, 2, 3, 4, 5);
    image =
        after(
            image,
            new RemovalCommand.RemoveDataNode(4, all),
            new RemovalCommand.RemoveDataNode(1, all));
    assertThat(Images.drains(image, all))
        .hasSize(2)
        .allMatch(move -> move instanceof RegionCommand.Migrate to && to.to() == 5);
  }

  @Test
  void aFailedReplicaOfANewLogIsRebuiltOnceAnotherOneLeads() {
    Region log =
        new Region(
            9,
            REGION.uuid(),
            "",
            REGION.replicas(),
            0,
            Region.Phase.LIVE,
            new TreeSet<>(Set.of(THIRD)));
    var failed =
        new ReplicaSeen(THIRD, false, 0, false, new TreeMap<>(), 0, "its disk does not work");

    assertThat(
            RegionSteps.isRebuiltInstead(log, List.of(seen(FIRST, true, true, 5), failed), THIRD))
        .isTrue();
    assertThat(
            RegionSteps.isRebuiltInstead(log, List.of(seen(FIRST, false, true, 5), failed), THIRD))
        .isFalse();
    assertThat(RegionSteps.isRebuiltInstead(log, List.of(seen(FIRST, true, true, 5)), THIRD))
        .isFalse();
  }
}
