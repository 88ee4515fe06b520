package io.sluice.storage.tsfile.merge;

import io.sluice.common.time.TimeRange;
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
import io.sluice.storage.tsfile.write.TsFileDialect;
import java.io.IOException;
import java.nio.file.Files;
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

  /**
   * Encodes all points of a file again, except the hidden ones, in the layout that {@code out}
   * allows.
   */
  public static void encodeAgain(
      Path source, NewTsFile out, Function<SeriesKey, List<TimeRange>> hidden, SealOptions options)
      throws IOException {
    try (OpenTsFile in = OpenTsFile.open(source)) {
      for (IDeviceID device : new TreeSet<>(in.devices())) {
        DeviceMerge.rewrite(in, device, out, device, hidden, options);
        out.spillIndex();
      }
    }
  }

  /**
   * The copy of a compact file is compact too. That takes a second pass, because the choice of a
   * layout reads points repeatedly, and a conversion reports each omitted point once.
   */
  private static Optional<SealedFileWriter.Facts> rewrite(
      FileKey source,
      Path target,
      Function<SeriesKey, Optional<SeriesInfo>> wanted,
      BiFunction<SeriesInfo, PointBatch, PointBatch> conversion)
      throws IOException {
    Path expanded = target.resolveSibling("expanded-" + target.getFileName());
    try (OpenTsFile in = OpenTsFile.open(source.path())) {
      in.check(source);
      boolean compact = !in.definitions().isEmpty();
      try (NewTsFile out = new NewTsFile(compact ? expanded : target)) {
        convertDevices(in, out, wanted, conversion);
        if (out.points() == 0) {
          return Optional.empty();
        }
        if (!compact) {
          return Optional.of(out.commit());
        }
        out.commitWithoutSync();
      }
      try (NewTsFile out = new NewTsFile(target, TsFileDialect.COMPACT)) {
        encodeAgain(expanded, out, series -> List.of(), SealOptions.DEFAULT);
        return Optional.of(out.commit());
      }
    } finally {
      Files.deleteIfExists(expanded);
    }
  }

  private static void convertDevices(
      OpenTsFile in,
      NewTsFile out,
      Function<SeriesKey, Optional<SeriesInfo>> wanted,
      BiFunction<SeriesInfo, PointBatch, PointBatch> conversion)
      throws IOException {
    var sources = List.of(new DeviceMerge.Source(in, series -> List.of(), 0, series -> false));
    for (IDeviceID device : new TreeSet<>(in.devices())) {
      new DeviceMerge(device, device, sources, List.of(out), wanted, SealOptions.DEFAULT, () -> {})
          .convert(conversion);
      out.spillIndex();
    }
  }
}
