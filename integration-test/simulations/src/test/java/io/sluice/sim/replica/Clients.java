package io.sluice.sim.replica;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.sim.SimWorld;
import io.sluice.sim.replica.PointFiles.PointKey;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Writes, overwrites, loads and deletes points, through every node that believes that it leads, and
 * creates and deletes databases.
 */
final class Clients {
  static final long FUTURE_MS = 1L << 42;

  /** When the latest acknowledged write to each region began. */
  final Map<RegionModel, Long> servedAtMs = new LinkedHashMap<>();

  boolean stopped;

  private final ReplicaCluster cluster;
  private final SimWorld<ReplicaFault> world;
  private final Random random;
  private final List<PointKey> written = new ArrayList<>();

  /** Regions stay unwritten for a while. */
  private final Map<RegionModel, Long> firstWriteAtMs = new HashMap<>();

  private long lastValue;
  private boolean blocked;

  Clients(ReplicaCluster cluster) {
    this.cluster = cluster;
    this.world = cluster.world;
    this.random = world.random;
    cluster.every(
        300,
        () ->
            cluster.truth.regions.forEach(
                region -> world.after(world.between(0, 100), () -> use(region))));
    if (cluster.scenario.sharedLog()) {
      cluster.every(4_000, this::changeDatabases);
      cluster.configNode.onDeletion =
          region -> world.after(world.between(0, 10), () -> use(region));
    }
  }

  private void changeDatabases() {
    ConfigNodeModel configNode = cluster.configNode;
    List<RegionModel> all = cluster.truth.regions;
    if (stopped) {
      return;
    } else if (configNode.catalog().size() < 2 + random.nextInt(2)) {
      configNode.run(configNode::createDatabase);
    } else {
      RegionModel region =
          all.get(random.nextBoolean() ? all.size() - 1 : 1 + random.nextInt(all.size() - 1));
      configNode.run(() -> configNode.deleteDatabase(region));
    }
  }

  private void use(RegionModel model) {
    long firstMs =
        firstWriteAtMs.computeIfAbsent(
            model,
            first -> world.nowMs() + (firstWriteAtMs.isEmpty() ? 0 : world.between(0, 6_000)));
    if (stopped
        || (world.nowMs() < firstMs && cluster.configNode.catalog().containsKey(model.id))) {
      return;
    }
    for (SimNode node : cluster.nodes) {
      boolean deleted = model.deleted;
      // Another node may know the region and forward the write to a leader that does not.
      boolean known =
          node.catalog.containsKey(model.id) || cluster.configNode.catalog().containsKey(model.id);
      if (node.runs() && known && !node.diskFull() && !node.firewalled) {
        node.host
            .find(model.id)
            .or(() -> blocking(() -> node.host.use(model.id)))
            .filter(LocalRegion::leads)
            .ifPresent(region -> use(model, region, deleted));
      }
    }
  }

  private <T> Optional<T> blocking(Supplier<Optional<T>> call) {
    if (blocked || !cluster.mayBlock()) {
      return Optional.empty();
    }
    blocked = true;
    Optional<T> result = call.get();
    blocked = false;
    return result;
  }

  /** Makes one request, which began after DELETE DATABASE if {@code deleted} is set. */
  private void use(RegionModel model, LocalRegion region, boolean deleted) {
    PointKey key = key(model);
    long value = ++lastValue;
    int choice = random.nextInt(40);
    if (choice == 0) {
      long time = written.get(random.nextInt(written.size())).time();
      var _ =
          region.propose(
              new LogEntry.DeleteData(
                  List.of(PathPattern.parse(key.device() + ".s")),
                  new TimeRange(time, time + 1_000)));
    } else if (choice < 10 && cluster.scenario.loads()) {
      blocking(
          () ->
              stage(model, region, key, value)
                  .map(load -> propose(model, region, load, value, deleted)));
    } else {
      propose(
          model,
          region,
          new LogEntry.InsertRows(
              List.of(
                  new LogEntry.Row(
                      key.device(),
                      false,
                      key.time(),
                      List.of(PointFiles.SENSOR),
                      List.of(value)))),
          value,
          deleted);
    }
  }

  private PointKey key(RegionModel model) {
    long time = world.nowMs();
    if (!written.isEmpty() && random.nextInt(5) == 0) {
      time = written.get(random.nextInt(written.size())).time();
    } else if (world.strikes(ReplicaFault.FUTURE_POINT, 0.01)) {
      time += FUTURE_MS;
    }
    PointKey key = new PointKey(model.database + ".d" + time % 2, time);
    written.add(key);
    return key;
  }

  private Optional<LogEntry> stage(
      RegionModel model, LocalRegion region, PointKey key, long value) {
    Source source = new Source(new UUID(6, random.nextInt(2)), model.id);
    String name = "piece-" + value + ".tsfile";
    model.staged.put(name, Map.entry(key, value));
    try {
      SealedFileWriter.Facts file =
          cluster.files.write(region.stagingFolder().resolve(name), key, value);
      return Optional.of(
          new LogEntry.LoadFile(
              source,
              region.image().appliedPositions().get(source),
              new AppliedPosition(1, 1, value),
              name,
              file.lengthBytes(),
              file.crc32c(),
              List.of(new SeriesInfo(key.device(), false, PointFiles.SENSOR)),
              file.times()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A proposal never completes exceptionally.
  private LogEntry propose(
      RegionModel model, LocalRegion region, LogEntry entry, long value, boolean deleted) {
    long startMs = world.nowMs();
    region
        .propose(entry)
        .thenAccept(
            result -> {
              if (result instanceof ApplyResult.Refused refused) {
                cluster.truth.violated("a write was refused: " + refused);
              } else if (result instanceof ApplyResult.Applied) {
                servedAtMs.merge(model, startMs, Math::max);
                if (deleted || !model.values.contains(value)) {
                  cluster.truth.violated(
                      "value "
                          + value
                          + " was acknowledged, but "
                          + model.database
                          + (deleted ? " had been deleted" : " lacks it"));
                }
              }
            });
    return entry;
  }
}
