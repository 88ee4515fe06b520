package io.sluice.storage.tsfile.merge;

import io.sluice.common.time.TimeScale;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.FinerTimes;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.NewTsFile;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.tsfile.file.metadata.IDeviceID;

/**
 * Rewrites a TsFile with other types, another alignment or finer timestamps, with the memory of a
 * merge.
 */
public final class TsFileConverter {
  private TsFileConverter() {}

  /**
   * Writes a durable copy of a file, after checking the file's checksum.
   *
   * @param target must not exist
   * @param wanted returns the definition of a series, to which its type must be {@link
   *     ExactConversion#convertible}, or nothing to keep it
   * @param omitted receives the points whose values would change, which the copy lacks
   * @return nothing, and no file, if no point is left
   */
  public static Optional<SealedFileWriter.Facts> convert(
      FileKey source,
      Path target,
      Function<SeriesKey, Optional<SeriesInfo>> wanted,
      BiConsumer<SeriesKey, ExactConversion.Misfit> omitted)
      throws IOException {
    return rewrite(
        source,
        target,
        wanted,
        (series, page) ->
            ExactConversion.points(
                page, series.spec().type(), point -> omitted.accept(series.key(), point)));
  }

  /** Like {@link #convert}, for {@link FinerTimes}. */
  public static Optional<SealedFileWriter.Facts> withFinerTimes(
      FileKey source,
      Path target,
      TimeScale scale,
      BiConsumer<SeriesKey, ExactConversion.Misfit> omitted)
      throws IOException {
    return rewrite(
        source,
        target,
        key -> Optional.empty(),
        (series, page) -> FinerTimes.of(page, scale, point -> omitted.accept(series.key(), point)));
  }

  private static Optional<SealedFileWriter.Facts> rewrite(
      FileKey source,
      Path target,
      Function<SeriesKey, Optional<SeriesInfo>> wanted,
      BiFunction<SeriesInfo, PointBatch, PointBatch> conversion)
      throws IOException {
    try (OpenTsFile in = OpenTsFile.open(source.path());
        NewTsFile out = new NewTsFile(target)) {
      in.check(source);
      var sources = List.of(new DeviceMerge.Source(in, series -> List.of(), 0, series -> false));
      for (IDeviceID device : new TreeSet<>(in.devices())) {
        new DeviceMerge(
                device, device, sources, List.of(out), wanted, SealOptions.DEFAULT, () -> {})
            .convert(conversion);
        out.spillIndex();
      }
      return out.points() == 0 ? Optional.empty() : Optional.of(out.commit());
    }
  }
}
