package io.sluice.sim.sync;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.incoming.DeletionPart;
import io.sluice.datanode.pipe.incoming.RoutedTarget;
import io.sluice.datanode.pipe.incoming.StreamedPart;
import io.sluice.datanode.pipe.incoming.TargetCalls;
import io.sluice.datanode.pipe.incoming.TsFilePart;
import io.sluice.datanode.pipe.outgoing.DeletionChangeset;
import io.sluice.sim.disk.SimDisk;
import io.sluice.sim.sync.SendingRegion.Deleted;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.tsfile.write.SealedFileWriter.Facts;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.ChangesetSplitter;
import io.sluice.sync.receiver.port.CorruptChangesetException;
import io.sluice.sync.receiver.port.CorruptFiles;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.TargetCluster;
import io.sluice.sync.receiver.port.TargetDigests;
import io.sluice.sync.receiver.port.TargetHistory;
import io.sluice.sync.receiver.port.TargetProperties;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUploads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** The receiving cluster as one of its nodes sees it. */
final class NodeTargets implements TargetCluster, ChangesetSplitter {
  private static final String DATABASE = "root.e";

  private final SimCloud cluster;
  private final ReceivingNode node;
  private final TargetCalls calls;
  private final Executor inBackground;

  NodeTargets(SimCloud cluster, ReceivingNode node) {
    this.cluster = cluster;
    this.node = node;
    this.inBackground = node.inThisLife();
    this.calls = new TargetCalls(cluster.world::nowMs);
  }

  @Override
  public UUID clusterId() {
    return cluster.id;
  }

  @Override
  public List<HostPort> clientAddresses() {
    return cluster.nodes.stream().map(one -> one.address).toList();
  }

  @Override
  public String ensureDatabase(String name) {
    return DATABASE;
  }

  @Override
  public Optional<String> existingDatabase(String name) {
    return Optional.of(DATABASE);
  }

  @Override
  public List<TargetRegion> targets(String database) {
    List<TargetRegion> all = new ArrayList<>();
    cluster.targets().forEach(id -> all.add(new RoutedTarget(access(id), calls)));
    return all;
  }

  private TargetAccess access(UUID id) {
    return new TargetAccess(cluster, node, id);
  }

  @Override
  public List<ChangesetPart> split(
      Path file, long lengthBytes, int crc32c, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, IOException {
    byte[] content = SimDisk.file(file).bytes();
    if (content.length != lengthBytes || Crc.of(content) != crc32c) {
      throw new CorruptChangesetException("not what was announced", null);
    }
    Map<UUID, List<Point>> byTarget = new LinkedHashMap<>();
    for (Point point : Point.read(content)) {
      byTarget
          .computeIfAbsent(cluster.targetOf(point.place().series()), id -> new ArrayList<>())
          .add(point);
    }
    List<ChangesetPart> all = new ArrayList<>();
    for (Map.Entry<UUID, List<Point>> part : byTarget.entrySet()) {
      if (wanted.test(part.getKey())) {
        Path path = byTarget.size() == 1 ? file : written(Point.bytes(part.getValue()));
        all.add(part(part.getKey(), path, part.getValue(), byTarget.size() > 1));
      }
    }
    return all;
  }

  private ChangesetPart part(UUID target, Path path, List<Point> points, boolean temporary) {
    byte[] content = Point.bytes(points);
    List<SeriesInfo> series =
        points.stream().map(point -> point.place().series()).distinct().map(Point::info).toList();
    Facts facts =
        new Facts(content.length, Crc.of(content), new TimeRange(0, Point.TIMES), points.size());
    return new TsFilePart(access(target), path, facts, series, temporary, inBackground);
  }

  /** Writes a durable file, like the production splitter. */
  private Path written(byte[] content) throws IOException {
    Path path = node.disk.folder().resolve("split-" + node.nextPart());
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(content), 0);
      file.force(true);
    }
    return path;
  }

  @Override
  public List<ChangesetPart> splitDeletion(
      Path file, int crc32c, String database, long startTime, Predicate<UUID> wanted) {
    Deleted deleted = Deleted.read(SimDisk.file(file).bytes());
    UUID target = cluster.targetOf(deleted.series());
    if (!wanted.test(target)) {
      return List.of();
    }
    Deletion.Device device =
        new Deletion.Device(
            Point.device(deleted.series()),
            List.of(Point.info(deleted.series()).spec().measurement()));
    Deletion deletion = new Deletion(deleted.range(), deleted.whole(), List.of(device));
    return List.of(new DeletionPart(access(target), overTheWire(deletion), inBackground));
  }

  private static Deletion overTheWire(Deletion deletion) {
    try {
      return DeletionChangeset.read(DeletionChangeset.bytes(deletion));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean acceptsRows() {
    return true;
  }

  @Override
  public List<ChangesetPart> splitRows(
      List<SeriesPoints> columns, String database, Predicate<UUID> wanted) {
    Map<UUID, List<SeriesPoints>> byTarget = new LinkedHashMap<>();
    for (SeriesPoints column : columns) {
      byTarget
          .computeIfAbsent(
              cluster.targetOf(Point.of(column).place().series()), id -> new ArrayList<>())
          .add(column);
    }
    return byTarget.keySet().stream()
        .filter(wanted)
        .<ChangesetPart>map(id -> new StreamedPart(access(id), byTarget.get(id), inBackground))
        .toList();
  }

  @Override
  public List<DeviceSeries> seriesOf(Path file) {
    throw new UnsupportedOperationException();
  }

  /** Not used by the simulation. */
  @Override
  public TargetDigests digests(UUID sender) {
    throw new UnsupportedOperationException();
  }

  @Override
  public TargetProperties properties(Source source, String database) {
    throw new UnsupportedOperationException("these senders send no properties");
  }

  @Override
  public CorruptFiles corrupt() {
    throw new UnsupportedOperationException();
  }

  @Override
  public TargetHistory history() {
    throw new UnsupportedOperationException();
  }

  @Override
  public TargetUploads uploads() {
    throw new UnsupportedOperationException();
  }
}
