package io.sluice.confignode.core.command;

import io.sluice.common.config.HostPort;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.time.TimePrecision;
import io.sluice.confignode.core.balance.BalancePlan;
import io.sluice.confignode.core.balance.ClusterLoad;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.PipeProcedure;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Images for tests, made as real ones are: by deciding and replaying. */
public final class Images {
  public static final UUID CLUSTER = UUID.fromString("00000000-0000-0000-0000-00000000c1c1");
  public static final long NOW_MS = 1_700_000_000_000L;

  private Images() {}

  /** The image after the commands, each of which must be accepted. */
  public static ClusterImage after(ClusterImage start, Command... commands) {
    ClusterImage image = start;
    for (Command command : commands) {
      try {
        image = image.replay(command.decide(image, NOW_MS)).nextRevision();
      } catch (StatusException e) {
        throw new AssertionError(command + " was refused: " + e.getMessage(), e);
      }
    }
    return image;
  }

  /** A founded cluster with ConfigNode 0 and DataNodes 1 to {@code dataNodes}. */
  public static ClusterImage cluster(int dataNodes) {
    ClusterImage image =
        after(
            ClusterImage.EMPTY,
            new NodeCommand.FoundCluster(
                CLUSTER,
                "edge",
                10_000,
                TimePrecision.MILLISECOND,
                new ConfigNodeMember(
                    0, new HostPort("127.0.0.1", 10710), new HostPort("h", 10720))));
    for (int i = 0; i < dataNodes; i++) {
      image = after(image, join("edge", i));
    }
    return image;
  }

  public static NodeCommand.RegisterDataNode join(String clusterName, int portStep) {
    return new NodeCommand.RegisterDataNode(
        clusterName, java.util.Optional.empty(), dataNode(NodeCommand.NO_ID, portStep));
  }

  public static DataNodeMember dataNode(int id, int portStep) {
    return new DataNodeMember(
        id,
        new HostPort("127.0.0.1", 6667 + portStep),
        new HostPort("127.0.0.1", 10730 + portStep),
        new HostPort("127.0.0.1", 10760 + portStep));
  }

  public static PipeSinkCommand.CreatePipeSink sink(String name) {
    return new PipeSinkCommand.CreatePipeSink(name, "IoTDB", "127.0.0.1", 6668);
  }

  public static PipeCommand.Begin create(String name, String sink) {
    return new PipeCommand.Begin(
        new PipeRequest.Create(name, sink, PipeScope.from(0), false), ids(1, 2));
  }

  public static DatabaseCommand.CreateDatabase database(String name, Integer... nodes) {
    List<UUID> uuids = regions(name, nodes);
    return new DatabaseCommand.CreateDatabase(name, false, 1, List.of(nodes), Map.of(), uuids);
  }

  /** The same ones each time, so that a seed gives one history. */
  private static List<UUID> regions(String database, Integer... nodes) {
    return Arrays.stream(nodes)
        .map(node -> UUID.nameUUIDFromBytes((database + node).getBytes(StandardCharsets.UTF_8)))
        .toList();
  }

  /** Regions of {@code factor} replicas, one for each node. */
  public static DatabaseCommand.CreateDatabase replicated(
      String name, int factor, Integer... nodes) {
    List<UUID> uuids = regions(name, nodes);
    return new DatabaseCommand.CreateDatabase(name, false, factor, List.of(nodes), Map.of(), uuids);
  }

  /** In shared logs, with regions of {@code factor} replicas, one for each node. */
  public static DatabaseCommand.CreateDatabase sharing(String name, int factor, Integer... nodes) {
    return new DatabaseCommand.CreateDatabase(
        name,
        false,
        factor,
        List.of(nodes),
        Map.of(),
        regions(name, nodes),
        regions("log of " + name, nodes),
        Map.of(),
        Database.NO_TTL);
  }

  /** As if each DataNode had made what it was told to. */
  public static ClusterImage made(ClusterImage image) {
    ClusterImage after = image;
    for (Region region : image.databases().unfinishedRegions()) {
      for (int node : region.unconfirmed()) {
        after = after(after, new DatabaseCommand.ConfirmRegion(region.id(), node, region.phase()));
      }
    }
    return after;
  }

  public static RegionCommand.Nodes running(Integer... nodes) {
    return new RegionCommand.Nodes(ids(nodes), ids(nodes), ids(nodes));
  }

  public static TreeSet<Integer> ids(Integer... ids) {
    return new TreeSet<>(List.of(ids));
  }

  /** The one procedure under way. */
  public static PipeProcedure procedure(ClusterImage image) {
    return image.pipes().procedures().values().iterator().next();
  }

  public static PipeCommand.End end(ClusterImage image, boolean succeeded) {
    return new PipeCommand.End(procedure(image).id(), succeeded);
  }

  /** A user whose password is kept as bytes of this value. */
  public static User user(String name, int value) {
    return new User(
        name, new Verifier(secret(16, value), 60_000, secret(32, value), secret(32, value)));
  }

  public static SecretBytes secret(int length, int value) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return SecretBytes.of(bytes);
  }

  /** Returns the condition of each log if its replicas on these nodes are healthy. */
  public static Map<UUID, ClusterLoad.Log> conditions(
      ClusterImage image, Set<Integer> up, Set<UUID> damaged) {
    Map<UUID, ClusterLoad.Log> logs = new HashMap<>();
    for (Region log : image.databases().logs()) {
      List<Integer> serving = log.replicas().stream().filter(up::contains).toList();
      List<ReplicaSeen> seen =
          serving.stream()
              .map(
                  node ->
                      new ReplicaSeen(
                          node,
                          log.majority(up) && node.equals(serving.get(0)),
                          1,
                          true,
                          new TreeMap<>(),
                          0))
              .toList();
      logs.put(
          log.uuid(),
          new ClusterLoad.Log(
              Set.copyOf(serving), damaged.contains(log.uuid()), seen, Optional.empty()));
    }
    return logs;
  }

  /** Returns the next steps that empty the nodes which are being removed. */
  public static List<RegionCommand> drains(ClusterImage image, RegionCommand.Nodes known) {
    SortedMap<Integer, ClusterLoad.Node> nodes = new TreeMap<>();
    known.up().forEach(node -> nodes.put(node, ClusterLoad.Node.UNMEASURED));
    var load = new ClusterLoad(nodes, known, Map.of(), conditions(image, known.up(), Set.of()));
    return BalancePlan.of(image, load, BalancePlan.Scope.REQUESTED).next().stream()
        .map(step -> (RegionCommand) step.command(image, known, UUID::randomUUID).step())
        .toList();
  }
}
