package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.QuarantinedSeries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records in which order the properties of a region's series changed, so that pipes can send only
 * the changes. Each series has only its latest revision. Revisions are the same on all replicas.
 *
 * @param started false until a pipe needs the journal
 * @param numbers the revision number of each series that has or had properties, and of each
 *     {@linkplain Samplings#isPart part} of the sampling
 * @param last the newest revision
 */
public record PropertyJournal(
    boolean started,
    PersistentMap<SeriesKey, Long> numbers,
    PersistentMap<Long, Revision> revisions,
    Revision last) {

  static final PropertyJournal NOT_STARTED =
      new PropertyJournal(
          false,
          PersistentMap.empty(),
          PersistentMap.empty(),
          new Revision(0, 0, new SeriesKey("", "")));

  /** The nodes of both maps, a revision, and a key with short names. */
  private static final int SERIES_BYTES = 280;

  /**
   * The latest change of one series.
   *
   * @param number ascends from 1
   * @param logIndex the entry that made the change
   */
  public record Revision(long number, long logIndex, SeriesKey series) {}

  /**
   * Returns the revisions that follow from the changes of one log entry. A series is also revised
   * when it is created again, released from quarantine or repaired, because a receiver may then
   * have other properties for it.
   */
  public List<Change> revisionsFor(RegionImage before, List<Change> changes, long logIndex) {
    if (!started) {
      return List.of();
    }
    Set<SeriesKey> revised = new LinkedHashSet<>(SamplingRules.revisedBy(before, changes));
    for (Change change : changes) {
      if (change instanceof Change.PropertiesSet set) {
        var series = new SeriesKey(set.device(), set.measurement());
        if (!set.properties().withoutDeadband().isEmpty() || numbers.containsKey(series)) {
          revised.add(series);
        }
      } else if (change instanceof Change.PropertySourcesSet set) {
        revised.add(set.series());
      } else {
        seriesToResend(change).stream().filter(numbers::containsKey).forEach(revised::add);
      }
    }
    return revise(revised, logIndex);
  }

  private List<SeriesKey> seriesToResend(Change change) {
    if (change instanceof Change.SeriesAdded added) {
      return added.specs().stream()
          .map(spec -> new SeriesKey(added.device(), spec.measurement()))
          .toList();
    } else if (change instanceof Change.SeriesQuarantined quarantined) {
      return quarantined.series().stream()
          .filter(series -> !series.held())
          .map(QuarantinedSeries::key)
          .toList();
    } else if (change instanceof Change.ResendAsked asked) {
      return asked.resend().parts().stream()
          .map(part -> part.device())
          .distinct()
          .flatMap(device -> seriesOf(device, numbers).stream())
          .toList();
    } else if (change instanceof Change.SelectionStepAdded added && added.step().isSwitch()) {
      // The region does not know which series the new selection adds.
      return List.copyOf(numbers.keySet());
    }
    return List.of();
  }

  /** Returns the keys of a map that belong to one device. */
  static List<SeriesKey> seriesOf(String device, PersistentMap<SeriesKey, ?> map) {
    List<SeriesKey> found = new ArrayList<>();
    for (Map.Entry<SeriesKey, ?> entry : map.from(new SeriesKey(device, ""))) {
      if (!entry.getKey().device().equals(device)) {
        break;
      }
      found.add(entry.getKey());
    }
    return found;
  }

  /** Returns the changes that give these series the next revisions. */
  List<Change> revise(Collection<SeriesKey> series, long logIndex) {
    List<Change> changes = new ArrayList<>();
    long number = last.number();
    for (SeriesKey key : series) {
      changes.add(new Change.PropertiesRevised(new Revision(++number, logIndex, key)));
    }
    return changes;
  }

  /** Returns changes that rebuild this journal. */
  public List<Change> asChanges() {
    List<Change> changes = new ArrayList<>();
    if (started) {
      changes.add(new Change.PropertyJournalStarted());
    }
    revisions.forEach((number, revision) -> changes.add(new Change.PropertiesRevised(revision)));
    return changes;
  }

  PropertyJournal start() {
    return new PropertyJournal(true, numbers, revisions, last);
  }

  PropertyJournal with(Revision revision) {
    Long previous = numbers.get(revision.series());
    PersistentMap<Long, Revision> kept = previous == null ? revisions : revisions.without(previous);
    return new PropertyJournal(
        started,
        numbers.with(revision.series(), revision.number()),
        kept.with(revision.number(), revision),
        revision);
  }

  long heapBytes() {
    return (long) SERIES_BYTES * numbers.size();
  }
}
