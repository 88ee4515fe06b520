package io.sluice.tools.storm;

import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.WriteBatch;
import io.sluice.tools.storm.operation.Mix;
import io.sluice.tools.storm.operation.StormScript;
import io.sluice.tools.storm.operation.WriteCall;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/**
 * Appends small batches to a device that no step touches, and repeats each until it is
 * acknowledged. It never overwrites, so an attempt that arrives late changes nothing. One thread
 * runs it.
 */
final class BackgroundWriter implements Runnable {
  private static final int ROWS_MAX = 40;
  private static final long PAUSE_MS = 50;
  private static final List<WriteCall> CALLS = List.of(WriteCall.values());

  /** Both are DOUBLE, which is also the type that SQL infers. */
  private static final List<String> MEASUREMENTS = List.of("v0", "v1");

  private final String name;
  private final String device;
  private final SplittableRandom random;
  private final StormModel model;
  private final Lock permit;
  private final RetriedWrite retriedWrite;
  private volatile boolean stopping;
  private volatile Optional<Exception> failure = Optional.empty();

  /**
   * Creates a writer.
   *
   * @param permit held during each write; a step that needs quiet clusters withholds it
   */
  BackgroundWriter(
      int number, long seed, StormModel model, Lock permit, RetriedWrite retriedWrite) {
    this.name = "writer " + number;
    String kind = number % 2 == 0 ? "plain" : WriteBatch.ALIGNED_PREFIX;
    this.device = "root.storm." + kind + "_w" + number;
    this.random = Mix.randomOf(seed, name);
    this.model = model;
    this.permit = permit;
    this.retriedWrite = retriedWrite;
  }

  /** Makes the writer end after its current write. */
  void stop() {
    stopping = true;
  }

  /** Returns why the writer gave up, if it did. */
  Optional<Exception> failure() {
    return failure;
  }

  @Override
  public void run() {
    try (retriedWrite) {
      long nextMs = model.ticks(StormScript.ALWAYS_SENT_MS);
      while (!stopping) {
        WriteCall call = CALLS.get(random.nextInt(CALLS.size()));
        Interval times =
            Interval.of(nextMs, 1 + random.nextInt(Math.min(ROWS_MAX, call.rowsMax())));
        write(call, times);
        nextMs = times.toMs();
        TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
      }
    } catch (RetriedWrite.StuckException e) {
      failure = Optional.of(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(WriteCall call, Interval times)
      throws InterruptedException, RetriedWrite.StuckException {
    permit.lockInterruptibly();
    try {
      WriteBatch batch = model.newBatch(name, device, MEASUREMENTS, times, 0);
      model.write(batch, false);
      retriedWrite.untilAcknowledged(client -> call.send(client, batch));
      model.write(batch, true);
    } finally {
      permit.unlock();
    }
  }
}
