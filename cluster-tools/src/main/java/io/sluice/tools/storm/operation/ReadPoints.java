package io.sluice.tools.storm.operation;

import io.sluice.common.time.TimeScale;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.cluster.StormClient;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.SeriesComparison;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.ViolationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/** Selects all points of the matching series and compares each with the model. */
record ReadPoints(NodeName via, String pattern) implements Operation {
  /** In the client library's numbering, which starts at 1 with the time. */
  private static final int FIRST_VALUE_COLUMN = 2;

  /** Draws a write, and a query at another DataNode that includes the written device. */
  static List<Operation> drawAfterWrite(Mix mix) {
    WritePoints write = WritePoints.draw(mix, mix.device());
    return List.of(
        write, new ReadPoints(mix.edgeNodeOtherThan(write.via()), mix.pattern(write.device())));
  }

  /**
   * Draws the first write to a database, and immediately a wildcard query or deletion at another
   * DataNode. The pattern also matches a series that this DataNode knows, because an empty match
   * would reveal to it that its list of databases may be outdated.
   */
  static List<Operation> drawInNewDatabase(Mix mix) {
    NodeName creator = mix.edgeNode();
    NodeName other = mix.edgeNodeOtherThan(creator);
    String known = mix.device();
    String pattern = Mix.inEveryDatabase(known);
    long timeMs = mix.timeMs();
    List<Operation> steps = new ArrayList<>();
    steps.add(WritePoints.draw(mix, other, WriteCall.RECORD, known, timeMs));
    steps.add(WritePoints.draw(mix, creator, WriteCall.RECORD, mix.inNewDatabase(known), timeMs));
    if (mix.percent(50)) {
      steps.add(new DeletePoints(other, pattern, Interval.of(timeMs, 1)));
      steps.add(new ReadPoints(creator, pattern));
    } else {
      steps.add(new ReadPoints(other, pattern));
    }
    return steps;
  }

  private String query() {
    int dot = pattern.lastIndexOf('.');
    return "SELECT " + pattern.substring(dot + 1) + " FROM " + pattern.substring(0, dot);
  }

  @Override
  public String describe() {
    return via + ": " + query();
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    read(driver);
  }

  /** Runs the comparison and returns a fingerprint of each series that exists. */
  Map<String, SeriesFingerprint> read(Driver driver)
      throws ViolationException, InterruptedException {
    return driver.ask(
        via, client -> read(client, driver.model(), driver.deployment().topology().precisions()));
  }

  private Map<String, SeriesFingerprint> read(StormClient client, StormModel model, TimeScale scale)
      throws IoTDBConnectionException, StatementExecutionException, ViolationException {
    Map<String, SeriesFingerprint> found = new HashMap<>();
    List<SeriesComparison> comparisons = new ArrayList<>();
    try (SessionDataSet result = client.session().executeQueryStatement(query())) {
      List<String> paths = result.getColumnNames().stream().skip(1).toList();
      for (String path : paths) {
        comparisons.add(model.compare(via.side(), path));
        found.put(path, new SeriesFingerprint(model.pipe().timesOf(via.side(), path), model));
      }
      SessionDataSet.DataIterator row = result.iterator();
      while (row.next()) {
        long timeMs = via.side() == Side.EDGE ? row.getLong(1) : atEdge(row.getLong(1), scale);
        for (int i = 0; i < paths.size(); i++) {
          if (!row.isNull(FIRST_VALUE_COLUMN + i)) {
            Object value = value(row, FIRST_VALUE_COLUMN + i);
            comparisons.get(i).point(timeMs, value);
            found.get(paths.get(i)).add(timeMs, value);
          }
        }
      }
    }
    for (String path : model.seriesMatching(via.side(), pattern)) {
      if (!found.containsKey(path)) {
        comparisons.add(model.compare(via.side(), path));
      }
    }
    for (SeriesComparison comparison : comparisons) {
      comparison.end();
    }
    return found;
  }

  private static long atEdge(long atCloud, TimeScale scale) throws ViolationException {
    if (!scale.isCoarse(atCloud)) {
      throw new ViolationException(
          "the cloud has a row at " + atCloud + ", which the edge cannot have");
    }
    return scale.toCoarse(atCloud);
  }

  private static Object value(SessionDataSet.DataIterator row, int column)
      throws StatementExecutionException {
    Object value = row.getObject(column);
    return value instanceof Number || value instanceof Boolean ? value : row.getString(column);
  }
}
