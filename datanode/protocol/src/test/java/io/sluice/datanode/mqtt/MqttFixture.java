package io.sluice.datanode.mqtt;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Counter;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.ingest.IngestThreads;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.mqtt.outage.Outages;
import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.range.HeldSeriesStore;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.Sessions;
import io.sluice.datanode.statement.FakeCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The MQTT service over a fake cluster, with clocks that stand still. */
abstract class MqttFixture {
  static final long NOW_MS = 1_700_000_000_000L;
  static final int MESSAGE_BYTES_MAX = 100_000;
  static final long LONG_TIMEOUT_MS = 600_000;

  final FakeCluster cluster = new FakeCluster();
  final Set<String> droppedUsers = ConcurrentHashMap.newKeySet();
  final AtomicLong nowMs = new AtomicLong(NOW_MS);
  final AtomicLong elapsedMs = new AtomicLong();
  final Sessions sessions =
      cluster.sessions(
          new NameIsPassword(), new Sessions.Options(1_000, LONG_TIMEOUT_MS), elapsedMs::get);
  final List<AutoCloseable> opened = new ArrayList<>();
  final NodeProblems problems = new NodeProblems();
  int syncWindowMs;
  IngestThreads threads;
  Outages outages;
  @TempDir Path directory;
  volatile Rules rules = Rules.NONE;

  private final class NameIsPassword implements Credentials {
    @Override
    public Account login(String user, String password, String address) throws StatusException {
      if (!user.equals(password)) {
        throw new StatusException(StatusCode.WRONG_PASSWORD, "Wrong user name or password");
      }
      return Account.named(user);
    }

    @Override
    public boolean knows(Account account) {
      return !droppedUsers.contains(account.name());
    }
  }

  MqttService service(long timeoutMs) throws StatusException {
    LineWriter lines =
        new LineWriter(sessions.precision(), cluster.meters, nowMs::get, elapsedMs::get);
    outages = new Outages(new HeldSeriesStore(cluster), directory, elapsedMs::get, nowMs::get);
    threads = opened(new IngestThreads(4, syncWindowMs, elapsedMs::get));
    return new MqttService(
        new MqttOptions(MESSAGE_BYTES_MAX, 2L * MESSAGE_BYTES_MAX, timeoutMs),
        threads,
        sessions,
        new PayloadParser(PayloadParser.Format.AUTO, "root", false, ZoneOffset.UTC, lines),
        () -> rules,
        outages,
        cluster.meters,
        problems,
        elapsedMs::get,
        nowMs::get);
  }

  <T extends AutoCloseable> T opened(T resource) {
    opened.add(resource);
    return resource;
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable resource : opened) {
      resource.close();
    }
  }

  FakeRegionAccess region(String device) throws StatusException {
    return (FakeRegionAccess) cluster.regionForWriting(device);
  }

  /** Returns the points of a series as {@code time=value}, with times relative to NOW_MS. */
  List<String> points(String device, String measurement) throws StatusException {
    List<String> points = new ArrayList<>();
    try (Session session = sessions.logIn("root", "root", "127.0.0.1", ZoneOffset.UTC)) {
      String query = "SELECT " + measurement + " FROM " + device;
      if (session.execute(query, Session.NO_TIMEOUT) instanceof Cursor cursor) {
        cursor.read(
            block -> {
              for (int i = 0; i < block.getPositionCount(); i++) {
                points.add(
                    (block.getTimeByIndex(i) - NOW_MS) + "=" + block.getColumn(0).getObject(i));
              }
              return block.getPositionCount();
            });
      }
    }
    return points;
  }

  /** Returns the rows of a statement, each with its cells separated by spaces. */
  List<String> rows(String statement) throws StatusException {
    List<String> rows = new ArrayList<>();
    try (Session session = sessions.logIn("root", "root", "127.0.0.1", ZoneOffset.UTC)) {
      if (session.execute(statement, Session.NO_TIMEOUT) instanceof Cursor cursor) {
        cursor.read(
            block -> {
              for (int i = 0; i < block.getPositionCount(); i++) {
                int row = i;
                rows.add(
                    cursor.columns().stream()
                        .map(described -> block.getColumn(described.block()))
                        .map(column -> column.isNull(row) ? "-" : column.getObject(row).toString())
                        .collect(Collectors.joining(" ")));
              }
              return block.getPositionCount();
            });
      }
    }
    return rows;
  }

  double count(String name, String... tags) {
    return cluster.meters.find(name).tags(tags).counters().stream()
        .mapToDouble(Counter::count)
        .sum();
  }

  double messages(String result) {
    return count("sluice.mqtt.messages", "result", result);
  }

  static void eventually(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(1)).until(condition);
  }
}
