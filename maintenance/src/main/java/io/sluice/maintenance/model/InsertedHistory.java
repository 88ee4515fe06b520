package io.sluice.maintenance.model;

import io.sluice.common.config.Parameters;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.home.StoppedNode;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.manifest.ManifestListing;
import io.sluice.storage.region.store.RegionFolder;
import io.sluice.storage.rollup.Rollups;
import io.sluice.storage.tsfile.read.BlockChecksums;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.upkeep.RegionUpkeep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.write.chunk.ChunkWriterImpl;
import org.apache.tsfile.write.schema.MeasurementSchema;

/**
 * The internal command {@code bench-history}, which ages the benchmark's databases on a stopped
 * node. Each has two files, and gets three {@link SparseFiles} for each day between them, with
 * their rollups. The newest have a reading per second of the series {@code plant.d0.s0}, with the
 * same values in all databases. The others are hard links to a file whose only series is not in the
 * schema.
 */
public final class InsertedHistory {
  private static final String DATABASE_PREFIX = "root.bench_aged_";
  private static final int FILES_PER_DAY = 3;
  private static final long FILE_MS = TimeUnit.DAYS.toMillis(1) / FILES_PER_DAY;

  /** A PLC scales its input of 0 to 27,648 to a percentage. */
  private static final double STEPS_PER_PERCENT = 276.48;

  private static final double MEAN_STEPS = 14_000;

  private final long startMs;
  private final long readingsFromMs;
  private final SparseFiles.Chunk filler;
  private final List<SparseFiles.Chunk> readings;

  /** The files that a region gets, in their order. */
  private record Region(RegionFolder folder, ManifestListing manifest, List<SealedFile> added) {
    SealedFile newest() {
      return manifest.files().get(1);
    }

    long lastEnd() {
      return manifest.files().get(0).end() + added.size();
    }

    Path nextPath() {
      return folder.sealed(lastEnd() + 1);
    }

    void add(FileKey file, long fromMs) {
      added.add(
          new SealedFile(
              lastEnd(),
              lastEnd() + 1,
              nextPath(),
              file.lengthBytes(),
              file.crc32c(),
              new TimeRange(fromMs, fromMs + FILE_MS - 1),
              newest().route()));
    }
  }

  private InsertedHistory(long startMs, long readingsFromMs, long endMs) {
    this.startMs = startMs;
    this.readingsFromMs = readingsFromMs;
    filler = encode(startMs, startMs + 1_000);
    readings =
        LongStream.range(0, (endMs - readingsFromMs) / FILE_MS)
            .parallel()
            .map(file -> readingsFromMs + file * FILE_MS)
            .mapToObj(fromMs -> encode(fromMs, fromMs + FILE_MS))
            .toList();
  }

  /** Adds so many days before the first point of the newer files. */
  public static void run(NodeHome node, int days, int daysWithReadings) throws IOException {
    try (var unused =
        StoppedNode.require(node.directory(), node.settings().folders(Parameters.DN_DATA_DIR))) {
      List<Region> regions = regionsOf(node, days * FILES_PER_DAY);
      long endMs = regions.get(0).newest().times().first();
      long readingsFromMs = endMs - TimeUnit.DAYS.toMillis(daysWithReadings);
      var history =
          new InsertedHistory(endMs - TimeUnit.DAYS.toMillis(days), readingsFromMs, endMs);
      regions.parallelStream().forEach(history::insertInto);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void insertInto(Region region) {
    try {
      addLinks(region);
      String device = region.manifest().identity().database() + ".plant.d0";
      for (int i = 0; i < readings.size(); i++) {
        region.add(
            SparseFiles.write(region.nextPath(), device, readings.get(i)),
            readingsFromMs + i * FILE_MS);
      }
      buildRollups(region.folder().root(), commit(region));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The node would do the same in the background, but on only one thread. */
  private static void buildRollups(Path region, List<SealedFile> files) throws IOException {
    var upkeep = new RegionUpkeep(new Rollups(TimePrecision.MILLISECOND), region);
    boolean changed = true;
    while (changed) {
      changed = upkeep.step(files, /* hasRoom= */ true, 0);
    }
  }

  private static List<Region> regionsOf(NodeHome node, int files) throws IOException {
    List<Region> regions = new ArrayList<>();
    for (RegionFolder folder : node.regions()) {
      Optional<Path> file = Manifest.newestIn(folder.root());
      if (file.isEmpty()) {
        continue;
      }
      ManifestListing manifest = ManifestListing.read(file.get(), folder.files());
      if (manifest.identity().database().startsWith(DATABASE_PREFIX)) {
        List<SealedFile> own = manifest.files();
        if (own.size() != 2 || own.get(1).end() - own.get(0).end() <= files) {
          throw new IOException(
              "%s must have two files with %s log entries between them"
                  .formatted(folder.root(), files));
        }
        regions.add(new Region(folder, manifest, new ArrayList<>()));
      }
    }
    if (regions.isEmpty()) {
      throw new IOException(node.directory() + " has no database of ./sluice bench --years");
    }
    return regions;
  }

  private void addLinks(Region region) throws IOException {
    FileKey first = null;
    for (long fromMs = startMs; fromMs < readingsFromMs; fromMs += FILE_MS) {
      if (first == null) {
        String device = region.manifest().identity().database() + ".unlisted";
        first = SparseFiles.write(region.nextPath(), device, filler);
      } else {
        Files.createLink(region.nextPath(), first.path());
        BlockChecksums.share(region.nextPath(), first.path());
      }
      region.add(first, fromMs);
    }
  }

  /** Encodes a drifting FLOAT that a PLC has scaled. The readings lie between whole seconds. */
  private static SparseFiles.Chunk encode(long fromMs, long toMs) {
    var schema =
        new MeasurementSchema("s0", TSDataType.FLOAT, TSEncoding.PLAIN, CompressionType.ZSTD);
    var random = new Random(fromMs);
    double steps = MEAN_STEPS;
    var chunk = new ChunkWriterImpl(schema);
    for (long timeMs = fromMs + 500; timeMs < toMs; timeMs += 1_000) {
      steps += 10 * random.nextGaussian();
      chunk.write(timeMs, (float) (Math.rint(steps) / STEPS_PER_PERCENT));
    }
    chunk.sealCurrentPage();
    ByteBuffer pages = chunk.getByteBuffer();
    return new SparseFiles.Chunk(
        new ChunkHeader(
            schema.getMeasurementName(),
            pages.remaining(),
            schema.getType(),
            schema.getCompressor(),
            schema.getEncodingType(),
            chunk.getNumOfPages()),
        chunk.getStatistics(),
        pages);
  }

  /** Lists the added files in the manifest, and returns all files. */
  private static List<SealedFile> commit(Region region) throws IOException {
    SealedFile newest = region.newest();
    List<SealedFile> files = new ArrayList<>(region.added());
    files.add(
        new SealedFile(
            region.lastEnd(),
            newest.end(),
            newest.path(),
            newest.lengthBytes(),
            newest.crc32c(),
            newest.times(),
            newest.route()));
    ManifestIdentity identity = region.manifest().identity();
    RegionImage image = region.manifest().image();
    Change change = new Change.FilesMerged(List.of(newest.end()), files);
    RegionImage aged = image.replay(change);
    Manifest.open(
            region.folder().root(),
            region.folder().files(),
            identity.clusterId(),
            identity.regionId())
        .manifest()
        .append(List.of(change, Change.Advanced.to(image)), aged);
    return aged.files();
  }
}
