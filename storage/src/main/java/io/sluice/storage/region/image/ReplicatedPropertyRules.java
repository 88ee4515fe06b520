package io.sluice.storage.region.image;

import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.Source;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Conflicts;
import io.sluice.storage.region.ApplyResult.Refused;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.LoadProperties;
import io.sluice.storage.region.image.EntryRules.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Extends {@link EntryRules} by the effects of entries on replicated tags, attributes and aliases
 * (ADR 50). It adds nothing in a region that neither sends nor has received any.
 */
public final class ReplicatedPropertyRules {
  private ReplicatedPropertyRules() {}

  /** Decides an entry that is none of InsertTablet, InsertRows and Seal. */
  public static Decision decide(RegionImage image, long index, LogEntry entry) {
    Decision decision;
    if (entry instanceof LogEntry.StartPropertyJournal) {
      decision = startJournal(image, index);
    } else if (entry instanceof LogEntry.ResendSampling) {
      decision = resendSampling(image, index);
    } else if (entry instanceof LoadProperties load) {
      decision = load(image, index, load);
    } else if (image.receivedProperties().series().isEmpty()) {
      decision = EntryRules.decide(image, index, entry);
    } else {
      decision = decideWithReceived(image, index, entry);
    }
    List<Change> revisions = image.propertyJournal().revisionsFor(image, decision.changes(), index);
    if (revisions.isEmpty()) {
      return decision;
    }
    List<Change> changes = new ArrayList<>(decision.changes());
    changes.addAll(revisions);
    return withChanges(decision, changes);
  }

  private static Decision startJournal(RegionImage image, long index) {
    if (image.propertyJournal().started() || image.dropped()) {
      return Decision.answer(new Applied(index));
    }
    List<SeriesKey> described = new ArrayList<>(image.samplings().parts());
    for (DeviceSchema device : image.schema().values()) {
      for (var series : device.properties().series().entrySet()) {
        if (!series.getValue().withoutDeadband().isEmpty()) {
          described.add(new SeriesKey(device.device(), series.getKey()));
        }
      }
    }
    List<Change> changes = new ArrayList<>(List.of(new Change.PropertyJournalStarted()));
    changes.addAll(image.propertyJournal().revise(described, index));
    return new Decision(new Applied(index), changes, Set.of(), false, !described.isEmpty());
  }

  private static Decision resendSampling(RegionImage image, long index) {
    List<Change> changes = image.propertyJournal().revise(image.samplings().parts(), index);
    return new Decision(new Applied(index), changes, Set.of(), false, !changes.isEmpty());
  }

  private static Decision load(RegionImage image, long index, LoadProperties load) {
    if (image.dropped()) {
      return Decision.answer(EntryRules.dropped());
    }
    if (load.isRestored()) {
      return restore(image, index, load);
    }
    PropertyPosition position = image.receivedProperties().position(load.source());
    if (position.equals(load.set())) {
      return Decision.answer(new Applied(index));
    }
    if (!position.equals(load.expect()) || isOvertaken(image, load)) {
      return Decision.answer(
          new Refused(StatusCode.PIPE_ERROR, "newer data of the sender has arrived meanwhile"));
    }
    var draft = new PropertyDraft(image);
    List<SeriesConflict> conflicts = createSeries(draft, load);
    if (!conflicts.isEmpty()) {
      return Decision.answer(new Conflicts(conflicts));
    }
    for (PropertyUpdate update : load.updates()) {
      if (draft.image().series(update.series().key()).isPresent()) {
        draft.receive(load.source(), update);
      }
    }
    draft.retrySkipped();
    draft.apply(SamplingRules.receive(draft.image(), load.source().clusterId(), load.samplings()));
    boolean changesData = !draft.changes().isEmpty();
    draft.apply(List.of(new Change.PropertyPositionSet(load.source(), load.set())));
    return new Decision(new Applied(index), draft.changes(), Set.of(), false, changesData);
  }

  private static Decision restore(RegionImage image, long index, LoadProperties load) {
    var draft = new PropertyDraft(image);
    List<SeriesConflict> conflicts = createSeries(draft, load);
    if (!conflicts.isEmpty()) {
      return Decision.answer(new Conflicts(conflicts));
    }
    load.updates().forEach(update -> draft.restore(load.source(), update));
    return new Decision(
        new Applied(index), draft.changes(), Set.of(), false, !draft.changes().isEmpty());
  }

  /**
   * A deletion that is newer than the properties may have removed one of their series. A sender
   * raises {@code cutBy} before each deletion, so newer rows alone do not count.
   */
  private static boolean isOvertaken(RegionImage image, LoadProperties load) {
    AppliedPosition points = image.appliedPositions().get(load.source());
    return points != null
        && !load.updates().isEmpty()
        && points.epoch() == load.set().epoch()
        && Math.min(points.index(), points.cutBy()) > load.set().logIndex();
  }

  /** Creates the missing series, and returns those that do not fit. */
  private static List<SeriesConflict> createSeries(PropertyDraft draft, LoadProperties load) {
    List<SeriesInfo> described = load.defined();
    described.forEach(series -> draft.freeName(series.key()));
    RegionImage image = draft.image();
    var created = new SchemaDraft(image.schema(), load.source().clusterId());
    // Describing an existing series does not make the sender a writer of its device.
    var checkedOnly = new SchemaDraft(image.schema(), load.source().clusterId());
    List<SeriesConflict> conflicts = new ArrayList<>();
    for (SeriesInfo series : described) {
      SchemaDraft schema = image.series(series.key()).isPresent() ? checkedOnly : created;
      Refused refusal = schema.require(series.device(), series.aligned(), series.spec());
      if (refusal != null) {
        conflicts.add(
            new SeriesConflict(series.device(), series.spec().measurement(), refusal.message()));
      }
    }
    if (conflicts.isEmpty()) {
      draft.apply(created.changes());
    }
    return conflicts;
  }

  private static Decision decideWithReceived(RegionImage image, long index, LogEntry entry) {
    var draft = new PropertyDraft(image);
    if (entry instanceof LogEntry.LoadPoints load) {
      load.series().forEach(series -> prepareForPoints(draft, load, series.key()));
    }
    Decision decision = EntryRules.decide(draft.image(), index, entry);
    if (!decision.changesData()) {
      return decision;
    }
    if (entry instanceof LogEntry.AlterSeries alter) {
      alter(draft, alter, decision);
    } else {
      draft.apply(decision.changes());
    }
    if (entry instanceof LogEntry.LoadDeletion load && load.deletion().series()) {
      withdrawDeleted(draft, load);
    }
    draft.retrySkipped();
    return withChanges(decision, draft.changes());
  }

  /** A series comes from another region of its sender only if its database was created again. */
  private static void prepareForPoints(
      PropertyDraft draft, LogEntry.LoadPoints load, SeriesKey series) {
    draft.freeName(series);
    Source source = load.source();
    if (!load.isCopy()) {
      draft.withdraw(
          series,
          old ->
              old.source().clusterId().equals(source.clusterId()) && !old.source().equals(source));
    }
  }

  private static void alter(PropertyDraft draft, LogEntry.AlterSeries alter, Decision decision) {
    SeriesInfo series = draft.image().named(alter.series()).orElseThrow();
    if (draft.image().receivedProperties().series().containsKey(series.key())) {
      var altered = (Change.PropertiesSet) decision.changes().get(0);
      draft.alter(series, alter.change(), altered.properties());
    } else {
      draft.apply(decision.changes());
    }
  }

  /** A series that others have written survives a deletion, but loses the sender's properties. */
  private static void withdrawDeleted(PropertyDraft draft, LogEntry.LoadDeletion load) {
    for (Deletion.Device device : load.deletion().devices()) {
      for (String measurement : device.measurements()) {
        draft.withdraw(
            new SeriesKey(device.device(), measurement),
            received -> received.layer().route().endsWith(load.route()));
      }
    }
  }

  private static Decision withChanges(Decision decision, List<Change> changes) {
    return new Decision(
        decision.result(),
        changes,
        decision.devices(),
        decision.sealsAll(),
        decision.changesData());
  }
}
