package io.sluice.datanode.collector;

import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.Progress;
import io.sluice.datanode.collector.core.Recorder;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.SeriesStore;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Makes the decisions of a {@link Recorder} durable, in the order that a crash requires. It must
 * not be used after a failure.
 */
final class Ledger {
  /** Keeps an idle collector from costing much on a metered link. */
  private static final long IDLE_RECEIPT_INTERVAL = 10 * Ticks.SECOND;

  final Recorder recorder;
  private final CollectorContext context;
  private final long idleInterval;
  private long receiptTime = Ticks.NONE;

  Ledger(CollectorContext context, CollectorSettings settings) {
    this.context = context;
    this.idleInterval =
        Math.max(IDLE_RECEIPT_INTERVAL, Math.round(settings.samplingMs().least()) * Ticks.MS)
            - Ticks.SECOND;
    this.recorder =
        new Recorder(
            context.state().progress(),
            context.state().subscription(),
            options(settings),
            context.edgeClock(),
            context.status());
  }

  Recorder.Options options(CollectorSettings settings) {
    return new Recorder.Options(
        settings.usesSourceTime(),
        settings.correctsClock(),
        Ticks.step(context.precision()),
        settings.roundingMs() * Ticks.MS,
        settings.repeatMs() * Ticks.MS,
        context.variablesMax());
  }

  Subscription subscription() {
    return recorder.subscription().orElseThrow();
  }

  /** Stores accepted messages. They may be acknowledged afterwards. */
  void commit(Batch batch, boolean urgent) throws IOException {
    saveSubscription();
    // Batches are not atomic across regions, so a receipt covers only the earlier ones.
    Progress saved = context.state().progress();
    if (!batch.samples().isEmpty() || Math.abs(saved.confirmed() - receiptTime) >= idleInterval) {
      receiptTime = saved.confirmed();
      var receipt = new SeriesStore.Receipt(receiptTime, saved.sequence());
      context.status().stored(batch, context.series().write(batch, Optional.of(receipt), urgent));
    }
    commit();
  }

  /** Stores changes that have no samples. */
  void commit() throws IOException {
    saveSubscription();
    saveProgress();
    SortedMap<Long, Boolean> marks = recorder.progress().gaps().unwritten();
    if (!marks.isEmpty()) {
      context.series().mark(marks);
      recorder.marksWritten();
      saveProgress();
    }
    context.status().progressed(recorder.progress());
  }

  @SuppressWarnings("ReferenceEquality") // It is immutable and large.
  private void saveSubscription() throws IOException {
    if (recorder.subscription().orElse(null) != context.state().subscription().orElse(null)) {
      context.state().save(subscription());
    }
  }

  private void saveProgress() throws IOException {
    if (!recorder.progress().equals(context.state().progress())) {
      context.state().save(recorder.progress());
    }
  }
}
