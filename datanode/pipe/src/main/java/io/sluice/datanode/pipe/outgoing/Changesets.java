package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.Plan;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.ReadyRows;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Produces the content of the changesets that the {@link Planner} has chosen. Thread-safe. */
final class Changesets {
  private final LocalRegion region;
  private final TsFileCutter cutter;
  private final Path outgoing;
  private final SealedFileChangeset sealedFiles;
  private final ReleasedChangeset histories;
  private final DeletionScope deletions;
  private final RowChangesets rows;
  private final SliceReader slices;

  Changesets(
      LocalRegion region,
      TsFileCutter cutter,
      RegionReader reader,
      ReleasedChangeset histories,
      RowChangesets rows,
      SliceReader slices,
      Path outgoing) {
    this.region = region;
    this.cutter = cutter;
    this.outgoing = outgoing;
    this.sealedFiles = new SealedFileChangeset(region, cutter);
    this.histories = histories;
    this.deletions = new DeletionScope(region, reader);
    this.rows = rows;
    this.slices = slices;
  }

  /**
   * Returns a changeset.
   *
   * @param view the one from which the plan was made
   * @param offered the rows that the plan was offered
   */
  ReadyRange of(
      Plan.Send plan,
      RegionView view,
      Optional<MemoryRows.Slice> offered,
      Baseline baseline,
      Wanted wanted)
      throws IOException, StatusException {
    Plan.Content content = plan.content();
    if (content instanceof Plan.StreamedRows streamed) {
      boolean asFile = plan.start() < wanted.rows().orElseThrow().fileEnd();
      MemoryRows.Slice slice = offered.orElseThrow();
      return ofRows(
          plan,
          RowChangesets.columns(slice, streamed.omissions()),
          asFile,
          slice.more(),
          wanted,
          OptionalLong.empty());
    } else if (content instanceof Plan.Sliced sliced) {
      SliceReader.Points points = slices.read(view, sliced, rows.holder(wanted.pipeNumber()));
      boolean asFile = wanted.rows().map(bounds -> plan.start() < bounds.fileEnd()).orElse(true);
      return ofRows(
          plan,
          points.columns(),
          asFile,
          true,
          wanted,
          OptionalLong.of(sliced.writtenAfter(points.writtenAfter())));
    } else if (content instanceof Plan.WholeFile whole) {
      return ofFile(
          plan,
          sealedFiles.make(whole.file(), whole.omissions(), fresh(plan)),
          OptionalLong.empty());
    } else if (content instanceof Plan.DeletedPoints deleted) {
      return ofFile(
          plan, deletion(plan, view, deleted, baseline), OptionalLong.of(deleted.at().index() - 1));
    } else if (content instanceof Plan.ChangedType changed) {
      return ofFile(
          plan,
          Optional.of(TypeChangeset.write(fresh(plan), changed.change())),
          OptionalLong.empty());
    } else if (content instanceof Plan.History history) {
      return ofFile(
          plan,
          history(plan, view, history),
          OptionalLong.of(history.overwrites() ? plan.end() - 1 : 0));
    }
    return ofFile(plan, Optional.empty(), OptionalLong.empty());
  }

  private static ReadyRange ofFile(
      Plan.Send plan, Optional<ChangesetFile> file, OptionalLong writtenAfter) {
    return new ReadyRange(
        plan.start(), plan.end(), plan.cutBy(), plan.route(), file, Optional.empty(), writtenAfter);
  }

  private ReadyRange ofRows(
      Plan.Send plan,
      List<SeriesPoints> columns,
      boolean asFile,
      boolean more,
      Wanted wanted,
      OptionalLong writtenAfter)
      throws IOException {
    Optional<List<RowBatch>> batches =
        asFile ? Optional.empty() : RowChangesets.batches(columns, wanted.scope().prefix());
    if (batches.isEmpty()) {
      return ofFile(
          plan,
          columns.isEmpty() ? Optional.empty() : Optional.of(rows.file(columns, fresh(plan))),
          writtenAfter);
    }
    return new ReadyRange(
        plan.start(),
        plan.end(),
        plan.cutBy(),
        plan.route(),
        Optional.empty(),
        Optional.of(new ReadyRows(batches.get(), more)),
        writtenAfter);
  }

  private Optional<ChangesetFile> deletion(
      Plan.Send plan, RegionView view, Plan.DeletedPoints deleted, Baseline baseline)
      throws IOException {
    Deletion deletion =
        deleted.repeated()
            ? deletions.forBackfill(view, deleted.at(), deleted.filter(), plan.end(), baseline)
            : deletions.of(view, deleted.at(), baseline, deleted.filter(), deleted.alteredAt());
    return deletion.range().empty()
        ? Optional.empty()
        : Optional.of(OutgoingDeletion.write(fresh(plan), DeletionChangeset.bytes(deletion)));
  }

  private Optional<ChangesetFile> history(Plan.Send plan, RegionView view, Plan.History history)
      throws IOException, StatusException {
    Path target = fresh(plan);
    Optional<OutgoingFile> written =
        histories
            .write(view, history, plan.end(), target)
            .map(facts -> new OutgoingFile(target, facts.lengthBytes(), facts.crc32c()));
    if (written.isEmpty()
        || view.files().stream().map(SealedFile::route).allMatch(history.routes())) {
      return written.map(file -> file);
    }
    try (OutgoingFile all = written.get()) {
      Map<SeriesKey, List<TimeRange>> replaced = new HashMap<>();
      for (SeriesInfo series : cutter.series(all.path())) {
        replaced.put(series.key(), histories.replaced(view, history, plan.end(), series));
      }
      Path rest = fresh(plan);
      return cutter
          .temporaryCopy(
              all.path(),
              rest,
              UnaryOperator.identity(),
              Long.MIN_VALUE,
              key -> replaced.getOrDefault(key, List.of()))
          .map(facts -> new OutgoingFile(rest, facts.lengthBytes(), facts.crc32c()));
    }
  }

  private Path fresh(Plan.Send plan) {
    return outgoing.resolve(region.id() + "-" + plan.end() + "-" + UUID.randomUUID() + ".tsfile");
  }
}
