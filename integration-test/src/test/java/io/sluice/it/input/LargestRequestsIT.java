package io.sluice.it.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.FreePorts;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends requests of every shape to a node with a small heap, while another client writes. Each
 * shape begins at the limit of its protocol and shrinks by random steps until the node accepts it.
 * {@code -Dseed} selects other steps.
 */
@Timeout(300)
@Tag("input")
class LargestRequestsIT {
  private static final long SEED = Long.getLong("seed", 1);

  /** Most take less than two seconds, and two million rows ten. The rest is for a busy machine. */
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(90);

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();
  private static final FreePorts PORTS = new FreePorts();

  private static LocalNode node;
  private static TextShapes texts;
  private static ThriftShapes client;
  private static ThriftShapes iotdbSender;
  private static final AtomicLong acknowledged = new AtomicLong();
  private static volatile boolean writing = true;
  private static FutureTask<Void> writer;

  @BeforeAll
  static void start() throws Exception {
    List<Integer> ports = PORTS.take(2);
    texts = new TextShapes(ports.get(0), ports.get(1));
    Map<String, String> settings =
        Map.of(
            "enable_rest_service",
            "true",
            "rest_service_port",
            ports.get(0).toString(),
            "enable_mqtt_service",
            "true",
            "mqtt_port",
            ports.get(1).toString());
    node =
        CLUSTERS.withEnvironment("small", settings, Map.of("SLUICE_HEAP", "256m")).addStandalone();
    node.start();
    try (Sql sql = Sql.at(node)) {
      sql.run(
          "CREATE USER guest 'guest'",
          "CREATE USER narrow 'narrow'",
          "GRANT USER narrow PRIVILEGES INSERT_TIMESERIES ON root.big.**.f0");
    }
    client = new ThriftShapes(node.clientAddress().getPort());
    iotdbSender = new ThriftShapes(node.clientAddress().getPort());
    writer = new FutureTask<>(LargestRequestsIT::write);
    new Thread(writer, "other-client").start();
  }

  /** Any error ends the writer, and so fails the test. */
  private static Void write() throws Exception {
    try (Sql sql = Sql.at(node)) {
      while (writing) {
        sql.run("INSERT INTO root.alive.d(time, s) VALUES (" + acknowledged.get() + ", 1)");
        acknowledged.incrementAndGet();
        await().pollDelay(Duration.ofMillis(20)).until(() -> true);
      }
    }
    return null;
  }

  @AfterAll
  static void stop() throws Exception {
    writing = false;
    PORTS.close();
    client.close();
    iotdbSender.close();
    writer.get();
    try (Sql sql = Sql.at(node)) {
      assertThat(sql.table("SELECT count(s) AS n FROM root.alive.d").only("n"))
          .isEqualTo(acknowledged.toString());
    }
  }

  static Stream<Shape> shapes() throws Exception {
    return Stream.of(
            client.calls(),
            client.statements(),
            iotdbSender.pipeRequests(),
            texts.rest(),
            texts.lineProtocol(),
            texts.mqtt())
        .flatMap(List::stream);
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void eachRequestGetsAResultOrAClearRefusal(Shape shape) throws Exception {
    Random random = new Random(SEED + shape.name().hashCode());
    Optional<String> refusal = Optional.of("");
    for (int size = shape.largest();
        refusal.isPresent() && size > 0;
        size = (int) (size * random.nextDouble(0.4, 0.8))) {
      long beganNs = System.nanoTime();
      refusal = shape.sender().send(size);
      Duration took = Duration.ofNanos(System.nanoTime() - beganNs);
      String request = "%s of size %d: %.200s".formatted(shape, size, refusal.orElse("done"));

      assertThat(took).as(request).isLessThan(ANSWER_WITHIN);
      refusal.ifPresent(
          text ->
              assertThat(text)
                  .as(request)
                  .hasSizeBetween(20, 5_000)
                  .doesNotContain("Exception", "connection", "internal error")
                  .doesNotStartWith("305"));
    }
    assertThat(refusal.isPresent())
        .as("even the smallest is refused: %s", refusal)
        .isEqualTo(shape.name().contains("without privileges"));
  }

  @ParameterizedTest
  @CsvSource({"a tall tablet, true", "a record of one text, false"})
  void aPipeFromALargerNodeDeliversOrSaysWhyNot(String name, boolean fits) throws Exception {
    String count = "SELECT count(s0) AS n FROM root.big.d";
    try (LocalNode edge =
        CLUSTERS
            .withEnvironment("large-" + fits, Map.of(), Map.of("SLUICE_HEAP", "1g"))
            .addStandalone()) {
      edge.start();
      try (Sql sql = Sql.at(edge);
          Sql cloud = Sql.at(node);
          ThriftShapes shapes = new ThriftShapes(edge.clientAddress().getPort())) {
        sql.run(
            "CREATE PIPESINK small AS IoTDB (ip='127.0.0.1', port="
                + node.clientAddress().getPort()
                + ")",
            "CREATE PIPE all TO small",
            "START PIPE all");
        Shape shape =
            shapes.calls().stream().filter(one -> one.name().equals(name)).findAny().orElseThrow();
        int size = shape.largest();
        while (shape.sender().send(size).isPresent()) {
          size = size / 4 * 3;
        }
        Sql.Table sent = sql.table(count);
        await()
            .atMost(ANSWER_WITHIN)
            .until(
                () ->
                    fits
                        ? cloud.table(count).equals(sent)
                        : sql.table("SHOW PIPE all DETAILS")
                            .toString()
                            .contains("Raise SLUICE_HEAP"));
      }
    }
  }

  /** What the node has accepted must also fit into a file and be readable, or be refused. */
  @AfterEach
  void readAndDelete() throws Exception {
    try (Sql sql = Sql.at(node)) {
      // On a busy machine, a large flush outlasts the statement's time limit and continues.
      await()
          .atMost(ANSWER_WITHIN)
          .pollInSameThread()
          .ignoreExceptionsMatching(
              e ->
                  e instanceof StatementExecutionException refused
                      && refused.getStatusCode() == 606)
          .untilAsserted(() -> sql.run("FLUSH"));
      try {
        sql.table("SELECT ** FROM root.big LIMIT 1 SLIMIT 1");
      } catch (StatementExecutionException e) {
        assertThat(e.getMessage()).containsAnyOf("SLUICE_HEAP", "dn_query_memory_bytes_max");
      }
      if (!sql.table("SHOW DATABASES root.big").rows().isEmpty()) {
        sql.run("DELETE DATABASE root.big");
      }
    }
    long before = acknowledged.get();
    await().atMost(ANSWER_WITHIN).until(() -> acknowledged.get() > before || writer.isDone());
    assertThat(writer).as("the other client").isNotDone();
  }
}
