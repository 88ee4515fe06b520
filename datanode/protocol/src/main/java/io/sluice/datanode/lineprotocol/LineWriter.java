package io.sluice.datanode.lineprotocol;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.net.LogText;
import io.sluice.common.net.RefusalLog;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ImplausibleTimes;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.datanode.write.collision.Permit;
import io.sluice.datanode.write.collision.SentRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes texts of line protocol. One instance serves all listeners of a node. Thread-safe. */
public final class LineWriter {
  private static final Logger LOG = LoggerFactory.getLogger(LineWriter.class);

  private static final int LOGGED_CHARS_MAX = 200;

  private final Counter writtenLines;
  private final TimePrecision stored;
  private final WallClock wallClock;
  private final RefusalLog logged;

  /** Creates the writer and registers its metrics. */
  public LineWriter(
      TimePrecision stored, MeterRegistry registry, WallClock wallClock, MonotonicClock clock) {
    this.writtenLines =
        Counter.builder("sluice.line.protocol.lines")
            .description("Lines of line protocol that were written")
            .register(registry);
    this.stored = stored;
    this.wallClock = wallClock;
    this.logged = new RefusalLog(clock);
  }

  /** Returns the unit to which timestamps are converted. */
  public TimePrecision precision() {
    return stored;
  }

  /**
   * Writes the first {@code length} bytes of {@code text}, and blocks until they are durable.
   * Rejections are counted and logged.
   *
   * @param prefix the path below which the lines are stored, as from {@link LinePaths#prefix}
   * @param sharedPolicy a retention policy that shares the prefix with the default one, or null
   */
  public LineReport write(
      SessionWriter writer,
      String prefix,
      String sharedPolicy,
      Precision precision,
      byte[] text,
      int length) {
    LineOutcomes outcomes = new LineOutcomes();
    long now = stored.nearestTimestamp(wallClock.now());
    LineParser parser =
        new LineParser(
            text,
            length,
            prefix,
            precision,
            stored,
            () -> now,
            (number, problem) -> {
              int code = StatusCode.ILLEGAL_PARAMETER;
              writer.reportMalformed(
                  new WriteOutcome(code, "line " + number + ": " + problem, false));
              outcomes.add(number, new WriteOutcome(code, problem, false));
            });
    if (sharedPolicy != null) {
      parser.setOmittedName(sharedPolicy);
    }
    while (!outcomes.stopped()) {
      List<List<Line>> devices = SentRow.byDevice(parser.nextBatch());
      if (devices.isEmpty()) {
        break;
      }
      try (Permit unused = writer.admit(devices)) {
        writeBatch(writer, devices, outcomes);
      } catch (StatusException e) {
        outcomes.stop(WriteOutcome.refused(e));
      }
      warnOfImplausibleTimes(writer, devices, stored.toMs(now));
    }
    LineReport report = outcomes.report(parser.gaveUp());
    writtenLines.increment(report.written());
    return report;
  }

  /**
   * Parses a text without writing it, for a caller that writes many short texts together.
   *
   * @param topic from which the prefix was made
   * @param defaultTime asked for each line that has no timestamp
   */
  public LineRows parse(
      String prefix,
      String topic,
      Precision precision,
      byte[] text,
      LongSupplier defaultTime,
      Consumer<String> notices) {
    List<String> problems = new ArrayList<>(1);
    LineParser parser =
        new LineParser(
            text,
            text.length,
            prefix,
            precision,
            stored,
            defaultTime,
            (number, problem) -> {
              if (problems.isEmpty()) {
                problems.add("line " + number + ": " + problem);
              }
            });
    parser.skipFailedReadings(() -> notices.accept(FailedReadings.NOTICE));
    parser.setTopic(topic);
    List<TypedRow> rows = new ArrayList<>();
    List<SentRow> sent = new ArrayList<>();
    for (List<Line> lines = parser.nextBatch(); !lines.isEmpty(); lines = parser.nextBatch()) {
      sent.addAll(lines);
      lines.forEach(line -> rows.add(line.toRow()));
    }
    return new LineRows(rows, sent, problems.isEmpty() ? null : problems.get(0));
  }

  private void writeBatch(SessionWriter writer, List<List<Line>> devices, LineOutcomes outcomes)
      throws StatusException {
    List<List<Line>> tablets = new ArrayList<>();
    List<Line> rows = new ArrayList<>();
    for (List<Line> lines : devices) {
      for (Line line : lines) {
        if (line.isRefused()) {
          outcomes.add(line.number, writer.reportCollision(line, stored));
        }
      }
      lines.removeIf(Line::isRefused);
      if (LineTablets.suits(lines)) {
        tablets.add(lines);
      } else {
        rows.addAll(lines);
      }
    }
    if (!tablets.isEmpty()) {
      List<WriteOutcome> tried = writer.tryTablets(tablets.stream().map(LineTablets::of).toList());
      for (int i = 0; i < tablets.size(); i++) {
        WriteOutcome outcome = tried.get(i);
        if (outcome.done() || outcome.worthRetrying()) {
          tablets.get(i).forEach(line -> outcomes.add(line.number, outcome));
        } else {
          rows.addAll(tablets.get(i));
        }
      }
    }
    if (!rows.isEmpty()) {
      List<WriteOutcome> written =
          writer.writeRowsConverting(rows.size(), i -> rows.get(i).toRow());
      for (int i = 0; i < rows.size(); i++) {
        Line line = rows.get(i);
        WriteOutcome outcome = written.get(i);
        outcomes.add(
            line.number,
            outcome.done() && line.collides() ? writer.reportCollision(line, stored) : outcome);
      }
    }
  }

  private void warnOfImplausibleTimes(SessionWriter writer, List<List<Line>> devices, long nowMs) {
    for (List<Line> lines : devices) {
      for (Line line : lines) {
        Optional<String> cause = ImplausibleTimes.check(stored.toMs(line.time()), nowMs);
        if (cause.isPresent()) {
          writer.reportImplausibleTime(cause.get());
          if (logged.isNews("time")) {
            LOG.warn(
                "Line protocol for {}: {}. Without the parameter precision, timestamps are nanoseconds. (logged at most once a minute)",
                LogText.sanitize(line.device(), LOGGED_CHARS_MAX),
                cause.get());
          }
          return;
        }
      }
    }
  }
}
