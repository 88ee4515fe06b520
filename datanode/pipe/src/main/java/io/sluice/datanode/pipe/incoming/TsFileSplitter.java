package io.sluice.datanode.pipe.incoming;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.SeriesSlot;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.datanode.pipe.outgoing.DeletionChangeset;
import io.sluice.datanode.pipe.outgoing.TypeChangeset;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.entry.EntryParts;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.read.CorruptFileException;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.ReceivedIndex;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.ChangesetSplitter;
import io.sluice.sync.receiver.port.CorruptChangesetException;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Splits a TsFile by the regions its devices belong to, chunk by chunk without decoding; a file of
 * one region stays as it is. Thread-safe.
 */
public final class TsFileSplitter implements ChangesetSplitter {
  private static final int TYPE_CHANGE_BYTES_MAX = 1 << 20;

  private final ClusterRegions regions;
  private final TsFileCutter cutter;
  private final Path parts;
  private final Executor loaders;
  private final BooleanSupplier rescaled;

  /**
   * @param parts folder for parts, emptied at start
   * @param loaders stage parts and propose them
   */
  public TsFileSplitter(ClusterRegions regions, TsFileCutter cutter, Path parts, Executor loaders) {
    this(regions, cutter, parts, loaders, () -> false);
  }

  private TsFileSplitter(
      ClusterRegions regions,
      TsFileCutter cutter,
      Path parts,
      Executor loaders,
      BooleanSupplier rescaled) {
    this.rescaled = rescaled;
    this.regions = regions;
    this.cutter = cutter;
    this.parts = parts;
    this.loaders = loaders;
  }

  @Override
  public List<ChangesetPart> split(
      Path file, long lengthBytes, int crc32c, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    try {
      ReceivedIndex.check(file);
      TsFileCutter.Contents contents = cutter.contents(file);
      Dealing dealing = dealing(database);
      Map<UUID, Share> shares = shares(contents.series(), database, dealing);
      if (shares.size() == 1) {
        Share only = shares.values().iterator().next();
        if (!wanted.test(only.region.id())) {
          return List.of();
        }
        var facts =
            new SealedFileWriter.Facts(lengthBytes, crc32c, contents.times(), contents.points());
        return List.of(new TsFilePart(only.region, file, facts, only.series, false, loaders));
      }
      requireWhole(file, lengthBytes, crc32c);
      return cut(file, shares, dealing, wanted);
    } catch (CorruptFileException e) {
      throw corrupt(new FileKey(file, lengthBytes, crc32c), e);
    }
  }

  @Override
  public ChangesetSplitter convertingTimes(Supplier<TimeScale> scale) {
    return new ConvertingSplitter(
        new TsFileSplitter(regions, cutter, parts, loaders, () -> !scale.get().isIdentity()),
        parts,
        scale);
  }

  /**
   * Splits a file that this node has written. The parts remain valid when the caller deletes it.
   */
  List<ChangesetPart> splitTemporary(
      Path file, SealedFileWriter.Facts facts, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    Dealing dealing = dealing(database);
    Map<UUID, Share> shares = shares(cutter.series(file), database, dealing);
    Share only = shares.values().iterator().next();
    if (shares.size() > 1 || !wanted.test(only.region.id())) {
      return cut(file, shares, dealing, wanted);
    }
    Path part = Files.move(file, newPart(only));
    return List.of(new TsFilePart(only.region, part, facts, only.series, true, loaders));
  }

  UUID targetOf(String device, String database) throws TargetUnavailableException {
    return dealing(database).regionOf(device).id();
  }

  private Path newPart(Share share) {
    return parts.resolve(share.region.id() + "-" + UUID.randomUUID() + ".tsfile");
  }

  /** Blames the sender for an unreadable file, unless the file has changed since it arrived. */
  static CorruptChangesetException corrupt(FileKey file, CorruptFileException cause)
      throws IOException {
    requireWhole(file.path(), file.lengthBytes(), file.crc32c());
    return new CorruptChangesetException(cause.getMessage(), cause);
  }

  /**
   * Checks the file again, since it may have become corrupt after it arrived, and its parts get new
   * checksums that would hide that. A file that goes to one region unchanged is checked there.
   *
   * @throws IOException when it is corrupt; the sender's next connection finds how much of it is
   *     intact
   */
  private static void requireWhole(Path file, long lengthBytes, int crc32c) throws IOException {
    try {
      new FileKey(file, lengthBytes, crc32c).check();
    } catch (CorruptFileException e) {
      throw changed(e.getMessage(), e);
    }
  }

  private static IOException changed(String how, Exception cause) {
    return new IOException("it has changed in staging and is sent again: " + how, cause);
  }

  @Override
  public List<ChangesetPart> splitDeletion(
      Path file, int crc32c, String database, long startTime, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    return splitDeletion(file, crc32c, database, startTime, wanted, UnaryOperator.identity());
  }

  List<ChangesetPart> splitDeletion(
      Path file,
      int crc32c,
      String database,
      long startTime,
      Predicate<UUID> wanted,
      UnaryOperator<TimeRange> conversion)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    Dealing dealing = dealing(database);
    // Each region's part is one entry of its log.
    long bytesMax = (long) EntryParts.ENTRY_BYTES_MAX * dealing.regions().size();
    if (Files.size(file) > bytesMax) {
      throw new CorruptChangesetException(
          "a deletion of " + Files.size(file) + " bytes; the regions here take at most " + bytesMax,
          null);
    }
    if (DurableFiles.crc32c(file) != crc32c) {
      throw changed("its checksum is another one", null);
    }
    byte[] bytes = Files.readAllBytes(file);
    Deletion all;
    try {
      all = DeletionChangeset.read(bytes, startTime);
    } catch (IOException e) {
      throw new CorruptChangesetException(e.getMessage(), e);
    }
    Map<UUID, List<Deletion.Device>> devices = new LinkedHashMap<>();
    Map<UUID, RegionAccess> targets = new LinkedHashMap<>();
    for (Deletion.Device device : all.devices()) {
      requireWithin(device.device(), database);
      RegionAccess region = dealing.regionOf(device.device());
      if (wanted.test(region.id())) {
        targets.put(region.id(), region);
        devices.computeIfAbsent(region.id(), id -> new ArrayList<>()).add(device);
      }
    }
    TimeRange range = conversion.apply(all.range());
    List<ChangesetPart> parts = new ArrayList<>();
    devices.forEach(
        (id, part) ->
            parts.add(
                new DeletionPart(
                    targets.get(id),
                    new Deletion(range, all.series(), part, all.effect().kind().over(range)),
                    loaders)));
    return List.copyOf(parts);
  }

  @Override
  public List<ChangesetPart> splitTypeChange(
      Path file, int crc32c, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    if (Files.size(file) > TYPE_CHANGE_BYTES_MAX) {
      throw new CorruptChangesetException("a type change of " + Files.size(file) + " bytes", null);
    }
    if (DurableFiles.crc32c(file) != crc32c) {
      throw changed("its checksum is another one", null);
    }
    byte[] bytes = Files.readAllBytes(file);
    TypeChange change;
    try {
      change = TypeChangeset.read(bytes);
    } catch (IOException e) {
      throw new CorruptChangesetException(e.getMessage(), e);
    }
    requireLegal(new SeriesInfo(change.device(), false, change.spec()).stored(), database);
    RegionAccess region = dealing(database).regionOf(change.device());
    return wanted.test(region.id())
        ? List.of(new TypeChangePart(region, change.device(), change.spec(), loaders))
        : List.of();
  }

  @Override
  public List<ChangesetPart> splitRows(
      List<SeriesPoints> columns, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException {
    Dealing dealing = dealing(database);
    Map<UUID, StreamedPart> parts = new LinkedHashMap<>();
    String device = null;
    StreamedPart part = null;
    for (SeriesPoints column : columns) {
      StoredSeries series = column.series();
      if (!series.device().equals(device)) {
        device = series.device();
        requireWithin(device, database);
        requirePath(device, Integer.MAX_VALUE);
        RegionAccess region = dealing.regionOf(device);
        part =
            parts.computeIfAbsent(
                region.id(), id -> new StreamedPart(region, new ArrayList<>(), loaders));
      }
      requirePath(series.measurement(), 1);
      part.columns().add(column);
    }
    parts.keySet().removeIf(wanted.negate());
    return List.copyOf(parts.values());
  }

  /** Rejects a series that is outside the database or has an illegal name. */
  public static void requireLegal(StoredSeries series, String database)
      throws CorruptChangesetException {
    requireWithin(series.device(), database);
    requirePath(series.device(), Integer.MAX_VALUE);
    requirePath(series.measurement(), 1);
  }

  /** Rejects a name that could not be written to a TsFile or queried. */
  private static void requirePath(String name, int nodesMax) throws CorruptChangesetException {
    requireNoWildcard(name);
    try {
      if (PathPattern.split(name).size() > nodesMax) {
        throw new IllegalArgumentException("it has several nodes");
      }
    } catch (IllegalArgumentException e) {
      throw new CorruptChangesetException("the rows have an illegal name: " + e.getMessage(), e);
    }
  }

  /** No statement could address a series with a wildcard in its name without matching others. */
  private static void requireNoWildcard(String name) throws CorruptChangesetException {
    try {
      if (name.contains("*") && PathPattern.parse(name).hasWildcard()) {
        throw new IllegalArgumentException(name + " has a wildcard outside backquotes");
      }
    } catch (IllegalArgumentException e) {
      throw new CorruptChangesetException("a series has an illegal name: " + e.getMessage(), e);
    }
  }

  @Override
  public List<DeviceSeries> seriesOf(Path file) throws IOException {
    ReceivedIndex.check(file);
    return TsFilePart.byDevice(cutter.series(file));
  }

  private static void requireWithin(String device, String database)
      throws CorruptChangesetException {
    if (!device.equals(database) && !device.startsWith(database + ".")) {
      throw new CorruptChangesetException(
          "device " + device + " does not belong to " + database, null);
    }
  }

  private static final class Share {
    final RegionAccess region;
    final List<SeriesInfo> series = new ArrayList<>();

    Share(RegionAccess region) {
      this.region = region;
    }
  }

  private static Map<UUID, Share> shares(List<SeriesInfo> series, String database, Dealing dealing)
      throws CorruptChangesetException {
    Map<UUID, Share> shares = new LinkedHashMap<>();
    for (SeriesInfo one : series) {
      requireWithin(one.device(), database);
      requireNoWildcard(one.device());
      requireNoWildcard(one.spec().measurement());
      RegionAccess region = dealing.regionOf(one.device());
      shares.computeIfAbsent(region.id(), id -> new Share(region)).series.add(one);
    }
    return shares;
  }

  /** Finds the region of a device in one database. */
  private record Dealing(List<RegionAccess> regions, int slots) {
    RegionAccess regionOf(String device) {
      return regions.get(SeriesSlot.of(device, slots) % regions.size());
    }
  }

  private Dealing dealing(String database) throws TargetUnavailableException {
    try {
      List<RegionAccess> dealt = regions.regions(database);
      if (rescaled.getAsBoolean()) {
        dealt = dealt.stream().<RegionAccess>map(RescaledRegion::new).toList();
      }
      return new Dealing(dealt, regions.catalog().getSeriesSlotNum());
    } catch (StatusException e) {
      throw new TargetUnavailableException("database " + database + ": " + e.getMessage(), e);
    }
  }

  private List<ChangesetPart> cut(
      Path file, Map<UUID, Share> shares, Dealing dealing, Predicate<UUID> wanted)
      throws IOException {
    List<TsFilePart> cut = new ArrayList<>();
    try {
      for (Share share : shares.values()) {
        if (!wanted.test(share.region.id())) {
          continue;
        }
        Path target = newPart(share);
        Optional<SealedFileWriter.Facts> facts =
            cutter.cut(
                file,
                target,
                device -> dealing.regionOf(device).id().equals(share.region.id()),
                Long.MIN_VALUE,
                key -> List.of());
        facts.ifPresent(
            part ->
                cut.add(new TsFilePart(share.region, target, part, share.series, true, loaders)));
      }
      return List.copyOf(cut);
    } catch (IOException | RuntimeException | Error e) {
      cut.forEach(TsFilePart::close);
      throw e;
    }
  }
}
