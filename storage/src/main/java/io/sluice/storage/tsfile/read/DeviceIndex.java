package io.sluice.storage.tsfile.read;

import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.Definitions;
import io.sluice.storage.tsfile.DeviceIds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.IChunkMetadata;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.TimeseriesMetadata;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * The entries of one device in a file's index.
 *
 * @param times the time chunks by offset; empty if each series has its own timestamps
 * @param series by ascending measurement
 */
public record DeviceIndex(IDeviceID device, List<IChunkMetadata> times, List<Series> series) {
  /** Chunks that hold points, by ascending time. */
  public record Series(String measurement, TSDataType type, List<IChunkMetadata> chunks) {}

  /** Returns whether the series share a column of timestamps, whether or not they are aligned. */
  public boolean sharesTimes() {
    return !times.isEmpty();
  }

  /** Returns the definition of the device if it is compact. */
  public Optional<Definitions.Device> definition(OpenTsFile file) throws IOException {
    return file.definitions().of(DeviceIds.pathOf(device));
  }

  /** Returns whether the device was aligned in the schema of the file's writer. */
  public boolean aligned(OpenTsFile file) throws IOException {
    return definition(file).map(Definitions.Device::aligned).orElse(sharesTimes());
  }

  /** Returns the definition of a series, which must have a chunk. */
  public SeriesSpec spec(OpenTsFile file, Series one) throws IOException {
    Optional<Definitions.Device> definition = definition(file);
    if (definition.isPresent()) {
      return definition.get().spec(one.measurement(), one.type());
    }
    ChunkHeader header =
        ChunkLayout.readHeader(file, one.chunks().get(0).getOffsetOfChunkHeader()).header();
    // Decimals of a GORILLA series are stored as TS_2DIFF, which would round them as a default.
    boolean decimals = TwoDiffPages.holdsDecimals(one.type(), header.getEncodingType());
    TSEncoding encoding = decimals ? TSEncoding.GORILLA : header.getEncodingType();
    return new SeriesSpec(one.measurement(), one.type(), encoding, header.getCompressionType());
  }

  public static DeviceIndex read(OpenTsFile file, IDeviceID device) throws IOException {
    List<IChunkMetadata> times = List.of();
    List<Series> series = new ArrayList<>();
    for (TimeseriesMetadata entry : file.series(device)) {
      List<IChunkMetadata> chunks = entry.getChunkMetadataList();
      if (entry.getTsDataType() == TSDataType.VECTOR) {
        times = ordered(file, chunks);
        continue;
      }
      List<IChunkMetadata> filled = new ArrayList<>(chunks);
      filled.removeIf(chunk -> chunk.getStatistics().getCount() == 0);
      series.add(
          new Series(entry.getMeasurementId(), entry.getTsDataType(), ordered(file, filled)));
    }
    return new DeviceIndex(device, times, series);
  }

  /**
   * Returns the position in {@link #times} of the time chunk that spans a value chunk's points. The
   * order in the file says nothing, because a writer may put all time chunks first.
   */
  public int roundOf(OpenTsFile file, IChunkMetadata chunk) throws CorruptFileException {
    int round = 0;
    while (round < times.size() && times.get(round).getEndTime() < chunk.getEndTime()) {
      round++;
    }
    if (round == times.size() || times.get(round).getStartTime() > chunk.getStartTime()) {
      throw new CorruptFileException(
          file.path(), "no times for the values at " + chunk.getOffsetOfChunkHeader());
    }
    return round;
  }

  private static List<IChunkMetadata> ordered(OpenTsFile file, List<IChunkMetadata> chunks)
      throws CorruptFileException {
    for (int i = 0; i < chunks.size(); i++) {
      IChunkMetadata chunk = chunks.get(i);
      if (chunk.getStartTime() > chunk.getEndTime()
          || (i > 0 && chunks.get(i - 1).getEndTime() >= chunk.getStartTime())) {
        throw new CorruptFileException(
            file.path(),
            "the chunk at " + chunk.getOffsetOfChunkHeader() + " is not later than the one before");
      }
    }
    return List.copyOf(chunks);
  }
}
