package io.sluice.sim.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sim.sync.Point.Place;
import io.sluice.sim.sync.SendingRegion.Deleted;
import io.sluice.sim.sync.SendingRegion.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks the following invariants, and fails the history if one is violated.
 *
 * <ul>
 *   <li>A position the receiver reports, or writes into a checkpoint, never goes back within a
 *       session, nor from one to the next below where that began, while nobody is restored, dropped
 *       or re-created, and nothing comes late of what was sent before that.
 *   <li>What ends at or below a reported position is in the targets, and no crash can take it away.
 *   <li>A file stays what it was when it was loaded.
 *   <li>What a reported deletion took away is not seen again, at no moment.
 *   <li>No chunk and no file is refused for its offset or its checksum: nothing damages them here.
 *   <li>At rest, both ends have the same points, with the value written last.
 * </ul>
 */
final class SyncTruth {
  private final boolean atEveryStep;
  private SendingCluster edge;
  private SimCloud cloud;

  /**
   * Incremented when positions may legitimately go back: after a restore, or when targets were
   * dropped.
   */
  private long age;

  /** The last position reported over each connection. */
  private final Map<Cable, Long> reported = new HashMap<>();

  /** The log index up to which deletions were reported as applied. */
  private long deletedTo;

  /** The highest index after which a restore of the sender has lost entries. */
  private long keptTo;

  private boolean compacted;
  private AssertionError broken;

  /** For each place written on a lost timeline, the last log index that the sender kept. */
  private final Map<Place, Long> lostAfter = new HashMap<>();

  /**
   * @param atEveryStep whether to check during the history, not only at its end
   */
  SyncTruth(boolean atEveryStep) {
    this.atEveryStep = atEveryStep;
  }

  void begin(SendingCluster sender, SimCloud receiver) {
    edge = sender;
    cloud = receiver;
  }

  long age() {
    return age;
  }

  /** Positions may go back from now on. */
  void stepsBack() {
    age++;
    deletedTo = 0;
  }

  void compacted() {
    compacted = true;
  }

  void senderLoses(SendingRegion now, SendingRegion copy) {
    stepsBack();
    keptTo = Math.max(keptTo, copy.logEnd());
    for (Entry entry : now.log().subList((int) copy.logEnd(), (int) now.logEnd())) {
      for (Place place : touched(entry)) {
        lostAfter.put(place, copy.logEnd());
      }
    }
  }

  private static Set<Place> touched(Entry entry) {
    Set<Place> places = new TreeSet<>();
    entry.points().forEach(point -> places.add(point.place()));
    for (int series = 0; series < Point.SERIES; series++) {
      for (long time = 0; time < Point.TIMES; time++) {
        Place place = new Place(series, time);
        if (entry.deletion() != null && entry.deletion().hits(place)) {
          places.add(place);
        }
      }
    }
    return places;
  }

  // ---------------------------------------------------------------- at every step

  /**
   * Called when a checkpoint was written. After a handshake has read it, its owner may still write
   * it. The new session then starts no earlier than the owner did, and only resends some data.
   */
  void checkpoint(ReceivingRegion home, SourceCheckpoint before, long writtenAtAge) {
    SourceCheckpoint now = home.image().checkpoints().get(edge.source);
    boolean sameSession = before != null && before.session() == now.session();
    boolean samePipe =
        before != null
            && home.checkpointAge == age
            && before.pipeNumber() == now.pipeNumber()
            && before.targets().equals(now.targets())
            // Changesets sent before a restore of the sender may arrive after it.
            && (before.epochs().equals(now.epochs()) || before.epochs().goesOnIn(now.epochs()))
            && before.epochs().agreesUpTo(now.epochs(), reach(before)) >= reach(before)
            && onItsLog();
    if (atEveryStep && (sameSession || samePipe)) {
      assertThat(now.position())
          .as("position in the ledger, was %d", before.position())
          .isGreaterThanOrEqualTo(sameSession ? before.position() : home.checkpointBegan);
    }
    if (!sameSession && now.pipe().running()) {
      home.checkpointAge = writtenAtAge;
      home.checkpointBegan = now.position();
    }
  }

  private static long reach(SourceCheckpoint checkpoint) {
    return Math.max(checkpoint.position(), checkpoint.cutBy());
  }

  /** Whether no target has data from a log that the sender has lost. */
  private boolean onItsLog() {
    SendingRegion region = edge.region();
    return cloud.regions().stream()
        .map(target -> target.record(edge.source))
        .allMatch(
            record ->
                record == null
                    || record.reach() <= region.logEnd()
                        && region.epochs().numberAt(record.reach()) == record.epoch());
  }

  /** Called when a session reports that everything up to {@code end} is applied. */
  void reported(Cable over, long session, long end) {
    if (!atEveryStep) {
      return;
    }
    try {
      checkReported(over, session, end);
    } catch (AssertionError e) {
      // The caller runs inside a channel, which would treat the error as one of a handler.
      broken = broken == null ? e : broken;
    }
  }

  /**
   * The simulation neither corrupts bytes in transit nor violates the protocol, so such refusals
   * are errors.
   */
  void refused(Frame.Refused refused) {
    switch (refused.code()) {
      case CHECKSUM, DAMAGED, PROTOCOL -> {
        if (broken == null) {
          broken = new AssertionError("refused as " + refused.code() + ": " + refused.text());
        }
      }
      default -> {
        // As it may be.
      }
    }
  }

  /** Throws the first violation, if there was one. */
  void rethrow() {
    if (broken != null) {
      throw broken;
    }
  }

  private void checkReported(Cable over, long session, long end) {
    assertThat(end)
        .as("position told over one connection")
        .isGreaterThanOrEqualTo(reported.getOrDefault(over, 0L));
    reported.put(over, end);
    cloud.regions().forEach(SyncTruth::isDurable);
    SourceCheckpoint checkpoint = cloud.regions().get(0).image().checkpoints().get(edge.source);
    boolean feeds = checkpoint != null && checkpoint.session() == session;
    if (feeds && over.age == age) {
      isThere(over.feed.region(), over.feed.pipeNumber, end);
      if (edge.deletions) {
        deletedTo = Math.max(deletedTo, end);
      }
    }
  }

  private static void isDurable(ReceivingRegion region) {
    assertThat(region.durable()).as("files of a target, when it was reported").isTrue();
  }

  private void isThere(SendingRegion region, long pipe, long end) {
    Map<Place, Long> there = cloud.visible();
    region
        .sentUpTo(region.completeTo(pipe, end), edge.deletions)
        .forEach(
            (place, value) -> {
              if (!deleted(place, edge.deletions ? region.completeTo(pipe, end) : 0)
                  && !cloud.edited(place)
                  && !rewritten(place, value)
                  && !onlyOnALostTimeline(place)
                  && !quarantined(region, pipe, place, region.completeTo(pipe, end))) {
                assertThat(there.getOrDefault(place, -1L))
                    .as("value of %s, reported up to %d", place, end)
                    .isGreaterThanOrEqualTo(value);
              }
            });
  }

  /** Whether the changeset may lack the place, since its series is quarantined. */
  private static boolean quarantined(SendingRegion region, long pipe, Place place, long end) {
    return region.held(pipe).stream()
        .anyMatch(one -> one.key().equals(place.key()) && (one.held() || one.rejoinIndex() > end));
  }

  /** Whether the sender deletes this place after an index. */
  private boolean deleted(Place place, long after) {
    List<Entry> log = edge.region().log();
    return log.subList((int) Math.min(after, log.size()), log.size()).stream()
        .anyMatch(entry -> entry.deletion() != null && entry.deletion().hits(place));
  }

  /** Called when a target has applied or refused an entry. */
  void applied(ReceivingRegion target) {
    rethrow();
    if (!atEveryStep) {
      return;
    }
    Map<Place, Long> visible = null;
    long highest = 0;
    List<Entry> log = edge.region().log(deletedTo);
    for (Entry entry : log) {
      for (Point point : entry.points()) {
        highest = Math.max(highest, point.value());
      }
      if (entry.deletion() != null
          && !coveredLater(entry.deletion())
          && unrepeated().noneMatch(entry.deletion()::equals)) {
        visible = visible == null ? target.visible() : visible;
        isGone(visible, entry.deletion(), highest);
      }
    }
  }

  /**
   * Returns the deletions that a restored receiver may lack for good, because a restored sender
   * does not repeat them (ADR 56).
   */
  private Stream<Deleted> unrepeated() {
    List<Entry> log = edge.region().log();
    return edge.world.faults.containsKey(SyncFault.RECEIVER_RESTORED)
        ? log.stream().limit(keptTo).map(Entry::deletion).filter(Objects::nonNull)
        : Stream.empty();
  }

  /** Whether a later, unreported deletion covers this one and is sent instead. */
  private boolean coveredLater(Deleted deletion) {
    List<Entry> log = edge.region().log();
    return log.subList((int) Math.min(deletedTo, log.size()), log.size()).stream()
        .map(Entry::deletion)
        .anyMatch(
            later ->
                later != null
                    && later.series() == deletion.series()
                    && later.range().contains(deletion.range()));
  }

  private static void isGone(Map<Place, Long> visible, Deleted deletion, long highest) {
    visible.forEach(
        (place, value) -> {
          if (deletion.hits(place)) {
            assertThat(value)
                .as("value of %s, which a reported deletion took away", place)
                .isGreaterThan(highest);
          }
        });
  }

  // ---------------------------------------------------------------- at rest

  void checkAtRest() {
    rethrow();
    for (ReceivingRegion region : cloud.regions()) {
      assertThat(region.intact()).as("files as they were loaded").isTrue();
      isDurable(region);
    }
    Map<Place, Long> there = cloud.visible();
    Map<Place, Long> wanted = edge.region().state(edge.deletions);
    for (int series = 0; series < Point.SERIES; series++) {
      for (long time = 0; time < Point.TIMES; time++) {
        Place place = new Place(series, time);
        boolean mayStay =
            !wanted.containsKey(place) && unrepeated().anyMatch(deletion -> deletion.hits(place));
        if (!onlyOnALostTimeline(place)
            && !mayBeEither(place)
            && !mayStay
            && !cloud.edited(place)) {
          assertThat(there.get(place)).as("%s at rest", place).isEqualTo(wanted.get(place));
        }
      }
    }
  }

  /**
   * Whether the place has data only from a lost log of the sender, which stays at the receiver
   * until it is overwritten.
   */
  private boolean onlyOnALostTimeline(Place place) {
    Long lost = lostAfter.get(place);
    if (lost == null) {
      return false;
    }
    List<Entry> log = edge.region().log();
    return log.subList((int) (long) lost, log.size()).stream()
        .noneMatch(entry -> arrives(entry).contains(place));
  }

  /** The places of an entry that must arrive at the receiver. */
  private Set<Place> arrives(Entry entry) {
    return edge.deletions ? touched(entry) : touched(Entry.of(entry.points()));
  }

  /** The simulated compaction can remove deleted points that a pipe without SyncDelOp lacks. */
  private boolean mayBeEither(Place place) {
    return !edge.deletions && compacted && !edge.region().state(true).containsKey(place);
  }

  /** Whether the sender has written a later value. A gap or a repeat then omits this one. */
  private boolean rewritten(Place place, long value) {
    return edge.region().log().stream()
        .flatMap(entry -> entry.points().stream())
        .anyMatch(point -> point.place().equals(place) && point.value() > value);
  }

  /** Returns whether a later session has left the rows of a changeset to a gap. */
  boolean deferredSince(AppliedPosition sent) {
    return edge.region().abandonedSlices.contains(sent.index())
        || edge.region().image().deferralsOf(sent.pipeNumber()).gaps().stream()
            .anyMatch(gap -> gap.repeatedTo() < sent.index() && sent.reach() < gap.id());
  }
}
