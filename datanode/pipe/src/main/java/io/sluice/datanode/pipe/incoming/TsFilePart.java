package io.sluice.datanode.pipe.incoming;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.LoadOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a changeset for one region: staged at its leader, then proposed as a LoadFile entry.
 *
 * @param temporary whether the file was created for this part
 */
public record TsFilePart(
    RegionAccess region,
    Path file,
    SealedFileWriter.Facts facts,
    List<SeriesInfo> series,
    boolean temporary,
    Executor loaders)
    implements ChangesetPart {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  @Override
  public UUID target() {
    return region.id();
  }

  @Override
  public long points() {
    return facts.points();
  }

  @Override
  public List<DeviceSeries> changedSeries() {
    return byDevice(series);
  }

  static List<DeviceSeries> byDevice(List<SeriesInfo> series) {
    Map<String, List<String>> devices = new LinkedHashMap<>();
    for (SeriesInfo one : series) {
      devices
          .computeIfAbsent(one.device(), device -> new ArrayList<>())
          .add(one.spec().measurement());
    }
    return devices.entrySet().stream()
        .map(device -> new DeviceSeries(device.getKey(), device.getValue()))
        .toList();
  }

  @Override
  public CompletableFuture<LoadOutcome> load(
      Source source,
      Route via,
      AppliedPosition expect,
      AppliedPosition set,
      Optional<Overlap> overlap) {
    // The leader consumes the file of a repeat, so no other attempt may share it.
    String name =
        (overlap.filter(Overlap::repeats).isPresent() ? UUID.randomUUID() + "-" : "")
            + stagedName(source, set);
    var entry =
        new LogEntry.LoadFile(
            source,
            via,
            expect,
            set,
            name,
            facts.lengthBytes(),
            facts.crc32c(),
            series,
            facts.times());
    return PartLoad.of(region, entry, overlap, () -> region.stage(file, name), loaders);
  }

  /** The same name for the same changeset, so that a repeated load replaces the file. */
  private String stagedName(Source source, AppliedPosition set) {
    return source.regionId()
        + "-"
        + Long.toHexString(set.pipeNumber())
        + "-"
        + Long.toHexString(set.epoch())
        + "-"
        + set.index()
        + "-"
        + Integer.toHexString(facts.crc32c())
        + ".tsfile";
  }

  @Override
  public void close() {
    if (temporary) {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        // It is deleted at the next start.
        LOG.warn("{} stays until the next start", file, e);
      }
    }
  }
}
