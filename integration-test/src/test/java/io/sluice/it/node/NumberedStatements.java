package io.sluice.it.node;

import static org.awaitility.Awaitility.await;

import io.sluice.it.Sql;
import io.sluice.tools.local.LocalNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** Runs a statement again and again on its own session, with the numbers 1, 2, 3 and so on. */
final class NumberedStatements implements AutoCloseable {
  private final AtomicLong acknowledged = new AtomicLong();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Future<?> task;
  private volatile boolean closed;

  NumberedStatements(LocalNode node, LongFunction<List<String>> statements) {
    task =
        thread.submit(
            () -> {
              try (Sql sql = Sql.at(node)) {
                while (!closed) {
                  sql.run(statements.apply(acknowledged.get() + 1).toArray(String[]::new));
                  acknowledged.incrementAndGet();
                }
              }
              return null;
            });
  }

  /** Waits for {@code count} further numbers, and returns the last acknowledged one. */
  long advance(long count) {
    long wanted = acknowledged.get() + count;
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> task.isDone() || acknowledged.get() >= wanted);
    return acknowledged.get();
  }

  @Override
  public void close() throws InterruptedException, ExecutionException {
    closed = true;
    thread.shutdown();
    task.get();
  }
}
