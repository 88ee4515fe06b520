package io.sluice.tools.storm.model;

import io.sluice.common.time.TimePrecision;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * The model of an edge, a cloud and at most one pipe between them. Operations apply to the edge
 * unless their name says otherwise. They take the edge's paths, and comparisons take the paths of
 * their side. A database is the first two nodes of a path. Thread-safe.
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

  private final TimePrecision precision;
  private final Interval expiring;

  private final Map<String, SeriesModel> seriesByPath = new TreeMap<>();

  /**
   * Shares the models of the edge's series below the current prefix, and has copies below others.
   */
  private final Map<String, SeriesModel> seriesByCloudPath = new TreeMap<>();

  private final SchemaModel schema = new SchemaModel();
  private final Set<String> pathsWithTtl = new HashSet<>();
  private final List<String> devicesByLastWrite = new ArrayList<>();
  private Optional<PipeSettings> pipe = Optional.empty();

  /** Of the current pipe, or else of the last one. */
  private Prefix prefix = Prefix.NONE;

  /** Whether every DELETE TIMESERIES so far also removes the series at the cloud. */
  private boolean cloudFollowsSchema = true;

  /** Creates the model of an edge with this precision. */
  public StormModel(TimePrecision precision) {
    this.precision = precision;
    this.expiring = Interval.before(precision.fromMs(FUTURE_MS));
  }

  /** Converts milliseconds to the precision of the model. */
  public long ticks(long ms) {
    return precision.fromMs(ms);
  }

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
                  offer(path);
                  return new WriteBatch.Column(measurement, version);
                })
            .toList();
    return new WriteBatch(device, columns, times);
  }

  /** Applies a write. If it was not acknowledged, any subset of its points may exist. */
  public synchronized void write(WriteBatch batch, boolean acknowledged) {
    for (WriteBatch.Column column : batch.columns()) {
      String path = batch.series(column);
      updateBySelection(
          path, batch.times(), (state, sent) -> state.write(column.version(), acknowledged, sent));
      if (hasTtl(path)) {
        series(path).update(batch.times().intersect(expiring), PointState::expire);
      }
    }
  }

  /** Applies DELETE FROM. If it was not acknowledged, any subset of the points may be gone. */
  public synchronized void deletePoints(String pattern, Interval times, boolean acknowledged) {
    for (String path : seriesMatching(pattern)) {
      updateBySelection(
          path, times, (state, sent) -> state.delete(acknowledged, sent && syncDeletions()));
    }
  }

  /** Applies DELETE TIMESERIES, which a pipe with SyncDelOp sends regardless of its time range. */
  public synchronized void deleteSeries(String pattern) {
    for (String path : seriesMatching(pattern)) {
      boolean sent = syncDeletions() && !sentTimes(path).isEmpty();
      series(path).update(Interval.ALL, state -> state.delete(true, sent));
      schema.deleteSeries(path);
    }
  }

  /** Applies a change to the tags of an existing series, given as SHOW TIMESERIES shows them. */
  public synchronized void setTags(String path, String tags) {
    schema.setTag(path, tags);
    offer(path);
  }

  /** Applies DELETE DATABASE. */
  public synchronized void dropDatabase(String database) {
    String pattern = database + ".**";
    for (String path : seriesMatching(pattern)) {
      // The storm gives up the quarantined points of a dropped database.
      if (mayBeQuarantined(path) && !syncDeletions()) {
        update(path, Interval.ALL, PointState::abandonTransfer);
      }
    }
    deleteSeries(pattern);
    update(pattern, Interval.ALL, state -> state.dropDatabase(syncDeletions()));
    pathsWithTtl.removeIf(path -> isAtOrBelow(path, database));
  }

  /** Makes later writes use another type. The series must not exist at the edge. */
  public synchronized void changeType(String path, TSDataType type) {
    series(path).changeType(type);
    if (!syncDeletions()) {
      // If the series is quarantined, its forced release sends only the values of the new type.
      update(path, Interval.ALL, PointState::abandonTransfer);
    }
  }

  /** Applies SET TTL to an existing database, or to a device in it. */
  public synchronized void setTtl(String path) {
    pathsWithTtl.add(path);
    update(path + ".**", expiring, PointState::expire);
  }

  /** Applies UNSET TTL. */
  public synchronized void unsetTtl(String path) {
    pathsWithTtl.remove(path);
  }

  /** Applies a write at the cloud. The pipe must have caught up with these series. */
  public synchronized void writeAtCloud(WriteBatch batch) {
    cloudFollowsSchema = false;
    for (WriteBatch.Column column : batch.columns()) {
      update(batch.series(column), batch.times(), state -> state.editAtCloud(column.version()));
      schema.createAtCloud(prefix.atCloud(batch.series(column)));
    }
  }

  /** Applies a deletion at the cloud. The pipe must have caught up with these series. */
  public synchronized void deleteAtCloud(String pattern, Interval times) {
    update(pattern, times, state -> state.editAtCloud(WriteVersion.NONE));
  }

  /**
   * Applies CREATE PIPE and the first START PIPE. A prefix must not return after another one.
   *
   * @param allReachable false if a DataNode may have been unreachable, so that it can send points
   *     that had been deleted
   */
  public synchronized void createPipe(PipeSettings settings, boolean allReachable) {
    if (!settings.prefix().equals(prefix)) {
      changePrefix(settings.prefix());
    }
    pipe = Optional.of(settings);
    cloudFollowsSchema &= settings.syncDeletions();
    for (String path : seriesByPath.keySet()) {
      series(path).update(Interval.ALL, state -> state.setSelected(false));
      series(path).update(sentTimes(path), state -> state.setSelected(true));
      startSending(path, List.of(sentTimes(path)), allReachable);
    }
  }

  private void changePrefix(Prefix next) {
    seriesByPath.forEach(
        (path, series) -> {
          seriesByCloudPath.put(prefix.atCloud(path), series.copy());
          series.update(Interval.ALL, PointState::changePrefix);
          seriesByCloudPath.put(next.atCloud(path), series);
        });
    prefix = next;
  }

  /** Applies ALTER PIPE. Points that both selections include are not affected. */
  public synchronized void alterPipe(Selection selection) {
    Selection former = pipe().selection();
    pipe = Optional.of(pipe().with(selection));
    cloudFollowsSchema = false;
    for (String path : seriesByPath.keySet()) {
      series(path).update(former.timesOf(path), state -> state.setSelected(true));
      // The backlog can also have a deletion of the whole series, at times that were never
      // selected.
      for (Interval unsent : Interval.ALL.without(sentTimes(path))) {
        series(path).update(unsent, PointState::abandonTransfer);
      }
      startSending(path, sentTimes(path).without(former.timesOf(path)), true);
    }
  }

  private void startSending(String path, List<Interval> added, boolean allReachable) {
    offer(path);
    Consumer<PointState> send =
        allReachable
            ? state -> state.sendHistory(syncDeletions())
            : state -> state.sendEverythingStored(syncDeletions(), true);
    added.forEach(times -> series(path).update(times, send));
    if (syncDeletions() && !sentTimes(path).isEmpty()) {
      for (Interval unsent : Interval.ALL.without(sentTimes(path))) {
        series(path).update(unsent, PointState::sendSeriesDeletions);
      }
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
    updateSent(pattern, PointState::sendCurrentValue);
  }

  /** Records that the quarantined points of a series may never arrive. */
  public synchronized void giveUp(String path) {
    update(path, Interval.ALL, PointState::abandonTransfer);
  }

  /** Records that a node or a network link has failed. */
  public synchronized void faultInjected() {
    updateSent("root.**", state -> state.mayRepeatHistory(syncDeletions()));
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
    SeriesModel series = seriesAt(side).get(path);
    if (series == null) {
      throw new ViolationException("the " + side + " has " + path + ", which was never written");
    }
    return new SeriesComparison(path, series, side, hasTtl(path));
  }

  /**
   * Checks the list of all series of one side; at the cloud, only after the pipe has caught up.
   *
   * @param tagsByPath the empty string for a series without tags
   */
  public synchronized void compareSchema(Side side, Map<String, String> tagsByPath)
      throws ViolationException {
    if (side == Side.EDGE) {
      schema.checkEdge(tagsByPath);
    } else {
      schema.checkCloud(pipe(), tagsByPath);
    }
  }

  /** Returns the matching series that have ever been written, including deleted ones. */
  public synchronized List<String> seriesMatching(Side side, String pattern) {
    return seriesAt(side).keySet().stream().filter(Selection.matcher(pattern)).toList();
  }

  private List<String> seriesMatching(String pattern) {
    return seriesMatching(Side.EDGE, pattern);
  }

  /** Returns all devices that one side can have, the most recently written first. */
  public synchronized List<String> devicesByLastWrite(Side side) {
    Stream<String> current =
        devicesByLastWrite.stream()
            .map(device -> side == Side.EDGE ? device : prefix.atCloud(device));
    Stream<String> all =
        seriesAt(side).keySet().stream().map(path -> path.substring(0, path.lastIndexOf('.')));
    return Stream.concat(current, all).distinct().toList();
  }

  /** Returns whether a TTL of the edge applies to a device or series. */
  public synchronized boolean hasTtl(String path) {
    return pathsWithTtl.stream().anyMatch(withTtl -> isAtOrBelow(path, withTtl));
  }

  private static boolean isAtOrBelow(String path, String ancestor) {
    return (path + ".").startsWith(ancestor + ".");
  }

  /** Returns the settings of the current pipe, which must exist. */
  public synchronized PipeSettings pipe() {
    return pipe.orElseThrow();
  }

  private Map<String, SeriesModel> seriesAt(Side side) {
    return side == Side.EDGE ? seriesByPath : seriesByCloudPath;
  }

  private SeriesModel series(String path) {
    if (!seriesByPath.containsKey(path)) {
      int digit = Character.digit(path.charAt(path.length() - 1), TYPE_BY_DIGIT.size());
      SeriesModel series = new SeriesModel(TYPE_BY_DIGIT.get(digit));
      seriesByPath.put(path, series);
      seriesByCloudPath.put(prefix.atCloud(path), series);
    }
    return seriesByPath.get(path);
  }

  private void offer(String path) {
    pipe.ifPresent(settings -> schema.offer(settings, path));
  }

  private void update(String pattern, Interval times, Consumer<PointState> change) {
    seriesMatching(pattern).forEach(path -> series(path).update(times, change));
  }

  private void updateSent(String pattern, Consumer<PointState> change) {
    seriesMatching(pattern).forEach(path -> series(path).update(sentTimes(path), change));
  }

  /** Tells the change of each point whether the pipe selects it. */
  private void updateBySelection(
      String path, Interval times, BiConsumer<PointState, Boolean> change) {
    Interval sent = sentTimes(path);
    series(path).update(times.intersect(sent), state -> change.accept(state, true));
    for (Interval unsent : times.without(sent)) {
      series(path).update(unsent, state -> change.accept(state, false));
    }
  }

  private boolean syncDeletions() {
    return pipe.map(PipeSettings::syncDeletions).orElse(false);
  }

  private Interval sentTimes(String path) {
    return pipe.map(settings -> settings.timesOf(Side.EDGE, path)).orElse(Interval.NONE);
  }
}
