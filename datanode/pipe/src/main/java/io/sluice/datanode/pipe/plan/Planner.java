package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.ClientDeletions;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.port.RowBounds;
import io.sluice.sync.sender.port.Wanted;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Decides what a pipe sends next of a region. Files, streamed rows and the simulations all use it.
 * The first rule that applies wins:
 *
 * <ol>
 *   <li>Record a loss if the receiver needs freed points ({@link LossRules}).
 *   <li>Log what the gaps need: a new gap, a rewind or the next slice ({@link GapRules}).
 *   <li>Pass a range that gaps have taken completely.
 *   <li>Stream the rows that come next.
 *   <li>Send the next step, if no file or row precedes it ({@link StepRules}).
 *   <li>Send the next file.
 * </ol>
 */
public final class Planner {
  /** For a smaller value, the overhead of a file outweighs a repeated attempt. */
  private static final long LARGE_VALUE_BYTES_MIN = 8 << 10;

  private final Outlook outlook;
  private final RegionFacts facts;
  private final long position;
  private final GapRules gaps;
  private final StepRules steps;

  private Planner(RegionFacts facts, long position, Wanted wanted) {
    this.outlook = new Outlook(facts, position, wanted);
    this.facts = facts;
    this.position = position;
    this.steps = new StepRules(outlook);
    this.gaps = new GapRules(outlook, steps);
  }

  /** Returns what a pipe does next if it has sent everything up to a position. */
  public static Plan plan(RegionFacts facts, long position, Wanted wanted) {
    return new Planner(facts, position, wanted).next();
  }

  /** Returns the request whose answer is {@link RegionFacts#rows}. */
  public static MemoryRows.Request rowRequest(
      RegionImage image, long position, Wanted wanted, RowBounds bounds) {
    long returnedTo = Outlook.returnedTo(image, position, wanted, wanted.deliveredTo());
    long upTo =
        Math.min(
            bounds.endAfter(position),
            image.deferralsOf(wanted.pipeNumber()).rowsEndAfter(position));
    return new MemoryRows.Request(
        position,
        returnedTo == 0 ? upTo : Math.min(upTo, returnedTo),
        bounds.last(),
        bounds.points(),
        route -> returnedTo > 0 || !route.passes(wanted.receiver()));
  }

  /** Returns the first deletion after a log index that the pipe may send. */
  public static Optional<DeletionAt> deletionAfter(RegionImage image, long index, Wanted wanted) {
    return wanted.deletions()
        ? ClientDeletions.firstAfter(image, Math.max(index, wanted.lostAfter()), wanted.receiver())
        : Optional.empty();
  }

  /**
   * Returns whether a pipe has passed more of the receiver's own files, or of the ranges that were
   * freed before its creation.
   */
  public static boolean mustRecordDelivery(
      RegionImage image, long pipeNumber, UUID receiver, long position) {
    long recorded = image.recordedDelivery(pipeNumber, receiver);
    long historyEnd = image.baselines().getOrDefault(pipeNumber, Baseline.NONE).index();
    return Stream.concat(
            image.files().stream()
                .filter(file -> file.route().passes(receiver))
                .map(SealedFile::end),
            image.removals().freed().stream()
                .filter(range -> !range.pipes().contains(pipeNumber))
                .map(FreedRange::last)
                .filter(last -> last <= historyEnd))
        .anyMatch(end -> recorded < end && end <= position);
  }

  /**
   * Returns whether a value is too large for a slice of this size. It then gets a slice of its own,
   * which travels as a file. That file has the same content in every attempt, so its transfer can
   * continue.
   */
  public static boolean travelsAlone(long valueBytes, int slicePoints) {
    return valueBytes > Math.max(LARGE_VALUE_BYTES_MIN, 2L * slicePoints);
  }

  private Plan next() {
    Optional<Plan> preparation =
        new LossRules(outlook).next().<Plan>map(Plan.RecordLoss::new).or(gaps::next);
    if (preparation.isPresent()) {
      return preparation.get();
    }
    long deferredTo = gaps.takenTo();
    if (deferredTo > position) {
      long step = steps.nextIndex();
      return step == position + 1
          ? step(step)
          : send(
              Math.min(deferredTo, step - 1),
              outlook.deferrals.boundary(),
              Route.HERE,
              new Plan.Nothing(),
              false);
    }
    if (facts.rows().isPresent()) {
      return rows(facts.rows().get());
    }
    Optional<SealedFile> file = nextFile();
    long step = steps.nextIndex();
    if (file.filter(next -> step <= next.end()).isPresent() || nothingPrecedes(step)) {
      return step(step);
    }
    return file.map(this::file).orElseGet(Plan.Wait::new);
  }

  private Plan rows(RegionFacts.Rows rows) {
    if (outlook.deferrals.rowsEndAfter(position) < rows.end()) {
      return new Plan.Retry();
    }
    Omissions omissions =
        outlook.omissions(rows.end(), filter -> gaps.withoutTaken(filter, rows.end()));
    if (!rows.closed()) {
      // No deletion follows rows of the open range. One that has just been logged is sent after
      // them.
      omissions = new Omissions(omissions.filter(), 0, RegionImage.EMPTY);
    }
    long cutBy =
        Math.max(
            outlook.cutByState(),
            Math.max(gaps.cutBy(rows.end()), omissions.lastDeletionAfter(rows.end())));
    return new Plan.Send(
        position, rows.end(), cutBy, rows.route(), new Plan.StreamedRows(omissions), 0);
  }

  /** Lets a pipe continue after a step without waiting for the step's own range to be sealed. */
  private boolean nothingPrecedes(long step) {
    if (step == position + 1) {
      return true;
    }
    return step <= facts.parts().flushedTo(position)
        && facts.parts().files().stream()
            .noneMatch(file -> position < file.end() && file.end() < step)
        && facts.heldStart().orElse(Long.MAX_VALUE) >= step;
  }

  private Plan step(long index) {
    Plan step = steps.at(index);
    return step instanceof Plan.Send changeset
        ? send(index, changeset.cutBy(), changeset.route(), changeset.content(), true)
        : step;
  }

  /** Returns the next durable range. One without points has no path. */
  private Optional<SealedFile> nextFile() {
    if (facts.durableIndex() <= position) {
      return Optional.empty();
    }
    // The receiver's own files are skipped amid rows that it lacks.
    SealedFile next =
        outlook
            .filesAfter(position)
            .filter(file -> outlook.sends(file) || !passesRows(file))
            .findFirst()
            .orElse(emptyRange(facts.durableIndex()));
    // A handshake can return to a position before a held range. Its file must not be next then.
    long heldStart = facts.heldStart().orElse(Long.MAX_VALUE);
    return Optional.of(
        outlook.wanted.rows().isPresent() && heldStart <= next.start()
            ? emptyRange(heldStart)
            : next);
  }

  private SealedFile emptyRange(long end) {
    return new SealedFile(position, end, null, 0, 0, TimeRange.NONE, Route.HERE);
  }

  private Plan file(SealedFile file) {
    Omissions omissions =
        outlook.omissions(file.end(), filter -> gaps.withoutTaken(filter, file.end()));
    boolean empty =
        file.times().intersect(omissions.filter().times()).empty() || !outlook.sends(file);
    long cutBy = Math.max(gaps.cutBy(file.end()), omissions.lastDeletionAfter(file.end()));
    // If a restore reopens the range of the rows that this position passes, the receiver must not
    // continue there.
    cutBy = passesRows(file) ? facts.logEnd() : cutBy;
    Plan.Send range =
        send(
            file.end(),
            cutBy,
            file.route(),
            empty ? new Plan.Nothing() : new Plan.WholeFile(file, omissions),
            true);
    return new Plan.Send(
        Math.min(position, file.start()),
        range.end(),
        range.cutBy(),
        range.route(),
        range.content(),
        range.passesRowsTo());
  }

  /** Returns whether a later file may have rows for the receiver that precede this file's end. */
  private boolean passesRows(SealedFile file) {
    return outlook
        .filesAfter(file.end())
        .anyMatch(later -> later.start() < file.end() && outlook.sends(later));
  }

  private Plan.Send send(
      long end, long cutBy, Route route, Plan.Content content, boolean passesRows) {
    // Merges have applied deletions too. The receiver also relies on a deletion being announced.
    long deletion = outlook.wanted.deletions() ? facts.image().lastDeletion() : 0;
    // A position inside a merged file leaves that file's earlier points for later, unless a restore
    // undoes the merge.
    boolean insideFile =
        facts.parts().files().stream().anyMatch(file -> file.start() < end && end < file.end());
    long merge = insideFile ? facts.image().orders().lastIndex() : 0;
    return new Plan.Send(
        position,
        end,
        LongStream.of(cutBy, outlook.cutByState(), deletion, merge).max().orElseThrow(),
        route,
        content,
        passesRows ? Math.max(end, endOfFilesAcrossHold()) : 0);
  }

  /**
   * Returns the last end of the merged files that reach from before the next held range into it, or
   * 0. They must be sent, because the range's rows would pass their end without their older points.
   */
  private long endOfFilesAcrossHold() {
    long heldStart = facts.heldStart().orElse(Long.MAX_VALUE);
    return facts.parts().files().stream()
        .filter(file -> file.start() < heldStart && heldStart < file.end() && outlook.sends(file))
        .mapToLong(SealedFile::end)
        .max()
        .orElse(0);
  }
}
