package io.sluice.datanode.collector;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.WriteGroup;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.Sampling;
import io.sluice.datanode.ingest.IngestThreads;
import io.sluice.datanode.ingest.RejectedValues;
import io.sluice.datanode.ingest.WriteQueue;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.WriteOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes the rows of one collector with the syncs and retries of a {@link WriteQueue}. One thread
 * at a time may write.
 */
final class RowQueue extends WriteQueue<RowQueue.Rows, RowQueue.Written> {
  private static final int BYTES_PER_POINT = 8;

  private final IngestThreads threads;
  private final SessionWriter writer;
  private final CollectorStatus status;
  private volatile boolean urgent;
  private volatile boolean stopping;

  /** The rows of variables, and those of the collector itself. */
  record Rows(
      List<TypedRow> values, List<TypedRow> own, int sizeBytes, CompletableFuture<Written> done)
      implements WriteQueue.Entry {
    /** The server can send further messages during a window. */
    @Override
    public boolean blocksSource() {
      return false;
    }
  }

  /** The outcome, and the causes of rejections by series. */
  record Written(WriteOutcome write, Map<String, String> rejected) implements WriteQueue.Result {}

  RowQueue(
      IngestThreads threads,
      String path,
      SessionWriter writer,
      CollectorStatus status,
      MonotonicClock clock) {
    super(threads, path, clock);
    this.threads = threads;
    this.writer = writer.declaring(Sampling.onChange(Sampling.SetBy.COLLECTOR));
    this.status = status;
  }

  /** Waits until the rows are durable, and returns the causes of rejections by series. */
  Map<String, String> writeDurably(List<TypedRow> values, List<TypedRow> own, boolean atOnce)
      throws IOException {
    var rows =
        new Rows(
            values,
            own,
            BYTES_PER_POINT * values.stream().mapToInt(row -> row.values().size()).sum(),
            new CompletableFuture<>());
    urgent = atOnce;
    try {
      threads.loop().execute(() -> add(rows));
      return rows.done.join().rejected;
    } catch (CancellationException | RejectedExecutionException e) {
      throw new IOException("the collector is stopping", e);
    } finally {
      status.stalled(Optional.empty());
    }
  }

  /** Ends the retries. */
  void stop() {
    stopping = true;
  }

  @Override
  protected boolean isUrgent() {
    return urgent;
  }

  @Override
  protected List<Written> store(List<Rows> batch) {
    // The log compresses the entries of a group, and syncs those of all regions together.
    Supplier<List<Written>> write = () -> batch.stream().map(this::attempt).toList();
    return WriteGroup.current().isPresent() ? write.get() : new WriteGroup(1).run(write);
  }

  private Written attempt(Rows rows) {
    Map<String, String> rejected = new HashMap<>();
    try {
      storeRows(rows, rejected);
      return new Written(WriteOutcome.DONE, rejected);
    } catch (StatusException | RuntimeException e) {
      return new Written(
          new WriteOutcome(StatusCode.WRITE_REJECTED, String.valueOf(e.getMessage()), true),
          rejected);
    }
  }

  private void storeRows(Rows rows, Map<String, String> rejected) throws StatusException {
    List<WriteOutcome> outcomes =
        writeRows(Stream.concat(rows.values.stream(), rows.own.stream()).toList());
    // If no gap can be recorded, nothing must be acknowledged.
    worst(outcomes.subList(rows.values.size(), outcomes.size())).orThrow();
    List<TypedRow> marks = new ArrayList<>();
    for (int i = 0; i < rows.values.size(); i++) {
      if (!outcomes.get(i).done()) {
        TypedRow row = rows.values.get(i);
        Map<String, String> causes = rejections(row, outcomes.get(i));
        causes.forEach((name, cause) -> rejected.put(row.device() + "." + name, cause));
        marks.add(RejectedValues.qualities(row, causes.keySet()));
      }
    }
    writeRows(marks.stream().flatMap(row -> columns(row).stream()).toList());
  }

  /** Returns the rejected measurements of a row. The others are stored afterwards. */
  private Map<String, String> rejections(TypedRow row, WriteOutcome outcome)
      throws StatusException {
    Map<String, String> causes = new HashMap<>();
    if (outcome.code() == StatusCode.METADATA_ERROR) {
      writer
          .unfitMeasurements(row)
          .forEach(
              name ->
                  causes.put(
                      name,
                      "its value does not fit the type of the series "
                          + row.device()
                          + "."
                          + name));
    }
    if (causes.isEmpty()) {
      List<WriteOutcome> outcomes = writeRows(columns(row));
      for (int i = 0; i < outcomes.size(); i++) {
        if (!outcomes.get(i).done()) {
          causes.put(row.measurements().get(i), outcomes.get(i).text());
        }
      }
    }
    return causes;
  }

  private static List<TypedRow> columns(TypedRow row) {
    return IntStream.range(0, row.values().size())
        .mapToObj(
            i ->
                new TypedRow(
                    row.device(),
                    false,
                    row.time(),
                    row.measurements().subList(i, i + 1),
                    row.types().subList(i, i + 1),
                    row.values().subList(i, i + 1)))
        .toList();
  }

  /** Throws if a row must be written again. */
  private List<WriteOutcome> writeRows(List<TypedRow> rows) throws StatusException {
    List<WriteOutcome> outcomes =
        rows.isEmpty() ? List.of() : writer.writeRowsConverting(rows.size(), rows::get);
    WriteOutcome worst = worst(outcomes);
    if (!isFinal(worst)) {
      worst.orThrow();
    }
    // A row that is older than the TTL is stored, and pipes send it.
    return outcomes.stream()
        .map(one -> one.code() == StatusCode.OUT_OF_TTL ? WriteOutcome.DONE : one)
        .toList();
  }

  @Override
  protected void completed(Rows rows, Written result, boolean last) {
    rows.done.complete(result);
  }

  @Override
  protected boolean retries(WriteOutcome failure, long failingMs) {
    status.stalled(Optional.of(failure.text()));
    return !stopping;
  }

  @Override
  protected void discarded(Rows rows) {
    rows.done.cancel(false);
  }
}
