package io.sluice.storage.convert;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.value.Conversions;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.FinerTimes;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.EntryRules;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.SchemaDraft;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.merge.TsFileConverter;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Gives the points of one changeset the types and the alignment that a region has, if that changes
 * no value. Used once.
 */
public final class ChangesetConversion {
  private final LocalRegion region;
  private final boolean rescaled;

  /** Why series cannot be converted. */
  private final Map<SeriesKey, String> reasons = new HashMap<>();

  /** The region's definitions of the series that need a conversion. */
  private Map<SeriesKey, SeriesInfo> wanted = Map.of();

  /** Creates a conversion; {@code rescaled} is that of {@link LogEntry.Received}. */
  public ChangesetConversion(LocalRegion region, boolean rescaled) {
    this.rescaled = rescaled;
    this.region = region;
  }

  /**
   * Converts a changeset and proposes it. Blocks while it rewrites a file.
   *
   * @param log proposes the entry, whose staged file may have replaced that of {@code load}
   */
  public CompletableFuture<ApplyResult> propose(
      LogEntry.LoadPoints load, Function<LogEntry.LoadPoints, CompletableFuture<ApplyResult>> log)
      throws IOException {
    RegionImage image = region.image();
    if (EntryRules.unlessExpected(image, image.index(), load).isEmpty()) {
      wanted = ReceivedSeries.differing(image, load.series());
    }
    if (!wanted.isEmpty()) {
      Optional<ApplyResult> failure = widenOwnSeries(load);
      if (failure.isPresent()) {
        return CompletableFuture.completedFuture(failure.get());
      }
      wanted = ReceivedSeries.differing(region.image(), load.series());
    }
    LogEntry.LoadPoints entry = wanted.isEmpty() ? load : convert(load);
    return log.apply(entry)
        .thenApply(
            result ->
                result instanceof ApplyResult.Conflicts refused ? explain(entry, refused) : result);
  }

  /**
   * Gives series the wider types of the changeset if no other cluster has written their devices.
   *
   * @return why the sender must try again
   */
  private Optional<ApplyResult> widenOwnSeries(LogEntry.LoadPoints load) {
    for (SeriesInfo sent : load.series()) {
      DeviceSchema device = region.image().schema().get(sent.device());
      SeriesSpec here = device == null ? null : device.spec(sent.spec().measurement());
      if (here != null
          && needsWiderType(here, sent)
          && !isAmbiguous(sent, here)
          && device.onlyFrom(load.source().clusterId())) {
        var change = new TypeChange(sent.device(), sent.spec(), load.route());
        ApplyResult result = region.propose(new LogEntry.SetDataType(change)).join();
        if (result instanceof ApplyResult.Unavailable) {
          return Optional.of(result);
        }
      }
    }
    return Optional.empty();
  }

  private boolean isAmbiguous(SeriesInfo sent, SeriesSpec here) {
    return rescaled && FinerTimes.ambiguous(sent.spec().type(), here.type());
  }

  private static boolean needsWiderType(SeriesSpec here, SeriesInfo sent) {
    return ExactConversion.widens(here.type(), sent.spec().type())
        && !ExactConversion.widens(sent.spec().type(), here.type());
  }

  /** Returns the changeset unchanged if it cannot be converted, so that the region rejects it. */
  private LogEntry.LoadPoints convert(LogEntry.LoadPoints load) throws IOException {
    for (SeriesInfo sent : load.series()) {
      if (!ExactConversion.convertible(sent.spec().type(), definition(sent).spec().type())
          || isAmbiguous(sent, definition(sent).spec())) {
        reasons.putIfAbsent(sent.key(), mismatch(sent));
      }
    }
    if (!reasons.isEmpty()) {
      return load;
    }
    return load instanceof LogEntry.LoadFile file
        ? convertFile(file)
        : convertRows((LogEntry.LoadRows) load);
  }

  private LogEntry.LoadRows convertRows(LogEntry.LoadRows load) {
    List<SeriesPoints> columns = new ArrayList<>();
    for (SeriesPoints column : load.columns()) {
      SeriesInfo sent = SeriesInfo.of(column.series());
      StoredSeries here = definition(sent).stored();
      ExactConversion.points(PointBatch.of(column), here.type(), point -> reject(sent, point))
          .as(here)
          .ifPresent(columns::add);
    }
    return reasons.isEmpty()
        ? new LogEntry.LoadRows(load.source(), load.via(), load.expect(), load.set(), columns)
        : load;
  }

  private LogEntry.LoadFile convertFile(LogEntry.LoadFile load) throws IOException {
    Path staging = region.stagingFolder();
    Path source = staging.resolve(load.stagedName());
    Path copy = staging.resolve(UUID.randomUUID() + ".tsfile");
    Map<SeriesKey, SeriesInfo> sent = new HashMap<>();
    load.series().forEach(series -> sent.put(series.key(), series));
    try {
      Optional<SealedFileWriter.Facts> written =
          TsFileConverter.convert(
              new FileKey(source, load.lengthBytes(), load.crc32c()),
              copy,
              key -> Optional.ofNullable(wanted.get(key)),
              (key, point) -> reject(sent.get(key), point));
      if (!reasons.isEmpty() || written.isEmpty()) {
        return load;
      }
      SealedFileWriter.Facts facts = written.get();
      // Every attempt uses the same name, so that failed ones do not fill the disk.
      String name = "%08x-%s".formatted(facts.crc32c(), load.stagedName());
      Files.move(copy, staging.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      Files.deleteIfExists(source);
      DurableFiles.syncFolder(staging);
      return new LogEntry.LoadFile(
          load.source(),
          load.via(),
          load.expect(),
          load.set(),
          name,
          facts.lengthBytes(),
          facts.crc32c(),
          load.series().stream().map(this::definition).toList(),
          facts.times());
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private SeriesInfo definition(SeriesInfo sent) {
    return wanted.getOrDefault(sent.key(), sent);
  }

  private void reject(SeriesInfo sent, ExactConversion.Misfit point) {
    reasons.computeIfAbsent(
        sent.key(),
        key ->
            "%s, and the value %s at time %d would change%s"
                .formatted(mismatch(sent), point.value(), point.time(), advice(sent)));
  }

  private String advice(SeriesInfo sent) {
    return needsWiderType(definition(sent).spec(), sent)
        ? ". At the receiver, run "
            + Conversions.alterStatement(sent.key().path(), sent.spec().type())
        : "";
  }

  private String mismatch(SeriesInfo sent) {
    return SchemaDraft.mistyped(sent.device(), definition(sent).spec(), sent.spec()).message();
  }

  /**
   * Keeps only the conflicts that no conversion resolves. The region also reports the convertible
   * series of a changeset that was not converted, and series that were changed in the meantime.
   */
  private ApplyResult explain(LogEntry.LoadPoints entry, ApplyResult.Conflicts refused) {
    Set<SeriesKey> differing = ReceivedSeries.differing(region.image(), entry.series()).keySet();
    List<SeriesConflict> conflicts = new ArrayList<>();
    for (SeriesConflict conflict : refused.conflicts()) {
      var key = new SeriesKey(conflict.device(), conflict.measurement());
      if (reasons.containsKey(key)) {
        conflicts.add(new SeriesConflict(key.device(), key.measurement(), reasons.get(key)));
      } else if (!differing.contains(key)) {
        conflicts.add(conflict);
      }
    }
    return conflicts.isEmpty()
        ? new ApplyResult.Unavailable(
            StatusCode.WRITE_REJECTED,
            "A series has changed while a changeset was being converted. The sender will retry.")
        : new ApplyResult.Conflicts(conflicts);
  }
}
