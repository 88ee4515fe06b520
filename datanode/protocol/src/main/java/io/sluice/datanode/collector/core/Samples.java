package io.sluice.datanode.collector.core;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Keeps a {@link Track} for each series of a subscription, and tells it what is already stored. */
final class Samples {
  /** Leaves room for the readings directly before a late one. */
  private static final int LATE_POINTS_MAX = SeriesTail.PROVISIONAL_MAX + 28;

  private final Map<ItemValue.Key, Track> tracks = new HashMap<>();

  /** See {@link Progress#substitutedUntil}. */
  private long substitutedUntil;

  /** Its value at the start of this connection. */
  private final long savedSubstitutedUntil;

  /** A lookup for the series that needs it. */
  private record Question(ItemValue.Key key, StoredSamples.Lookup lookup) {}

  Samples(long substitutedUntil) {
    this.substitutedUntil = substitutedUntil;
    this.savedSubstitutedUntil = substitutedUntil;
  }

  long substitutedUntil() {
    return substitutedUntil;
  }

  /**
   * Returns what {@link #recall} must learn before the values of a message are added: the recent
   * points of a new track, and the points that follow a late value.
   */
  private List<Question> questions(List<ItemValue> values, Window window) {
    List<Question> questions = new ArrayList<>();
    Map<ItemValue.Key, Long> askedFrom = new HashMap<>();
    var blank = new Track();
    for (ItemValue value : values) {
      ItemValue.Key key = value.key();
      Track track = tracks.getOrDefault(key, blank);
      long own = track.ownTime(value.reading(), window);
      long from = window.rounded(own) - SeriesTail.PROVISIONAL_MAX * window.step();
      if (!track.tail.isUnknownFrom(from)) {
        continue;
      }
      long until = Math.max(own, window.now()) + ClockOffsets.TOLERANCE;
      if (!tracks.containsKey(key) && !askedFrom.containsKey(key)) {
        long recent = Math.max(from, window.settled());
        askedFrom.put(key, recent);
        questions.add(new Question(key, new StoredSamples.Lookup(value.variable(), recent, until)));
      }
      if (track.mayKeep(value, own, window)
          && !track.tail.hasReadingFrom(own)
          && from < askedFrom.getOrDefault(key, Long.MAX_VALUE)) {
        askedFrom.put(key, Ticks.NONE);
        int limit = LATE_POINTS_MAX + value.count();
        questions.add(
            new Question(key, new StoredSamples.Lookup(value.variable(), from, until, limit)));
      }
    }
    return questions;
  }

  /** Must precede {@link #add} for the values of a message. */
  <E extends Exception> void recall(
      List<ItemValue> values, Window window, Recorder.Series<E> series) throws E {
    List<Question> questions = questions(values, window);
    if (questions.isEmpty()) {
      return;
    }
    List<Batch.Sample> answers = series.read(questions.stream().map(Question::lookup).toList());
    Map<String, NavigableMap<Long, Batch.Sample>> bySeries = new HashMap<>();
    answers.forEach(
        point ->
            bySeries
                .computeIfAbsent(point.variable().series(), first -> new TreeMap<>())
                .put(point.time(), point));
    for (Question question : questions) {
      StoredSamples.Lookup lookup = question.lookup;
      NavigableMap<Long, Batch.Sample> points =
          bySeries.getOrDefault(lookup.variable().series(), Collections.emptyNavigableMap());
      tracks
          .computeIfAbsent(question.key, first -> Track.after(points, savedSubstitutedUntil))
          .tail
          .learn(
              points.values(),
              points.size() < lookup.limit() ? lookup.from() - 1 : Long.MAX_VALUE,
              window);
    }
  }

  Track.Placement add(ItemValue value, Window window, Batch batch) {
    Track track =
        tracks.compute(
            value.key(),
            (key, known) ->
                known == null || known.isAheadOf(value.reading(), window) ? new Track() : known);
    Track.Placement placed = track.add(value, window, batch);
    substitutedUntil = Math.max(substitutedUntil, placed.substitute());
    return placed;
  }

  /** Returns how late the last value of a series was, as far as this connection knows. */
  long lagOf(ItemValue.Key key) {
    return tracks.containsKey(key) ? tracks.get(key).lastLag() : 0;
  }

  void repeatedAt(ItemValue.Key key, long time) {
    Optional.ofNullable(tracks.get(key)).ifPresent(track -> track.repeatedAt(time));
  }

  /** Forgets all times after the clock has gone back. */
  void rewind() {
    tracks.clear();
    substitutedUntil = Ticks.NONE;
  }

  /** Forgets the latest samples, except for those of some handles. */
  void retain(Set<Integer> handles) {
    tracks.keySet().removeIf(key -> !handles.contains(key.handle()));
  }
}
