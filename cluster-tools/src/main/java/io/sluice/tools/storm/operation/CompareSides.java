package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares every point and series of both sides with the model, and VERIFY PIPE with what both
 * sides returned. The cloud is read first and only once, so a pipe that reports too early that it
 * has nothing left is a violation.
 */
record CompareSides(AwaitPipe await) implements Operation {
  static CompareSides draw(Mix mix) {
    return new CompareSides(AwaitPipe.draw(mix));
  }

  @Override
  public String describe() {
    return "wait for the pipe; compare " + await.cloud() + ", " + await.edge() + " and VERIFY PIPE";
  }

  @Override
  public void run(Driver driver) throws ViolationException, IOException, InterruptedException {
    driver.alone(
        () -> {
          await.run(driver);
          Map<String, SeriesFingerprint> cloud = readAll(driver, await.cloud());
          Map<String, SeriesFingerprint> edge = readAll(driver, await.edge());
          compareSchema(driver, await.cloud());
          compareSchema(driver, await.edge());
          checkVerifyPipe(driver, edge, cloud);
        });
  }

  private static Map<String, SeriesFingerprint> readAll(Driver driver, NodeName via)
      throws ViolationException, InterruptedException {
    Map<String, SeriesFingerprint> found = new TreeMap<>();
    for (String device : driver.model().devicesByLastWrite(via.side())) {
      found.putAll(new ReadPoints(via, device + ".*").read(driver));
    }
    return found;
  }

  private static void compareSchema(Driver driver, NodeName via)
      throws ViolationException, InterruptedException {
    Map<String, String> tagsByPath = new TreeMap<>();
    for (Map<String, String> row : driver.ask(via, client -> client.rows("SHOW TIMESERIES"))) {
      tagsByPath.put(row.get("Timeseries"), Objects.requireNonNullElse(row.get("Tags"), ""));
    }
    tagsByPath.keySet().removeIf(CompareSummary::isResult);
    driver.model().compareSchema(via.side(), tagsByPath);
  }

  /**
   * VERIFY PIPE must name each device on which the sides differ in an existing, unexpired series of
   * the edge. It may also name devices that differ otherwise, but none on which the sides agree.
   */
  private void checkVerifyPipe(
      Driver driver, Map<String, SeriesFingerprint> edge, Map<String, SeriesFingerprint> cloud)
      throws ViolationException, InterruptedException {
    StormModel model = driver.model();
    SeriesFingerprint empty = new SeriesFingerprint(Interval.ALL, model);
    Set<String> required = new TreeSet<>();
    Set<String> allowed = new TreeSet<>();
    for (String path : model.seriesMatching(Side.EDGE, "root.**")) {
      String device = path.substring(0, path.lastIndexOf('.'));
      SeriesFingerprint atEdge = edge.getOrDefault(path, empty);
      SeriesFingerprint atCloud = cloud.getOrDefault(model.pipe().prefix().atCloud(path), empty);
      if (atEdge.differsFrom(atCloud, false)) {
        allowed.add(device);
      }
      if (edge.containsKey(path) && atEdge.differsFrom(atCloud, model.hasTtl(path))) {
        required.add(device);
      }
    }
    List<Map<String, String>> report =
        driver.ask(await.edge(), client -> client.rows("VERIFY PIPE " + ChangePipe.PIPE));
    Set<String> named =
        new TreeSet<>(
            report.stream().map(row -> row.get("Device")).filter(Objects::nonNull).toList());
    if (!named.containsAll(required) || !allowed.containsAll(named)) {
      throw new ViolationException(
          "the sides differ on " + required + ", but VERIFY PIPE names " + named + ": " + report);
    }
    if (!named.isEmpty()) {
      driver.note("VERIFY PIPE correctly reports differences on " + named);
    }
  }
}
