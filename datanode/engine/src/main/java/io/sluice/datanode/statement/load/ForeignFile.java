package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.ChunkPoints;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.tsfile.file.metadata.IChunkMetadata;
import org.apache.tsfile.file.metadata.IDeviceID;

/** A TsFile that another program wrote. Not thread-safe. */
final class ForeignFile implements AutoCloseable {
  private final OpenTsFile file;
  private final Modifications modifications;

  /** Takes points of one series, by ascending time within one chunk. */
  @FunctionalInterface
  interface Points {
    void take(SeriesInfo series, PointBatch points) throws StatusException;
  }

  private record Chunk(SeriesInfo series, IChunkMetadata facts) {}

  private ForeignFile(OpenTsFile file, Modifications modifications) {
    this.file = file;
    this.modifications = modifications;
  }

  static ForeignFile open(Path path) throws StatusException, IOException {
    return new ForeignFile(OpenTsFile.open(path), Modifications.read(path));
  }

  /**
   * Every series with points, without reading the points.
   *
   * @throws StatusException when a device or a series is not supported here
   */
  List<SeriesInfo> series() throws StatusException, IOException {
    List<SeriesInfo> all = new ArrayList<>();
    for (IDeviceID id : file.devices()) {
      String device = device(id);
      DeviceIndex index = DeviceIndex.read(file, id);
      for (DeviceIndex.Series series : index.series()) {
        if (!series.chunks().isEmpty()) {
          all.add(info(device, index, series));
        }
      }
    }
    return all;
  }

  /** Reads all points that are not deleted. */
  void read(Points to) throws StatusException, IOException {
    for (IDeviceID id : file.devices()) {
      String device = device(id);
      DeviceIndex index = DeviceIndex.read(file, id);
      // Grouped by time chunk, so that each is decoded once.
      TreeMap<Integer, List<Chunk>> rounds = new TreeMap<>();
      for (DeviceIndex.Series series : index.series()) {
        if (series.chunks().isEmpty()) {
          continue;
        }
        SeriesInfo info = info(device, index, series);
        for (IChunkMetadata chunk : series.chunks()) {
          int round = index.aligned() ? index.roundOf(file, chunk) : 0;
          rounds.computeIfAbsent(round, absent -> new ArrayList<>()).add(new Chunk(info, chunk));
        }
      }
      for (var round : rounds.entrySet()) {
        List<long[]> rows =
            index.aligned()
                ? ChunkPoints.rows(file, layout(index.times().get(round.getKey())))
                : null;
        for (Chunk chunk : round.getValue()) {
          read(chunk, rows, to);
        }
      }
    }
  }

  private void read(Chunk chunk, List<long[]> rows, Points to) throws StatusException, IOException {
    long offset = chunk.facts().getOffsetOfChunkHeader();
    PointBatch points =
        ChunkPoints.read(
            file,
            layout(chunk.facts()),
            rows,
            modifications.hidden(chunk.series().key().path(), offset));
    if (points.count() > 0) {
      to.take(chunk.series(), points);
    }
  }

  private ChunkLayout layout(IChunkMetadata chunk) throws IOException {
    return ChunkLayout.read(file, ChunkFacts.of(chunk));
  }

  private String device(IDeviceID id) throws StatusException {
    String path = DeviceIds.pathOf(id);
    if (!path.startsWith("root.")) {
      throw new StatusException(
          StatusCode.UNSUPPORTED,
          file.path() + " has the table " + path + "; tables are not supported");
    }
    return LegalPath.of(path);
  }

  private SeriesInfo info(String device, DeviceIndex index, DeviceIndex.Series series)
      throws StatusException, IOException {
    SeriesSpec spec = series.spec(file);
    String measurement = LegalPath.measurement(spec.measurement());
    return new SeriesInfo(
        device,
        index.aligned(),
        new SeriesSpec(measurement, spec.type(), spec.encoding(), spec.compression()));
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
