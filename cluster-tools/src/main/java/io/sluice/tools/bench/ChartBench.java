package io.sluice.tools.bench;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.FreePorts;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Measures the charts of a {@link ChartFleet} over HTTP, beside VictoriaMetrics if that is
 * installed.
 */
public record ChartBench(
    LocalNode.Launcher launcher,
    ChartFleet fleet,
    Predicate<String> chosen,
    int warmUps,
    int runs) {
  private static final String PEER = "victoria-metrics";
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");

  /** The time in which both servers finish the background work of the load. */
  private static final long SETTLE_SECONDS = 10;

  private interface Server {
    byte[] ask(ChartFleet.Chart chart) throws IOException;
  }

  /** Returns the lines of a table, or none if no chart is chosen. */
  public List<String> run() throws Exception {
    if (charts().isEmpty()) {
      return List.of();
    }
    try (var folder = new ScratchFolder("sluice-bench");
        var ports = new FreePorts();
        var cluster = new LocalCluster("cloud", folder.path(), launcher, Map.of())) {
      List<Integer> both = ports.take(2);
      LocalNode node = cluster.addStandalone();
      node.set("enable_rest_service", "true");
      node.set("rest_service_port", both.get(0).toString());
      Optional<Process> peer = startPeer(both.get(1), folder.path());
      try {
        node.start();
        return measure(load(both.subList(0, peer.isPresent() ? 2 : 1)));
      } finally {
        peer.ifPresent(process -> process.destroyForcibly().onExit().join());
      }
    }
  }

  private List<ChartFleet.Chart> charts() {
    return fleet.charts().stream().filter(chart -> chosen.test(chart.name())).toList();
  }

  private static Optional<Process> startPeer(int port, Path folder) {
    try {
      return Optional.of(
          new ProcessBuilder(
                  PEER,
                  "-httpListenAddr=127.0.0.1:" + port,
                  "-storageDataPath=" + folder.resolve("peer"),
                  "-retentionPeriod=10y",
                  "-search.disableCache",
                  "-loggerLevel=ERROR")
              .inheritIO()
              .start());
    } catch (IOException e) {
      System.err.println("Measuring Sluice alone: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** Fills Sluice, which has the first port, and the peer. */
  private List<Server> load(List<Integer> ports) throws IOException, InterruptedException {
    fleet.write(
        (database, lines) -> {
          for (int port : ports) {
            request(port, "/write?db=" + database, lines.toString());
          }
        });
    request(ports.get(0), "/rest/v2/nonQuery", statement("FLUSH"));
    List<Server> servers = new ArrayList<>();
    servers.add(chart -> request(ports.get(0), "/rest/v2/query", statement(chart.sql())));
    if (ports.size() > 1) {
      request(ports.get(1), "/internal/force_flush", "");
      servers.add(chart -> request(ports.get(1), chart.prometheusPath(), ""));
    }
    TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
    return servers;
  }

  private static String statement(String sql) {
    return "{\"row_limit\": 1000000, \"sql\": \"" + sql + "\"}";
  }

  private List<String> measure(List<Server> servers) throws IOException, WrongResultException {
    for (int round = 0; round < warmUps; round++) {
      for (ChartFleet.Chart chart : charts()) {
        for (Server server : servers) {
          millisecondsOf(server, chart);
        }
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "Charts over HTTP%s, medians of %d runs in ms"
            .formatted(servers.size() > 1 ? " beside " + PEER : "", runs));
    lines.add(QueryTable.heading("values", servers.size()));
    for (ChartFleet.Chart chart : charts()) {
      double[][] ms = new double[servers.size()][runs];
      for (int run = 0; run < runs; run++) {
        for (int server = 0; server < servers.size(); server++) {
          ms[server][run] = millisecondsOf(servers.get(server), chart);
        }
      }
      lines.add(QueryTable.line(chart.name(), chart.values(), ms));
    }
    return lines;
  }

  private static double millisecondsOf(Server server, ChartFleet.Chart chart)
      throws IOException, WrongResultException {
    long startNs = System.nanoTime();
    byte[] answer = server.ask(chart);
    double ms = Figures.secondsSince(startNs) * 1_000;
    DoubleSummaryStatistics found = valuesIn(answer);
    if (found.getCount() != chart.values()
        || Math.abs(found.getSum() - chart.sum()) > 1e-9 * chart.values()) {
      throw new WrongResultException(
          chart
              + " returned "
              + found
              + " in "
              + new String(answer, 0, Math.min(200, answer.length), StandardCharsets.UTF_8));
    }
    return ms;
  }

  /** Both servers write timestamps as integers, and values as fractions or strings in arrays. */
  private static DoubleSummaryStatistics valuesIn(byte[] answer) throws IOException {
    var values = new DoubleSummaryStatistics();
    try (JsonParser json = new JsonFactory().createParser(answer)) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if (token != JsonToken.VALUE_NUMBER_INT
            && json.getParsingContext().inArray()
            && NUMBER.matcher(json.getText()).matches()) {
          values.accept(Double.parseDouble(json.getText()));
        }
      }
    }
    return values;
  }

  private static byte[] request(int port, String path, String body) throws IOException {
    URLConnection request = URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
    request.setRequestProperty(
        "Authorization",
        "Basic "
            + Base64.getEncoder().encodeToString("root:root".getBytes(StandardCharsets.UTF_8)));
    request.setRequestProperty("Content-Type", "text/plain");
    request.setDoOutput(true);
    try (OutputStream out = request.getOutputStream()) {
      out.write(body.getBytes(StandardCharsets.UTF_8));
    }
    try (InputStream in = request.getInputStream()) {
      return in.readAllBytes();
    }
  }
}
