package io.sluice.storage.repair;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TimeRuns;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.region.Fingerprints;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import java.util.List;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Selects the rows of a sender that belong into the replacement of a corrupt file. Used for one
 * repair.
 */
final class BroughtRowsFilter {
  private final RegionReader reader;
  private final RegionView view;
  private final FileDamage damage;
  private final LongPredicate replaced;
  private long disputed;
  private long undeleted;

  BroughtRowsFilter(
      RegionReader reader, RegionView view, FileDamage damage, Fingerprints replaced) {
    this.reader = reader;
    this.view = view;
    this.damage = damage;
    this.replaced = replaced.lookup();
  }

  /** Describes the points of which it is unknown whether the corrupt file had them. */
  String doubts() {
    return sentence(
            disputed,
            "were left out, because another writer has a value there; REPAIR PIPE would now overwrite it")
        + sentence(
            undeleted,
            "lie in times that a client here had deleted before this file arrived; delete them again if necessary");
  }

  private static String sentence(long points, String predicate) {
    return points == 0 ? "" : "%,d points of the sender %s. ".formatted(points, predicate);
  }

  /** Returns the times of a series that need no replacement. */
  List<TimeRange> unneeded(SeriesInfo brought) {
    SeriesKey key = brought.key();
    if (damage.holesOf(key).isEmpty()
        || view.series(key)
            .filter(here -> ExactConversion.convertible(brought.spec().type(), here.spec().type()))
            .isEmpty()) {
      // It is undamaged, belongs to another region, was deleted here, or is another series by now.
      return List.of(TimeRange.ALL);
    }
    // A deletion after the file's range also hides the points of its replacement.
    return Stream.concat(
            damage.intactTimes(key).stream(),
            deletedByClients(key, damage.file().start(), damage.file().end()).stream())
        .toList();
  }

  private List<TimeRange> deletedByClients(SeriesKey key, long after, long last) {
    return view.hidden(key).stream()
        .filter(one -> one.route().isHere() && after < one.atIndex() && one.atIndex() <= last)
        .map(RegionView.Hidden::range)
        .toList();
  }

  /**
   * Returns the times at which the sender's rows would undo an edit from before the corrupt file.
   * Another writer's value always stays, because it exists nowhere else. A deletion does not,
   * because the file can have come from a repair that has undone it.
   */
  List<TimeRange> edited(RegionView brought, SeriesInfo series, UUID sender)
      throws StatusException {
    SealedFile corrupt = damage.file();
    List<SealedFile> older =
        view.files().stream().filter(file -> file.end() < corrupt.end()).toList();
    var ofSender =
        new PartsView(
            older.stream().filter(file -> file.route().broughtBy(sender)).toList(),
            List.of(),
            key -> view.hidden(key).stream().filter(RegionView.Hidden::series).toList());
    var ofOthers =
        new PartsView(
            older.stream().filter(file -> !file.route().broughtBy(sender)).toList(),
            List.of(),
            view::hidden);
    DeletedRanges deleted = DeletedRanges.of(deletedByClients(series.key(), -1, corrupt.start()));
    var omitted = new TimeRuns();
    try (var points = new SeriesWalk(reader, brought, series, corrupt.times());
        var own = new SeriesWalk(reader, ofSender, series, corrupt.times());
        var others = new SeriesWalk(reader, ofOthers, series, corrupt.times())) {
      while (points.next()) {
        long time = points.time();
        Object other = others.valueAt(time);
        omitted.add(time, other != null);
        if (other == null) {
          undeleted += deleted.touch(new TimeRange(time, time)) ? 1 : 0;
        } else if (!points.value().equals(other)
            && !points.value().equals(own.valueAt(time))
            && !replaced.test(Fingerprints.of(sender, series.key(), time, points.value()))) {
          disputed++;
        }
      }
    }
    return omitted.finish();
  }
}
