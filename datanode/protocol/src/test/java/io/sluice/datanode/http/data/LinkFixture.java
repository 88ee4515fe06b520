package io.sluice.datanode.http.data;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpFixture;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.session.Session;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Data links on a fake cluster, with clocks that a test can set. */
abstract class LinkFixture extends HttpFixture {
  volatile Instant now = Instant.parse("2026-03-02T10:20:30Z");

  /** The time that passes between two readings of the monotonic clock. */
  volatile long tickMs;

  /** Runs whenever a link reads that clock. */
  volatile Runnable onTick = () -> {};

  private final AtomicLong elapsedMs = new AtomicLong();

  @BeforeEach
  void addRoutes() {
    extraRoutes.addAll(new DataLinks(() -> now.toEpochMilli(), this::tick).routes());
  }

  private long tick() {
    onTick.run();
    return elapsedMs.addAndGet(tickMs);
  }

  /** Executes statements as root, in UTC. */
  void run(String... statements) throws StatusException {
    try (Session session = sessions.logIn("root", "root", "127.0.0.1", ZoneOffset.UTC)) {
      for (String statement : statements) {
        session.execute(statement, Session.NO_TIMEOUT);
      }
    }
  }

  void insertThreeSites() throws StatusException {
    for (String site : List.of("a", "b", "c")) {
      run("INSERT INTO root.%s.d(time, s) VALUES (1, 1)".formatted(site));
    }
  }

  FakeRegionAccess regionOf(String device) throws StatusException {
    return (FakeRegionAccess) cluster.regionOf(device);
  }

  HttpResponse<String> get(String link) throws Exception {
    return send("GET", "/data/" + link.replace("`", "%60"), new byte[0], "Authorization", ROOT);
  }

  /** Returns the lines of a table, with its header and without the byte-order mark. */
  List<String> lines(String link) throws Exception {
    HttpResponse<String> response = get(link);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(response.body()).startsWith("\ufeff").endsWith("\r\n");
    return List.of(response.body().substring(1).split("\r\n"));
  }

  List<String> rows(String link) throws Exception {
    return lines(link).stream().skip(1).toList();
  }

  /** Returns some columns of a table that has no commas in its cells. */
  List<String> columns(String link, String... names) throws Exception {
    List<List<String>> lines =
        lines(link).stream().map(line -> List.of(line.split(",", -1))).toList();
    return lines.stream()
        .skip(1)
        .map(
            cells ->
                Stream.of(names)
                    .map(name -> cells.get(lines.get(0).indexOf(name)))
                    .collect(joining("|")))
        .toList();
  }

  /** Returns the message of an error. */
  String refusal(int status, String link) throws Exception {
    HttpResponse<String> response = get(link);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.headers().firstValue("Content-Type")).hasValue("text/plain; charset=utf-8");
    return response.body();
  }
}
