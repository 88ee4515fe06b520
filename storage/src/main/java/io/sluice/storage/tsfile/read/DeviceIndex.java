package io.sluice.storage.tsfile.read;

import io.sluice.storage.point.SeriesSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.IChunkMetadata;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.TimeseriesMetadata;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * The entries of one device in a file's index.
 *
 * @param times the time chunks of an aligned device by offset; empty for another device
 * @param series by ascending measurement
 */
public record DeviceIndex(List<IChunkMetadata> times, List<Series> series) {
  /** Chunks that hold points, by ascending time. */
  public record Series(String measurement, TSDataType type, List<IChunkMetadata> chunks) {
    /** How it is written, from the header of its first chunk; it must have one. */
    public SeriesSpec spec(OpenTsFile file) throws IOException {
      long offset = chunks.get(0).getOffsetOfChunkHeader();
      ChunkHeader header = ChunkLayout.readHeader(file, offset).header();
      // Decimals of a GORILLA series are stored as TS_2DIFF, which would round them as a default.
      boolean decimals = TwoDiffPages.holdsDecimals(type, header.getEncodingType());
      TSEncoding encoding = decimals ? TSEncoding.GORILLA : header.getEncodingType();
      return new SeriesSpec(measurement, type, encoding, header.getCompressionType());
    }
  }

  static final DeviceIndex NONE = new DeviceIndex(List.of(), List.of());

  public boolean aligned() {
    return !times.isEmpty();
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
    return new DeviceIndex(times, series);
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
