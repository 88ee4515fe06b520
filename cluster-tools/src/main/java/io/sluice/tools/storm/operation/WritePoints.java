package io.sluice.tools.storm.operation;

import io.sluice.tools.local.LocalNode;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;
import io.sluice.tools.storm.model.WriteBatch;
import java.util.List;

/** Writes rows to one device, at the edge or below the pipe's prefix at the cloud. */
record WritePoints(
    NodeName via,
    WriteCall call,
    String device,
    List<String> measurements,
    Interval times,
    int textLength)
    implements Operation {
  /** A text of this length takes about as much room as a number. */
  static final int SHORT_TEXT_LENGTH = 4;

  private static final int NUMBER_BYTES = 8;
  private static final int TEXT_LENGTH_MAX = 1 << 20;

  /** A statement has at most 16 MiB characters. */
  private static final int SQL_BYTES_MAX = 15 << 20;

  private static final String TEXT_MEASUREMENT = "s9";

  static WritePoints draw(Mix mix, String device) {
    WriteCall call = mix.oneOf(List.of(WriteCall.values()));
    return draw(mix, mix.edgeNode(), call, device, mix.timeMs());
  }

  static WritePoints draw(Mix mix, NodeName via, WriteCall call, String device, long fromMs) {
    int bytes =
        Math.min(mix.writeBytes(), call == WriteCall.SQL ? SQL_BYTES_MAX : Integer.MAX_VALUE);
    if (mix.longTexts()) {
      int length = mix.logUniform(Math.min(bytes, TEXT_LENGTH_MAX));
      Interval times = Interval.of(fromMs, Math.min(bytes / length, call.rowsMax()));
      return new WritePoints(via, call, device, List.of(TEXT_MEASUREMENT), times, length);
    }
    List<String> all = mix.measurements();
    int first = mix.percent(50) ? 0 : mix.between(0, all.size() - 1);
    int count = Math.min(all.size() - first, 1 + bytes / NUMBER_BYTES);
    int rows = Math.min(1 + bytes / (NUMBER_BYTES * (count + 1)), call.rowsMax());
    List<String> measurements = all.subList(first, first + count);
    return new WritePoints(
        via, call, device, measurements, Interval.of(fromMs, rows), SHORT_TEXT_LENGTH);
  }

  @Override
  public String describe() {
    String texts =
        textLength == SHORT_TEXT_LENGTH ? "" : ", texts of " + textLength + " characters";
    return via
        + ": write "
        + device
        + measurements
        + ", "
        + times.count()
        + " rows from "
        + times.fromMs()
        + texts
        + ", as "
        + call;
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    WriteBatch batch = newBatch(driver);
    if (usesTextProtocol(driver, batch)) {
      writeAsText(driver, batch);
      return;
    }
    if (call == WriteCall.SQL) {
      createSeries(driver, batch);
    }
    if (via.side() == Side.CLOUD) {
      writeAtCloud(driver, batch);
      return;
    }
    atEdge(driver, batch, client -> call.send(client, batch));
  }

  /** Sends the request that writes the batch, and applies its outcome to the model. */
  void atEdge(Driver driver, WriteBatch batch, Driver.Request request)
      throws ViolationException, InterruptedException {
    // This status is a warning: the expired rows are stored.
    Driver.Request sent =
        driver.model().hasTtl(device) ? Statuses.accepting(Statuses.OUT_OF_TTL, request) : request;
    driver.model().write(batch, driver.attempt(via, sent));
  }

  WriteBatch newBatch(Driver driver) {
    return driver
        .model()
        .newBatch("step " + driver.step(), device, measurements, times, textLength);
  }

  /** Depends on the step and not on the seed's random numbers, so that a seed keeps its steps. */
  private boolean usesTextProtocol(Driver driver, WriteBatch batch) {
    return driver.deployment().hasListeners()
        && driver.step() % 3 != 0
        && via.side() == Side.EDGE
        && TextProtocol.fits(batch)
        // These protocols report expired rows as an error, although they are stored.
        && !driver.model().hasTtl(device);
  }

  private void writeAsText(Driver driver, WriteBatch batch)
      throws ViolationException, InterruptedException {
    TextProtocol protocol = driver.step() % 3 == 1 ? TextProtocol.MQTT : TextProtocol.LINE_PROTOCOL;
    driver.note("sent through " + protocol);
    createSeries(driver, batch);
    LocalNode node = driver.deployment().node(via);
    driver
        .model()
        .write(
            batch,
            driver.attempt(
                via,
                unused ->
                    protocol.send(
                        node, batch, driver.deployment().topology().precisionOf(Side.EDGE))));
  }

  private void writeAtCloud(Driver driver, WriteBatch batch)
      throws ViolationException, InterruptedException {
    String atCloud = driver.model().pipe().prefix().atCloud(device);
    // A write would try to create the prefix as a database, which conflicts with those of the pipe.
    driver.execute(
        via, "CREATE DATABASE " + Mix.databaseOf(atCloud), Statuses.DATABASE_ALREADY_EXISTS);
    driver.ensure(
        via,
        client ->
            call.send(
                client,
                new WriteBatch(
                    atCloud,
                    batch.columns(),
                    times,
                    driver.deployment().topology().precisions().toFine(1))));
    driver.model().writeAtCloud(batch);
  }

  private void createSeries(Driver driver, WriteBatch batch)
      throws ViolationException, InterruptedException {
    for (WriteBatch.Column column : batch.columns()) {
      String type = " " + column.version().type();
      String statement =
          batch.aligned()
              ? "CREATE ALIGNED TIMESERIES " + device + "(" + column.measurement() + type + ")"
              : "CREATE TIMESERIES " + batch.series(column) + type;
      driver.execute(via, statement, Statuses.SERIES_ALREADY_EXISTS);
    }
  }
}
