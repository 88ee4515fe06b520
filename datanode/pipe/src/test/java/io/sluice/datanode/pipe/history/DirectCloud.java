package io.sluice.datanode.pipe.history;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.Completeness;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.datanode.pipe.incoming.DeletionPart;
import io.sluice.datanode.pipe.incoming.RoutedTarget;
import io.sluice.datanode.pipe.incoming.StreamedPart;
import io.sluice.datanode.pipe.incoming.TargetCalls;
import io.sluice.datanode.pipe.incoming.TsFilePart;
import io.sluice.datanode.pipe.incoming.TypeChangePart;
import io.sluice.datanode.pipe.outgoing.DeletionChangeset;
import io.sluice.datanode.pipe.outgoing.TypeChangeset;
import io.sluice.datanode.request.LedRegion;
import io.sluice.datanode.request.SeriesNamesRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.ChangesetSplitter;
import io.sluice.sync.receiver.port.CorruptFiles;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.TargetCluster;
import io.sluice.sync.receiver.port.TargetDigests;
import io.sluice.sync.receiver.port.TargetHistory;
import io.sluice.sync.receiver.port.TargetProperties;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetRoom;
import io.sluice.sync.receiver.port.TargetUploads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** A receiving cluster with one {@link DirectRegion} for each database. */
record DirectCloud(UUID clusterId, Function<String, DirectRegion> regions)
    implements TargetCluster, ChangesetSplitter {
  private RegionAccess access(String database) {
    return new DirectAccess(regions.apply(database));
  }

  @Override
  public List<ChangesetPart> split(
      Path file, long lengthBytes, int crc32c, String database, Predicate<UUID> wanted)
      throws IOException {
    TsFileCutter.Contents contents = DirectRegion.CUTTER.contents(file);
    var facts =
        new SealedFileWriter.Facts(lengthBytes, crc32c, contents.times(), contents.points());
    return List.of(
        new TsFilePart(access(database), file, facts, contents.series(), false, Runnable::run));
  }

  @Override
  public List<ChangesetPart> splitDeletion(
      Path file, int crc32c, String database, long startTime, Predicate<UUID> wanted)
      throws IOException {
    return List.of(
        new DeletionPart(
            access(database), DeletionChangeset.read(Files.readAllBytes(file)), Runnable::run));
  }

  @Override
  public List<ChangesetPart> splitTypeChange(
      Path file, int crc32c, String database, Predicate<UUID> wanted) throws IOException {
    TypeChange change = TypeChangeset.read(Files.readAllBytes(file));
    return List.of(
        new TypeChangePart(access(database), change.device(), change.spec(), Runnable::run));
  }

  @Override
  public List<ChangesetPart> splitRows(
      List<SeriesPoints> columns, String database, Predicate<UUID> wanted) {
    return List.of(new StreamedPart(access(database), columns, Runnable::run));
  }

  @Override
  public void storeHorizon(String database, UUID sender, Completeness report) {
    regions.apply(database).apply(LogEntry.ReportHorizon.of(sender, report));
  }

  @Override
  public TargetRoom room(String database) {
    DirectRegion region = regions.apply(database);
    return new TargetRoom() {
      @Override
      public void forEachDevice(String path, Consumer<DeviceSeries> visitor) {
        new SeriesNamesRequest(path, "")
            .answer(new LedRegion(region, region.reader, null))
            .forEach((device, names) -> visitor.accept(new DeviceSeries(device, names)));
      }

      @Override
      public SeriesRoom leftFor(UUID sender) {
        return new SeriesRoom(
            Long.MAX_VALUE, region.seriesMax - region.seriesCount(), Long.MAX_VALUE);
      }
    };
  }

  @Override
  public boolean acceptsRows() {
    return true;
  }

  @Override
  public List<HostPort> clientAddresses() {
    return List.of();
  }

  @Override
  public String ensureDatabase(String name) {
    return name;
  }

  @Override
  public Optional<String> existingDatabase(String name) {
    return Optional.of(name);
  }

  @Override
  public List<TargetRegion> targets(String database) {
    return List.of(new RoutedTarget(access(database), new TargetCalls(() -> 0)));
  }

  @Override
  public List<DeviceSeries> seriesOf(Path file) {
    throw new UnsupportedOperationException();
  }

  @Override
  public TargetDigests digests(UUID sender) {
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

  @Override
  public TargetProperties properties(Source source, String database) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CorruptFiles corrupt() {
    throw new UnsupportedOperationException();
  }
}
