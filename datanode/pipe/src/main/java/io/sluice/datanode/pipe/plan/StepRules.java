package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.Route;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.defer.Sequel;
import io.sluice.storage.region.defer.Slice;
import io.sluice.sync.sender.port.Wanted;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the steps: log entries that are changesets of their own. They are deletions, type changes,
 * the slices of gaps, and history, which backfills, rejoins, resends and their sequels send.
 */
final class StepRules {
  private final Outlook outlook;
  private final Wanted wanted;

  StepRules(Outlook outlook) {
    this.outlook = outlook;
    this.wanted = outlook.wanted;
  }

  /** Returns the index of the first step after the position, or Long.MAX_VALUE. */
  long nextIndex() {
    long position = outlook.position;
    return Stream.of(
            Stream.ofNullable(
                outlook.image.quarantine().stepIndexes(wanted.pipeNumber()).higher(position)),
            deletionAfter(position).map(DeletionAt::index).stream(),
            typeChangeAfter(position).stream(),
            outlook.deferrals.sequels().stream().map(Sequel::index),
            Stream.of(outlook.deferrals.sliceIndexAfter(position), outlook.deferrals.boundary()))
        .flatMap(indexes -> indexes)
        .filter(index -> index > position)
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /** Plans the step at {@link #nextIndex}. */
  Plan at(long index) {
    Optional<DeletionAt> deletion = deletionAt(index);
    if (deletion.isPresent()) {
      return send(
          index,
          deletion.get().route(),
          new Plan.DeletedPoints(
              deletion.get(),
              StartRules.withState(
                  outlook, outlook.withoutRejectedGapSeries(outlook.selections.filterAt(index))),
              false,
              outlook.selections.alteredAt()));
    }
    TypeChange change = outlook.image.typeChanges().get(index);
    if (change != null) {
      return typeChange(index, change);
    }
    for (Gap gap : outlook.deferrals.gaps()) {
      Optional<Slice> slice = gap.sliceAfter(index - 1).filter(next -> next.index() == index);
      if (slice.isPresent()) {
        return slice(gap, slice.get());
      }
    }
    Optional<SelectionStep> backfill = backfillAt(index).filter(SelectionStep::isDeletion);
    if (backfill.isPresent()) {
      return repeatedDeletion(backfill.get());
    }
    Optional<Plan> state = StartRules.at(outlook, index);
    if (state.isPresent()) {
      return outlook.facts.parts().flushedTo(0) < index ? new Plan.Wait() : state.get();
    }
    Optional<Sequel> sequel =
        outlook.deferrals.sequels().stream().filter(one -> one.index() == index).findFirst();
    Optional<Plan.History> history = historyOf(sequel.map(Sequel::stepIndex).orElse(index), index);
    if (history.isEmpty()) {
      return send(index, Route.HERE, new Plan.Nothing());
    }
    if (outlook.facts.parts().flushedTo(0) < index) {
      return new Plan.Wait();
    }
    return inSlices(sequel.map(Sequel::stepIndex).orElse(index), index)
        .orElseGet(
            () ->
                sequel.isPresent()
                    ? sequel(sequel.get(), history.get())
                    : history(index, history.get()));
  }

  /**
   * Leaves history to a gap if the sink has rows that must not wait for it, or if it has deleted
   * points. Slices read them with the types of their files, which the schema may no longer know.
   */
  private Optional<Plan> inSlices(long stepIndex, long index) {
    Optional<Gap> gap = outlook.deferrals.historyOf(stepIndex);
    if (gap.isPresent()) {
      return Optional.of(
          new Plan.Send(
              outlook.position, index, gap.get().id(), Route.HERE, new Plan.Nothing(), 0));
    }
    return outlook.facts.canDivide()
            && (!wanted.pace().order().equals(BacklogOrder.IN_ORDER)
                || new HistoryDeletions(outlook, stepIndex).sparesAny())
        ? Optional.of(new Plan.Log(new Deferral.DeferHistory(stepIndex)))
        : Optional.empty();
  }

  private Optional<Long> typeChangeAfter(long index) {
    var later = outlook.image.typeChanges().from(index + 1).iterator();
    return later.hasNext() ? Optional.of(later.next().getKey()) : Optional.empty();
  }

  /** A quarantined series gets its type too, because that may resolve its conflict. */
  private Plan typeChange(long index, TypeChange change) {
    boolean sent =
        wanted.typeChanges()
            && !change.route().passes(wanted.receiver())
            && outlook
                .withoutRejectedGapSeries(outlook.selections.filterAt(index))
                .includes(change.series());
    return send(index, change.route(), sent ? new Plan.ChangedType(change) : new Plan.Nothing());
  }

  private Optional<DeletionAt> deletionAfter(long index) {
    return Planner.deletionAfter(outlook.image, index, wanted);
  }

  private Optional<DeletionAt> deletionAt(long index) {
    return deletionAfter(index - 1).filter(found -> found.index() == index);
  }

  private Optional<SelectionStep> backfillAt(long index) {
    return outlook.selections.steps().stream()
        .filter(step -> step.index() == index && !step.isSwitch())
        .findFirst();
  }

  /** A later deletion may have replaced the one that the step repeats. */
  private Plan repeatedDeletion(SelectionStep step) {
    PointFilter added = outlook.withoutRejectedGapSeries(outlook.selections.filterOf(step));
    return deletionAt(step.deletionIndex())
        .map(at -> send(step.index(), at.route(), new Plan.DeletedPoints(at, added, true, 0)))
        .orElseGet(() -> send(step.index(), Route.HERE, new Plan.Nothing()));
  }

  private Plan slice(Gap gap, Slice slice) {
    var content = new Plan.Sliced(gap, slice, omissions(gap, slice), deliveredTo(gap, slice));
    Route route = gap.history() ? labelOf(slice.file().route()) : slice.file().route();
    // Any later write may replace a point of the slice.
    return new Plan.Send(
        outlook.position, slice.index(), outlook.facts.logEnd(), route, content, 0);
  }

  /** See {@link Plan.Sliced#deliveredTo}. */
  private long deliveredTo(Gap gap, Slice slice) {
    if (gap.history()) {
      return historyOf(gap).overwrites() ? 0 : Long.MAX_VALUE;
    }
    // A restored sender has lost its record of the slices that it had sent.
    return gap.id() <= wanted.lostAfter() ? Long.MAX_VALUE : gap.deliveredBefore(slice);
  }

  Omissions omissions(Gap gap, Slice slice) {
    return gap.history()
        ? Omissions.outside(
            historyOf(gap), outlook.image, new HistoryDeletions(outlook, gap.upTo())::of)
        : outlook.omissions(
            slice.file().end(),
            filter -> filter.only(gap.series()::includes).within(gap.series().times()));
  }

  /** Returns what a gap of history has, which is nothing if a later step has replaced its own. */
  Plan.History historyOf(Gap gap) {
    return historyOf(gap.upTo(), outlook.facts.logEnd()).orElse(Plan.History.NONE);
  }

  /**
   * Returns the points that the step at {@code stepIndex} asks for, as they are at {@code index}.
   */
  private Optional<Plan.History> historyOf(long stepIndex, long index) {
    Optional<SelectionStep> backfill = backfillAt(stepIndex);
    if (backfill.isPresent()) {
      PointFilter added = outlook.unquarantined(outlook.selections.filterOf(backfill.get()), index);
      return Optional.of(
          new Plan.History(added, List.of(), route -> !route.passes(wanted.receiver()), false));
    }
    // A request that a restored sender passes again must not undo the edits that followed it.
    boolean overwrites = stepIndex == index || stepIndex > wanted.lostAfter();
    // The receiver may have lost or overwritten its own points, so these two send them too.
    PointFilter selected = outlook.unquarantined(outlook.selections.filterAt(stepIndex), index);
    Optional<Predicate<SeriesKey>> released = outlook.rejoining(stepIndex);
    if (released.isPresent()) {
      return Optional.of(
          new Plan.History(selected.only(released.get()), List.of(), route -> true, overwrites));
    }
    return outlook.image.quarantine().resends(wanted.pipeNumber()).stream()
        .filter(resend -> resend.index() == stepIndex && !resend.parts().isEmpty())
        .findFirst()
        .map(resend -> new Plan.History(selected, resend.parts(), route -> true, overwrites));
  }

  /** Leaves each relayed route to a sequel, and every route while the bulk is paused. */
  private Plan history(long index, Plan.History history) {
    Set<Route> later =
        outlook.deferrals.sequels().stream()
            .filter(sequel -> sequel.stepIndex() == index)
            .map(Sequel::route)
            .collect(Collectors.toSet());
    boolean paused = wanted.pace().bulkPaused();
    Optional<Route> unplanned =
        outlook.facts.parts().files().stream()
            .filter(file -> file.start() < index && history.mayHavePointsIn(file))
            .map(file -> labelOf(file.route()))
            .filter(route -> (paused || !route.isHere()) && !later.contains(route))
            .findFirst();
    if (unplanned.isPresent() && outlook.facts.canDefer()) {
      return new Plan.Log(new Deferral.SetSequel(index, unplanned.get(), paused));
    }
    return history(index, Route.HERE, history, route -> !later.contains(labelOf(route)));
  }

  private Plan sequel(Sequel sequel, Plan.History history) {
    return wanted.pace().bulkPaused()
        ? new Plan.Log(new Deferral.SetSequel(sequel.stepIndex(), sequel.route(), true))
        : history(
            sequel.index(),
            sequel.route(),
            history,
            route -> labelOf(route).equals(sequel.route()));
  }

  private Plan history(long index, Route label, Plan.History history, Predicate<Route> routes) {

    var content =
        new Plan.History(
            history.filter(), history.parts(), history.routes().and(routes), history.overwrites());
    return new Plan.Send(outlook.position, index, outlook.image.lastDeletion(), label, content, 0);
  }

  /** Points that return to their own cluster count as written here. */
  private Route labelOf(Route route) {
    return route.passes(wanted.receiver()) ? Route.HERE : route;
  }

  private Plan send(long index, Route route, Plan.Content content) {
    return new Plan.Send(outlook.position, index, 0, route, content, 0);
  }
}
