package io.sluice.it.node;

import static io.sluice.it.node.ReleasedData.eventually;
import static io.sluice.it.node.Version060Points.ORIGIN;
import static io.sluice.it.node.Version060Points.PRESS;
import static io.sluice.it.node.Version060Points.SITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.net.FreePorts;
import io.sluice.common.value.CounterModel;
import io.sluice.it.Build;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.TsFileReader;
import org.apache.tsfile.read.TsFileSequenceReader;
import org.apache.tsfile.read.common.Field;
import org.apache.tsfile.read.common.RowRecord;
import org.apache.tsfile.read.expression.QueryExpression;
import org.apache.tsfile.read.query.dataset.QueryDataSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Opens the data and the backup repository of a cloud of 0.6.0 with three replicas, and lets its
 * joined edge deliver a backlog. {@link Version060Points} describes the points.
 */
@Tag("storage")
class Version060DataIT {
  private static final String PASSWORD = "an-invented-password";
  private static final long HOUR_MS = 3_600_000;

  /** The number of hours in which the press has rows. */
  private static final int HOURS = 13;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private LocalCluster cloud;
  private LocalNode edge;
  private Path repository;

  @Test
  @Tag("essential")
  void killedNodesOpenAndTheEdgeDeliversItsBacklog() throws Exception {
    unpack("killed");
    assertThat(rollups()).hasSize(3);
    start();

    assertCloud(Version060Points.ofCloud());
    assertHourlyAggregates(Version060Points.ofCloud());
    assertEdgeDelivers(Version060Points.ofCloud().withEdge(SITE));
    assertRevertReachesTheEdge();
    assertEachReplica(Version060Points.ofCloud().withEdge(SITE));
  }

  @Test
  void aRestoredCloudGetsTheBacklogAndContinuesItsBackups() throws Exception {
    unpack("restored");
    assertThat(checkBackups()).contains("Backup 1: intact");
    for (int id = 0; id < cloud.nodes().size(); id++) {
      LocalNode node = cloud.nodes().get(id);
      DurableFiles.deleteTree(node.home().resolve("data"));
      node.maintain(
          "restore",
          "--from",
          repository.toString(),
          "--key-file",
          keyFile(),
          "--node",
          Integer.toString(id));
      node.set("backup_target", repository.toString());
    }
    start();

    assertCloud(Version060Points.backedUp());
    assertEdgeDelivers(Version060Points.backedUp().withEdge(SITE));
    assertEachReplica(Version060Points.backedUp().withEdge(SITE));
    configNode().maintain("backup", "--take-over");
    try (Sql sql = atCloud()) {
      sql.run("START BACKUP");
      eventually(() -> assertThat(sql.table("SHOW BACKUPS").rows()).hasSizeGreaterThan(1));
    }
    assertThat(checkBackups()).contains("Backup 1: intact", "Backup 2: intact");
  }

  @AfterEach
  void kill() throws Exception {
    edge.kill9();
    for (LocalNode node : cloud.nodes()) {
      node.kill9();
    }
  }

  /** The archive of the cloud has a directory for each node, named as a local cluster names it. */
  private void unpack(String name) throws Exception {
    cloud = CLUSTERS.named(name + "-cloud", Map.of("data_replication_factor", "3"));
    Path directory = cloud.addConfigNode().home().getParent();
    for (int i = 0; i < 3; i++) {
      cloud.addDataNode();
    }
    ReleasedData.unpack("data-of-0.6.0-cloud.tar.gz", directory);
    repository = directory.resolve("repository");
    for (LocalNode node : cloud.nodes()) {
      node.set("cluster_name", "cloud");
    }
    dataNode().set("enable_rest_service", "true");
    dataNode().set("rest_service_port", Integer.toString(FreePorts.reserve()));

    edge = CLUSTERS.named(name + "-edge").addStandalone();
    ReleasedData.unpack("data-of-0.6.0-edge.tar.gz", edge.home());
    edge.set("cluster_name", "site17");
  }

  private void start() throws Exception {
    List<LocalNode> nodes = new ArrayList<>(cloud.nodes());
    nodes.add(edge);
    for (LocalNode node : nodes) {
      node.begin();
    }
    for (LocalNode node : nodes) {
      node.awaitReady();
    }
  }

  private void assertCloud(Version060Points written) throws Exception {
    try (Sql sql = atCloud()) {
      assertPoints(query(sql), written);
      // The chunks of the compact files have other encodings, and the press has a time column.
      assertThat(rows(sql, "SHOW DEVICES root.plant.*", "Device", "IsAligned"))
          .contains("root.plant.meter true", PRESS + " false");
      assertThat(
              rows(sql, "SHOW TIMESERIES " + PRESS + ".*", "Timeseries", "Encoding", "Compression"))
          .contains(PRESS + ".temp GORILLA SNAPPY", PRESS + ".speed RLE LZ4");
      assertThat(
              rows(
                  sql,
                  "SHOW SENDER VERSIONS",
                  "Version",
                  "Change",
                  "Senders",
                  "Attribute",
                  "Value",
                  "EndedBy"))
          .containsExactly(
              "3 REVERT TO 1 site17 null null null",
              "3 SET site17 byte_budget 500MB/day null",
              "2 SET site17 byte_budget 50MB/day 3",
              "1 SET site* byte_budget 500MB/day null",
              "1 SET site* heartbeat_interval_seconds 1 null",
              "1 FOUND site* byte_budget  1",
              "1 FOUND site* heartbeat_interval_seconds 30 1");
    }
    assertThat(views("root", PASSWORD))
        .containsExactly("Ovens root true [root.*.line.oven.temp] {range:7d}");
    assertThat(views("ann", "a-long-password"))
        .contains("Press ann false [root.plant.press.temp,root.plant.press.pressure] {range:24h}");
  }

  /** Compares the aggregates that rollups provide with those of the written points. */
  private void assertHourlyAggregates(Version060Points written) throws Exception {
    try (Sql sql = atCloud()) {
      for (String name : List.of("temp", "noise", "pressure", "strokes", "speed")) {
        NavigableMap<Long, Double> points = new TreeMap<>();
        written
            .bySeries()
            .get(PRESS + "." + name)
            .forEach((time, value) -> points.put(time, ((Number) value).doubleValue()));
        String query =
            """
            SELECT count(%1$s), sum(%1$s), min_value(%1$s), max_value(%1$s), first_value(%1$s),
              last_value(%1$s), counter_increase(%1$s), time_integral(%1$s, 'method'='step')
            FROM %2$s GROUP BY ([%3$d, %4$d), 1h)
            """
                .formatted(name, PRESS, ORIGIN, ORIGIN + HOURS * HOUR_MS);
        List<List<String>> windows = sql.table(query).rows();
        assertThat(windows).hasSize(HOURS);
        for (int hour = 0; hour < HOURS; hour++) {
          assertThat(windows.get(hour).stream().skip(1).mapToDouble(Double::parseDouble).toArray())
              .as("%s in hour %d", name, hour)
              .containsExactly(aggregates(points, ORIGIN + hour * HOUR_MS), within(1e-6));
        }
      }
    }
  }

  private static double[] aggregates(NavigableMap<Long, Double> points, long start) {
    long end = start + HOUR_MS;
    NavigableMap<Long, Double> window = points.subMap(start, true, end, false);
    DoubleSummaryStatistics values =
        window.values().stream().mapToDouble(value -> value).summaryStatistics();
    double[] steps =
        CounterModel.DEFAULT.ofSeries(
            points.values().stream().map(CounterModel::exact).toList(), /* defersDips= */ true);
    double increase =
        Arrays.stream(steps, points.headMap(start).size(), points.headMap(end).size()).sum();
    double integral = 0;
    for (Map.Entry<Long, Double> point : points.entrySet()) {
      long next = Objects.requireNonNullElse(points.higherKey(point.getKey()), end);
      long heldMs = Math.min(next, end) - Math.max(point.getKey(), start);
      integral += point.getValue() * Math.max(0, heldMs) / 1_000;
    }
    return new double[] {
      window.size(),
      values.getSum(),
      values.getMin(),
      values.getMax(),
      window.firstEntry().getValue(),
      window.lastEntry().getValue(),
      increase,
      integral
    };
  }

  private void assertEdgeDelivers(Version060Points written) throws Exception {
    try (Sql sql = Sql.at(edge);
        Sql sensors = Sql.as("sensors", "a-sensor-password", edge)) {
      assertPoints(query(sql), Version060Points.ofEdge());
      assertThat(sensors.refusal("DELETE FROM root.line.oven.temp")).contains("803");
      sql.run("ALTER PIPESINK cloud (port=" + dataNode().port("dn_rpc_port") + ")");
    }
    // The stored certificate expires. At its start, an edge renews it at the sink's address.
    edge.kill9();
    edge.start();
    try (Sql sql = atCloud()) {
      eventually(() -> assertPoints(query(sql), written));
    }
  }

  private void assertRevertReachesTheEdge() throws Exception {
    try (Sql receiver = atCloud();
        Sql sender = Sql.at(edge)) {
      assertThat(sender.table("SHOW PIPESINKS").only("Attributes")).contains("'500MB/day'");
      receiver.run("ALTER SENDERS site17 REVERT TO VERSION 2");
      eventually(
          () ->
              assertThat(sender.table("SHOW PIPESINKS").only("Attributes")).contains("'50MB/day'"));
    }
  }

  /** Queries read only the leader, so this reads the files of each node with Apache TsFile. */
  private void assertEachReplica(Version060Points written) throws Exception {
    try (Sql sql = atCloud()) {
      sql.run("FLUSH");
    }
    int plantPoints =
        written.bySeries().entrySet().stream()
            .filter(series -> series.getKey().startsWith("root.plant."))
            .mapToInt(series -> series.getValue().size())
            .sum();
    for (LocalNode node : cloud.dataNodes()) {
      eventually(() -> assertPoints(readFiles(node), written));
      // Unlike the library, this command applies the replica's deletions.
      eventually(
          () ->
              assertThat(node.maintain("checksums"))
                  .contains(" " + plantPoints + " points  root.plant"));
    }
  }

  private static void assertPoints(
      Map<String, NavigableMap<Long, Object>> found, Version060Points written) {
    assertThat(found).containsOnlyKeys(written.bySeries().keySet());
    written
        .bySeries()
        .forEach((path, points) -> assertThat(found.get(path)).as(path).isEqualTo(points));
  }

  private static Map<String, NavigableMap<Long, Object>> query(Sql sql) throws Exception {
    Map<String, NavigableMap<Long, Object>> found = new TreeMap<>();
    try (SessionDataSet rows = sql.session().executeQueryStatement("SELECT ** FROM root")) {
      while (rows.hasNext()) {
        RowRecord row = rows.next();
        for (int i = 0; i < row.getFields().size(); i++) {
          add(found, rows.getColumnNames().get(i + 1), row.getTimestamp(), row.getFields().get(i));
        }
      }
    }
    return found;
  }

  /** The name of a file begins with its log index, so later writes replace earlier ones. */
  private static Map<String, NavigableMap<Long, Object>> readFiles(LocalNode node)
      throws IOException {
    Map<String, NavigableMap<Long, Object>> found = new TreeMap<>();
    for (Path file : node.tsFiles().stream().sorted().toList()) {
      if (!file.getParent().endsWith("files")) {
        continue;
      }
      try (var index = new TsFileSequenceReader(file.toString());
          var reader = new TsFileReader(index)) {
        for (var series : index.getAllPaths()) {
          if (series.getMeasurement().isEmpty()) {
            continue; // A time column.
          }
          QueryDataSet rows = reader.query(QueryExpression.create(List.of(series), null));
          while (rows.hasNext()) {
            RowRecord row = rows.next();
            if (!Version060Points.isDeleted(series.getFullPath(), row.getTimestamp())) {
              add(found, series.getFullPath(), row.getTimestamp(), row.getFields().getFirst());
            }
          }
        }
      }
    }
    return found;
  }

  private static void add(
      Map<String, NavigableMap<Long, Object>> found, String path, long time, Field field) {
    if (field != null && field.getDataType() != null) {
      TSDataType type = field.getDataType();
      found
          .computeIfAbsent(path, _ -> new TreeMap<>())
          .put(time, type == TSDataType.TEXT ? field.getStringValue() : field.getObjectValue(type));
    }
  }

  private List<String> views(String user, String password) throws Exception {
    var uri =
        URI.create("http://127.0.0.1:" + dataNode().port("rest_service_port") + "/api/v1/views");
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header("Authorization", "Token " + user + ":" + password)
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      List<String> views = new ArrayList<>();
      for (var view : new ObjectMapper().readTree(response.body()).get("views")) {
        List<String> fields =
            Stream.of("name", "owner", "shared", "series", "settings")
                .map(field -> view.get(field).toString().replace("\"", ""))
                .toList();
        views.add(String.join(" ", fields));
      }
      return views;
    }
  }

  private List<Path> rollups() throws IOException {
    try (Stream<Path> files = Files.walk(repository.getParent())) {
      return files.filter(file -> file.toString().endsWith(".rollup")).toList();
    }
  }

  private String checkBackups() throws Exception {
    var command =
        new ProcessBuilder(
            Build.launcher().script().toString(),
            "check-backup",
            "--from",
            repository.toString(),
            "--key-file",
            keyFile());
    command.environment().putAll(Build.environment());
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private String keyFile() {
    return configNode().home().resolve("backup.key").toString();
  }

  private static List<String> rows(Sql sql, String query, String... columns) throws Exception {
    Sql.Table table = sql.table(query);
    return table.rows().stream()
        .map(row -> Stream.of(columns).map(column -> table.value(row, column)).toList())
        .map(values -> String.join(" ", values))
        .toList();
  }

  private LocalNode configNode() {
    return cloud.configNodes().getFirst();
  }

  private LocalNode dataNode() {
    return cloud.dataNodes().getFirst();
  }

  private Sql atCloud() throws Exception {
    return Sql.as("root", PASSWORD, dataNode());
  }
}
