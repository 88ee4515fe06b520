package io.sluice.tools.storm.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.tsfile.enums.TSDataType;

/**
 * The model of an edge, a cloud and at most one pipe between them. Operations apply to the edge
 * unless their name says otherwise. A database is the first two nodes of a path. Thread-safe.
 */
public final class StormModel {
  /** The first timestamp of the points that expire under any TTL; in the year 2001. */
  public static final long PAST_MS = 1_000_000_000_000L;

  /** The first timestamp of the points that never expire; in the year 2096. */
  public static final long FUTURE_MS = 4_000_000_000_000L;

  /** A series starts with the type that the last digit of its name selects. */
  private static final List<TSDataType> TYPE_BY_DIGIT =
      List.of(
          TSDataType.DOUBLE,
          TSDataType.DOUBLE,
          TSDataType.INT64,
          TSDataType.FLOAT,
          TSDataType.INT32,
          TSDataType.BOOLEAN,
          TSDataType.DOUBLE,
          TSDataType.INT64,
          TSDataType.DOUBLE,
          TSDataType.TEXT);

  private static final Interval EXPIRING = Interval.before(FUTURE_MS);

  private final Map<String, SeriesModel> seriesByPath = new TreeMap<>();
  private final Set<String> databasesWithTtl = new HashSet<>();
  private final List<String> devicesByLastWrite = new ArrayList<>();
  private Optional<PipeSettings> pipe = Optional.empty();

  /** Whether every DELETE TIMESERIES so far also removes the series at the cloud. */
  private boolean cloudFollowsSchema = true;

  /** Returns rows with the current types of their series. This is not yet a write. */
  public synchronized WriteBatch newBatch(
      String origin, String device, List<String> measurements, Interval times, int textLength) {
    devicesByLastWrite.remove(device);
    devicesByLastWrite.add(0, device);
    List<WriteBatch.Column> columns =
        measurements.stream()
            .map(
                measurement -> {
                  String path = device + "." + measurement;
                  int salt = (origin + " " + path).hashCode();
                  WriteVersion version = series(path).newVersion(origin, salt, textLength);
                  return new WriteBatch.Column(measurement, version);
                })
            .toList();
    return new WriteBatch(device, columns, times);
  }

  /** Applies a write. If it was not acknowledged, any subset of its points may exist. */
  public synchronized void write(WriteBatch batch, boolean acknowledged) {
    for (WriteBatch.Column column : batch.columns()) {
      SeriesModel series = series(batch.series(column));
      Interval times = batch.times();
      series.update(
          times.intersect(unsentTimes()),
          state -> state.write(column.version(), acknowledged, false));
      series.update(
          times.intersect(sentTimes()), state -> state.write(column.version(), acknowledged, true));
      if (hasTtl(batch.device())) {
        series.update(times.intersect(EXPIRING), PointState::expire);
      }
    }
  }

  /** Applies DELETE FROM. If it was not acknowledged, any subset of the points may be gone. */
  public synchronized void deletePoints(String pattern, Interval times, boolean acknowledged) {
    update(pattern, times.intersect(unsentTimes()), state -> state.delete(acknowledged, false));
    update(
        pattern,
        times.intersect(sentTimes()),
        state -> state.delete(acknowledged, syncDeletions()));
  }

  /** Applies DELETE TIMESERIES, which a pipe with SyncDelOp sends regardless of its start time. */
  public synchronized void deleteSeries(String pattern) {
    update(pattern, Interval.ALL, state -> state.delete(true, syncDeletions()));
  }

  /** Applies DELETE DATABASE. */
  public synchronized void dropDatabase(String database) {
    String pattern = database + ".**";
    for (String path : seriesMatching(pattern)) {
      // Quarantined series are dropped with their database and never arrive.
      if (mayBeQuarantined(path) && !syncDeletions()) {
        update(path, Interval.ALL, PointState::abandonTransfer);
      }
    }
    deleteSeries(pattern);
    update(pattern, Interval.ALL, PointState::dropDatabase);
    databasesWithTtl.remove(database);
  }

  /** Makes later writes use another type. The series must not exist at the edge. */
  public synchronized void changeType(String path, TSDataType type) {
    series(path).changeType(type);
    if (!syncDeletions()) {
      // The pipe skips unsent values of the old type, since the cloud would reject the new ones.
      update(path, Interval.ALL, PointState::abandonTransfer);
    }
  }

  /** Applies SET TTL to an existing database. */
  public synchronized void setTtl(String database) {
    databasesWithTtl.add(database);
    update(database + ".**", EXPIRING, PointState::expire);
  }

  /** Applies UNSET TTL. */
  public synchronized void unsetTtl(String database) {
    databasesWithTtl.remove(database);
  }

  /** Applies a write at the cloud. The pipe must have caught up with these series. */
  public synchronized void writeAtCloud(WriteBatch batch) {
    cloudFollowsSchema = false;
    for (WriteBatch.Column column : batch.columns()) {
      update(batch.series(column), batch.times(), state -> state.editAtCloud(column.version()));
    }
  }

  /** Applies a deletion at the cloud. The pipe must have caught up with these series. */
  public synchronized void deleteAtCloud(String pattern, Interval times) {
    update(pattern, times, state -> state.editAtCloud(WriteVersion.NONE));
  }

  /** Applies CREATE PIPE and the first START PIPE. */
  public synchronized void createPipe(PipeSettings settings) {
    pipe = Optional.of(settings);
    cloudFollowsSchema &= settings.syncDeletions();
    update("root.**", sentTimes(), state -> state.sendHistory(settings.syncDeletions(), true));
    if (settings.syncDeletions()) {
      update("root.**", unsentTimes(), PointState::sendSeriesDeletions);
    }
  }

  /** Applies DROP PIPE. */
  public synchronized void dropPipe() {
    pipe = Optional.empty();
    cloudFollowsSchema = false;
    update("root.**", Interval.ALL, PointState::abandonTransfer);
    caughtUp();
  }

  /** Applies RETRY PIPE or REPAIR PIPE to the matching series. */
  public synchronized void sendAgain(String pattern) {
    update(pattern, sentTimes(), PointState::sendCurrentValue);
  }

  /** Records that a node or a network link has failed. */
  public synchronized void faultInjected() {
    update("root.**", sentTimes(), state -> state.mayRepeatHistory(syncDeletions()));
  }

  /** Records that the pipe has nothing left to send. */
  public synchronized void caughtUp() {
    update("root.**", Interval.ALL, PointState::caughtUp);
  }

  /** Returns whether the cloud can have this series with another type than the pipe sends. */
  public synchronized boolean mayBeQuarantined(String path) {
    SeriesModel series = seriesByPath.get(path);
    return series != null && series.typeChanged() && !cloudFollowsSchema;
  }

  /** Starts to compare a query result; at the cloud, only after the pipe has caught up. */
  public synchronized SeriesComparison compare(Side side, String path) throws ViolationException {
    SeriesModel series = seriesByPath.get(path);
    if (series == null) {
      throw new ViolationException("the " + side + " has " + path + ", which was never written");
    }
    return new SeriesComparison(path, series, side, hasTtl(path));
  }

  /** Returns the matching series that have ever been written, including deleted ones. */
  public synchronized List<String> seriesMatching(String pattern) {
    Pattern regex =
        Pattern.compile(pattern.replace(".", "\\.").replace("**", ".+").replace("*", "[^.]+"));
    return seriesByPath.keySet().stream().filter(regex.asMatchPredicate()).toList();
  }

  /** Returns all devices that have ever been written, the most recently written first. */
  public synchronized List<String> devicesByLastWrite() {
    return List.copyOf(devicesByLastWrite);
  }

  /** Returns whether the edge's database of a device or series has a TTL. */
  public synchronized boolean hasTtl(String path) {
    return databasesWithTtl.stream().anyMatch(database -> path.startsWith(database + "."));
  }

  /** Returns the settings of the current pipe, which must exist. */
  public synchronized PipeSettings pipe() {
    return pipe.orElseThrow();
  }

  private SeriesModel series(String path) {
    int digit = Character.digit(path.charAt(path.length() - 1), TYPE_BY_DIGIT.size());
    return seriesByPath.computeIfAbsent(path, key -> new SeriesModel(TYPE_BY_DIGIT.get(digit)));
  }

  private void update(String pattern, Interval times, Consumer<PointState> change) {
    seriesMatching(pattern).forEach(path -> seriesByPath.get(path).update(times, change));
  }

  private boolean syncDeletions() {
    return pipe.map(PipeSettings::syncDeletions).orElse(false);
  }

  private Interval sentTimes() {
    return Interval.from(firstSentMs());
  }

  private Interval unsentTimes() {
    return Interval.before(firstSentMs());
  }

  private long firstSentMs() {
    return pipe.map(PipeSettings::startTimeMs).orElse(Long.MAX_VALUE);
  }
}
