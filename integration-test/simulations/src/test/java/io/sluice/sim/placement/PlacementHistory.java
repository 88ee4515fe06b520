package io.sluice.sim.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.time.TimePrecision;
import io.sluice.confignode.core.balance.BalanceSummary;
import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.command.DatabaseCommand;
import io.sluice.confignode.core.command.NodeCommand;
import io.sluice.confignode.core.command.RemovalCommand;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.DatabasesImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random statements and faults, with the rules of placement checked in between. */
final class PlacementHistory {
  private static final long GB = Machines.GB;

  /** What can happen. */
  enum Event {
    ADD_NODE,
    CREATE,
    GROW,
    DELETE,
    FACTOR,
    REMOVE_NODE,
    DEATH,
    RETURN,
    FULL_DISK,
    MISSING_DISK
  }

  private final Machines machines = new Machines();
  private final Automation automation = new Automation(machines, this::uuid);
  private final Random random;
  private long uuids;

  PlacementHistory(long seed) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
  }

  /** Returns how often the cluster has come to rest with each status. */
  Map<BalanceSummary.Status, Long> run() {
    var address = new HostPort("config", 1);
    machines.decide(
        new NodeCommand.FoundCluster(
            uuid(),
            "cloud",
            1,
            TimePrecision.MILLISECOND,
            new ConfigNodeMember(0, address, address)));
    machines.image =
        machines.image.replay(List.of(new MetadataRecord.FeatureLevelSet(FeatureLevels.SUPPORTED)));
    happen(Event.ADD_NODE);
    Map<BalanceSummary.Status, Long> rests = new EnumMap<>(BalanceSummary.Status.class);

    for (int i = 0; i < 40; i++) {
      happen(
          pick(
              random.nextInt(3) == 0
                  ? List.of(Event.ADD_NODE, Event.CREATE, Event.CREATE, Event.GROW)
                  : List.of(Event.values())));
      if (random.nextInt(3) == 0) {
        IntStream.range(0, random.nextInt(5)).forEach(round -> automation.round());
      } else {
        rests.merge(settle().status(), 1L, Long::sum);
      }
    }
    followTheManual();
    return rests;
  }

  private UUID uuid() {
    return new UUID(7, ++uuids);
  }

  private <T> T pick(Collection<T> all) {
    return List.copyOf(all).get(random.nextInt(all.size()));
  }

  private DatabasesImage databases() {
    return machines.image.databases();
  }

  private int anyNode() {
    return pick(machines.image.nodes().dataNodes().keySet());
  }

  private List<String> someDatabases() {
    return databases().databases().keySet().stream().filter(name -> random.nextBoolean()).toList();
  }

  private void happen(Event event) {
    switch (event) {
      case ADD_NODE ->
          addNode(
              Stream.generate(() -> pick(List.of(10, 40, 100, 100, 400)))
                  .limit(random.nextInt(1, 3))
                  .toList());
      case CREATE -> createDatabase();
      case GROW -> machines.usedRegions().forEach(this::grow);
      case DELETE -> machines.decide(new DatabaseCommand.DeleteDatabases(someDatabases()));
      case FACTOR ->
          machines.attempt(
              new BalanceCommand.SetReplicationFactor(someDatabases(), random.nextInt(1, 4)));
      case REMOVE_NODE ->
          machines.attempt(new RemovalCommand.RemoveDataNode(anyNode(), machines.known()));
      case DEATH -> machines.dead.add(anyNode());
      case RETURN -> {
        machines.dead.clear();
        machines.disks.values().forEach(disks -> disks.forEach(disk -> disk.foreignBytes = 0));
      }
      case FULL_DISK -> {
        Machines.Disk disk = pick(machines.disks.get(anyNode()));
        disk.foreignBytes +=
            Math.max(0, disk.space().freeBytes() - pick(List.of(0L, disk.sizeBytes / 25)));
      }
      case MISSING_DISK -> pick(machines.disks.get(anyNode())).missing = true;
    }
  }

  private void addNode(List<Integer> gigabytes) {
    int id = machines.image.nodes().nextId();
    var address = new HostPort("node-" + id, 1);
    machines.disks.put(id, gigabytes.stream().map(size -> machines.new Disk(size * GB)).toList());
    machines.decide(
        new NodeCommand.RegisterDataNode(
            "cloud",
            Optional.empty(),
            new DataNodeMember(NodeCommand.NO_ID, address, address, address)));
  }

  private void grow(Region region) {
    Region log = machines.logOf(region);
    long bytes = random.nextLong(8 * GB);
    for (int node : machines.serving(log)) {
      bytes = Math.min(bytes, Math.max(0, machines.diskOf(log, node).orElseThrow().roomBytes()));
    }
    machines.grow(region, machines.hasQuorum(log) ? bytes : 0);
  }

  private void createDatabase() {
    List<Integer> nodes = machines.known().running().stream().sorted().toList();
    int factor = pick(List.of(1, 1, 3));
    if (nodes.size() < factor) {
      return;
    }
    Map<UUID, Set<Integer>> impaired = new HashMap<>();
    for (Region log : databases().logs()) {
      machines.seen(log).stream()
          .filter(replica -> !replica.canLead())
          .forEach(
              replica ->
                  impaired
                      .computeIfAbsent(log.uuid(), first -> new HashSet<>())
                      .add(replica.dataNode()));
    }
    machines.decide(new NodeCommand.NoteSilent(new TreeSet<>(machines.dead)));
    String name = "root.d" + uuids;
    int disks = nodes.stream().mapToInt(node -> machines.working(node).size()).sum();
    machines.decide(
        new DatabaseCommand.CreateDatabase(
            name,
            false,
            factor,
            nodes,
            Map.of(),
            Stream.generate(this::uuid).limit(random.nextInt(1, 5)).toList(),
            Stream.generate(this::uuid).limit(disks).toList(),
            impaired,
            Database.NO_TTL));
    automation.createAndDelete();
    assertThat(writableRegions())
        .as("a new database takes writes")
        .containsAll(databases().databases().get(name).regionIds());
  }

  private List<Integer> writableRegions() {
    return machines
        .usedRegions()
        .filter(region -> machines.isWritable(machines.logOf(region)))
        .map(Region::id)
        .toList();
  }

  private BalanceSummary settle() {
    // A fault may have overtaken a step that was planned before it.
    List<Integer> writable =
        writableRegions().stream()
            .filter(id -> !databases().changes().containsKey(databases().regions().get(id).logId()))
            .toList();
    boolean idle = databases().changes().isEmpty();
    for (int rounds = 0; automation.round(); rounds++) {
      assertThat(rounds).as("the steps come to an end").isLessThan(1_000);
      assertThat(writableRegions().containsAll(writable))
          .as("no step makes a region unwritable")
          .isTrue();
    }
    if (idle) {
      assertThat(databases().changes()).as("only possible steps begin").isEmpty();
    }
    machines.usedRegions().forEach(this::checkNothingPossibleIsLeft);
    BalanceSummary summary = automation.summary();
    assertThat(summary.status())
        .as("%s at rest", summary)
        .isNotEqualTo(BalanceSummary.Status.BALANCING);
    if (summary.status() == BalanceSummary.Status.EVEN) {
      checkNothingIsWrong();
    } else {
      assertThat(summary.message()).isNotEmpty();
    }
    return summary;
  }

  /**
   * Whatever else is stuck, a healthy region that fits elsewhere is not left on a full disk, on a
   * leaving node, or short of replicas.
   */
  private void checkNothingPossibleIsLeft(Region region) {
    Region log = machines.logOf(region);
    if (!machines.serving(log).equals(log.replicas())
        || machines.image.balance().splitInto(log.uuid()).isPresent()) {
      return;
    }
    RegionChange stuck = databases().changes().get(log.id());
    if (stuck != null
        && (stuck.from() == RegionChange.NOBODY || machines.hasRoom(log, stuck.from()))) {
      return;
    }
    boolean splittable =
        stuck == null
            && log.replicas().stream()
                .allMatch(node -> machines.diskOf(log, node).orElseThrow().space().freeBytes() > 0);
    long bytes = machines.bytesOf(splittable ? region : log);
    if (machines.known().running().stream()
        .anyMatch(node -> !log.replicas().contains(node) && hasAmpleRoom(node, bytes))) {
      assertThat(log.replicas())
          .as("the disks of %s are relieved", region)
          .allMatch(node -> machines.hasRoom(log, node));
      assertThat(log.replicas())
          .as("%s leaves removed nodes", region)
          .isSubsetOf(machines.image.nodes().stayingDataNodes());
      if (splittable && machines.image.balance().resizing().containsKey(region.database())) {
        assertThat(log.replicas()).as("%s reaches its factor", region).hasSize(factorOf(region));
      }
    }
  }

  private boolean hasAmpleRoom(int node, long bytes) {
    return databases().changes().values().stream().noneMatch(change -> change.to() == node)
        && machines.working(node).stream()
            .max(Comparator.comparingLong(Machines.Disk::roomBytes))
            .filter(disk -> disk.roomBytes() - bytes > disk.sizeBytes / 10)
            .isPresent();
  }

  private int factorOf(Region region) {
    return databases().databases().get(region.database()).replicationFactor();
  }

  private void checkNothingIsWrong() {
    assertThat(machines.up())
        .containsExactlyElementsOf(machines.image.nodes().dataNodes().keySet());
    assertThat(machines.image.nodes().removing()).isEmpty();
    assertThat(machines.usedRegions())
        .allSatisfy(
            region ->
                assertThat(region.replicas())
                    .hasSizeGreaterThanOrEqualTo(factorOf(region))
                    .allMatch(node -> machines.hasRoom(machines.logOf(region), node)));
  }

  /**
   * No machine and no disk returns. The operator adds nodes, gives up the databases without a
   * quorum, and removes all old nodes.
   */
  private void followTheManual() {
    Set<Integer> old = machines.image.nodes().dataNodes().keySet();
    IntStream.range(0, 4).forEach(node -> addNode(List.of(4_000)));
    settle();
    machines.decide(
        new DatabaseCommand.DeleteDatabases(
            machines
                .usedRegions()
                .filter(region -> !machines.hasQuorum(machines.logOf(region)))
                .map(Region::database)
                .toList()));
    old.stream()
        .filter(machines.image.nodes().dataNodes()::containsKey)
        .forEach(
            node -> machines.decide(new RemovalCommand.RemoveDataNode(node, machines.known())));
    machines.decide(
        new BalanceCommand.SetReplicationFactor(List.copyOf(databases().databases().keySet()), 3));
    BalanceSummary summary = settle();
    assertThat(summary.status())
        .as("%s at the end", summary)
        .isIn(BalanceSummary.Status.EVEN, BalanceSummary.Status.UNEVEN);
    checkNothingIsWrong();
  }
}
