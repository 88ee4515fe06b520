package io.sluice.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.crash.disk.FileFault;
import io.sluice.crash.disk.Recorder;
import io.sluice.it.Sql;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main class of the process of {@link FailingDiskIT}. Each of its nodes repeats the same
 * statements, with a fault that begins at a later file operation each time.
 */
final class FailingDiskLoad {
  /** Half of the nodes get full disks and the others I/O errors. */
  static final int NODES = 6;

  private static final Logger LOG = LoggerFactory.getLogger(FailingDiskLoad.class);
  private static final long FAULT_MS = 1_200;
  private static final Duration RETURN = Duration.ofSeconds(15);

  private final String directory;
  private final List<Integer> ports;
  private final boolean fullDisk;
  private final Map<String, String> acknowledged = new TreeMap<>();
  private EmbeddedNode node;
  private long time;

  private FailingDiskLoad(int number, List<Integer> ports) {
    this.directory = "node-" + number;
    this.ports = ports;
    this.fullDisk = number % 2 == 0;
  }

  /**
   * The arguments are the distance between two failing operations, the first one, and the ports.
   */
  public static void main(String[] arguments) {
    List<Integer> numbers = Stream.of(arguments).map(Integer::valueOf).toList();
    int stride = numbers.get(0);
    ExecutorService threads = Executors.newCachedThreadPool();
    List<Callable<Void>> nodes = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      int from = 2 + i * EmbeddedNode.PORT_COUNT;
      FailingDiskLoad load =
          new FailingDiskLoad(i, numbers.subList(from, from + EmbeddedNode.PORT_COUNT));
      int first = numbers.get(1) + i / 2 * stride;
      nodes.add(() -> load.run(first, stride * NODES / 2));
    }
    int status = 1;
    try {
      for (Future<Void> ended : threads.invokeAll(nodes)) {
        ended.get();
      }
      Recorder.finish();
      status = 0;
    } catch (ExecutionException | InterruptedException | IOException e) {
      LOG.error("A node has not recovered", e);
    }
    System.exit(status); // Some threads of the nodes may still run.
  }

  private Void run(int first, int stride) throws Exception {
    Path home = Path.of(System.getProperty(Recorder.DISK), directory);
    node = EmbeddedNode.start(home, ports);
    requireService("the start");
    for (int number = first; ; number += stride) {
      Optional<String> failure;
      try (FileFault fault = new FileFault(directory, number, fullDisk, FAULT_MS)) {
        work("root.db" + number);
        failure = fault.firstFailure();
      }
      if (failure.isEmpty()) {
        break;
      }
      Recorder.note(failure.get());
      requireService((fullDisk ? "a full disk at " : "an I/O error at ") + failure.get());
    }
    node.close();
    node = EmbeddedNode.start(home, ports);
    requireService("a restart");
    node.close();
    return null;
  }

  /** Causes each kind of write. Any statement may fail. */
  private void work(String database) {
    attempt(this::insert);
    for (String statement :
        List.of(
            "INSERT INTO %s.d(time, s) VALUES (1, 1), (2, 2)",
            "FLUSH",
            "DELETE FROM %s.d.s WHERE time = 1",
            "SET TTL TO %s 1000ms",
            "DELETE DATABASE %s")) {
      attempt(sql -> sql.run(statement.replace("%s", database)));
    }
    attempt(this::insert);
  }

  private interface Request {
    void run(Sql sql) throws Exception;
  }

  private void attempt(Request request) {
    try (Sql sql = Sql.at("127.0.0.1", node.clientPort())) {
      request.run(sql);
    } catch (Exception | AssertionError e) {
      LOG.debug("A statement has failed during the fault", e);
    }
  }

  private void insert(Sql sql) throws Exception {
    long now = ++time;
    sql.run("INSERT INTO root.kept.d(time, s) VALUES (" + now + ", 'v" + now + "')");
    acknowledged.put(VisibleState.point("root.kept.d.s", now), "v" + now);
  }

  private void requireService(String after) {
    await("service after " + after)
        .atMost(RETURN)
        .pollDelay(Duration.ZERO)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              try (Sql sql = Sql.at("127.0.0.1", node.clientPort())) {
                insert(sql);
                sql.run("INSERT INTO root.new" + time + ".d(time, s) VALUES (1, 1)");
                sql.run("FLUSH");
                sql.run("DELETE DATABASE root.new" + time);
                assertThat(VisibleState.points(sql)).containsAllEntriesOf(acknowledged);
              }
            });
    assertThat(node.fault()).as("after %s", after).isNull();
  }
}
