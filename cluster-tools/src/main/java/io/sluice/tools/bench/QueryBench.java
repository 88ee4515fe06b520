package io.sluice.tools.bench;

import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import io.sluice.tools.local.ScratchFolder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import picocli.CommandLine;

/**
 * Measures queries, as the median of several runs, and compares them with another server of the
 * same protocol if one is named. Both hold the same rows and are asked in turn, so that other load
 * affects both.
 */
@CommandLine.Command(
    name = "bench " + QueryBench.FLAG,
    mixinStandardHelpOptions = true,
    description =
        "Measures queries over Thrift, and then the charts of a fleet over HTTP, beside victoria-metrics if that is installed.")
final class QueryBench implements Callable<Integer> {
  static final String FLAG = "--queries";
  private static final int YEAR_DAYS = 365;

  private static final String FILLED =
      "its database " + Workload.DATABASE + " is replaced unless it has as many points";

  @CommandLine.Option(names = FLAG, description = "asks for this benchmark")
  private boolean queries;

  @CommandLine.Option(
      names = "--devices",
      defaultValue = "100",
      description = "default ${DEFAULT-VALUE}")
  private int devices;

  @CommandLine.Option(
      names = "--measurements",
      defaultValue = "5",
      description = "default ${DEFAULT-VALUE}")
  private int measurements;

  @CommandLine.Option(
      names = "--rows",
      defaultValue = "20000",
      description = "of each device; default ${DEFAULT-VALUE}")
  private int rows;

  @CommandLine.Option(
      names = "--runs",
      defaultValue = "" + ChartBench.RUNS,
      description = "of each query; default ${DEFAULT-VALUE}")
  private int runs;

  @CommandLine.Option(
      names = "--warm-ups",
      defaultValue = "" + ChartBench.WARM_UPS,
      description =
          "times that all queries are asked before the first is measured; default ${DEFAULT-VALUE}")
  private int warmUps;

  @CommandLine.Option(
      names = "--kinds",
      split = ",",
      paramLabel = "NAME",
      description = "only these kinds of queries; all of them unless given")
  private List<String> kinds = List.of();

  @CommandLine.Option(
      names = "--at",
      paramLabel = "HOST:PORT",
      description =
          "a Sluice that runs already, instead of a new one, with root's password in SLUICE_PASSWORD; "
              + FILLED)
  private String at;

  @CommandLine.Option(
      names = "--beside",
      paramLabel = "HOST:PORT",
      description = "another server; " + FILLED)
  private String beside;

  @CommandLine.Option(
      names = "--sites",
      defaultValue = "50",
      description =
          "databases for the charts and the running hours of a fleet, 0 for neither; default ${DEFAULT-VALUE}")
  private int sites;

  @CommandLine.Option(
      names = "--hours",
      defaultValue = "" + ChartBench.HOURS,
      description = "the time range of these charts; default ${DEFAULT-VALUE}")
  private int hours;

  @CommandLine.Spec private CommandLine.Model.CommandSpec command;

  @Override
  public Integer call() throws Exception {
    Workload workload = new Workload(devices, measurements, rows, 1_000, 1);
    checkOptions(workload);
    if (at != null) {
      measure(workload, at, System.getenv().getOrDefault("SLUICE_PASSWORD", "root"));
      return 0;
    }
    if (!chosen(workload).isEmpty() || !chosenHeld(workload).isEmpty()) {
      measureNewCluster(workload);
    }
    if (sites > 0) {
      var fleet = new ChartFleet(sites, hours, System.currentTimeMillis());
      new ChartBench(fleet, this::isChosen, warmUps, runs)
          .run(LocalNode.Launcher.withDefaultMemory())
          .forEach(System.out::println);
    }
    if (sites > 0 && isChosen(RunningHoursBench.NAME)) {
      new RunningHoursBench(sites, YEAR_DAYS, warmUps, runs)
          .run(LocalNode.Launcher.withDefaultMemory())
          .forEach(System.out::println);
    }
    return 0;
  }

  private void checkOptions(Workload workload) {
    if (runs < 1 || hours < 1 || sites < 0 || warmUps < 0) {
      throw new CommandLine.ParameterException(
          command.commandLine(),
          "--runs and --hours must be at least 1, and --sites and --warm-ups at least 0.");
    }
    List<String> known = new ArrayList<>(QueryKinds.of(workload).keySet());
    HeldKinds.of(workload).forEach(kind -> known.add(kind.name()));
    if (at == null && sites > 0) {
      known.add(RunningHoursBench.NAME);
      new ChartFleet(1, 1, 0).charts().forEach(chart -> known.add(chart.name()));
    }
    if (!known.containsAll(kinds)) {
      throw new CommandLine.ParameterException(
          command.commandLine(), "--kinds accepts " + String.join(", ", known));
    }
  }

  private boolean isChosen(String kind) {
    return kinds.isEmpty() || kinds.contains(kind);
  }

  private Map<String, String> chosen(Workload workload) {
    Map<String, String> chosen = QueryKinds.of(workload);
    chosen.keySet().removeIf(kind -> !isChosen(kind));
    return chosen;
  }

  private List<HeldKinds.Kind> chosenHeld(Workload workload) {
    return HeldKinds.of(workload).stream().filter(kind -> isChosen(kind.name())).toList();
  }

  private void measureNewCluster(Workload workload) throws Exception {
    try (ScratchFolder folder = new ScratchFolder("sluice-bench");
        LocalCluster cluster =
            new LocalCluster("node", folder.path(), LocalNode.Launcher.fromSystem(), Map.of())) {
      cluster.addConfigNode().start();
      cluster.addDataNode().start();
      measure(workload, "127.0.0.1:" + cluster.clientPort(0), LocalSecrets.ROOT_PASSWORD);
    }
  }

  /**
   * @param sluice address of the server to measure
   */
  private void measure(Workload workload, String sluice, String rootPassword) throws Exception {
    List<String> addresses = new ArrayList<>(List.of(sluice));
    if (beside != null) {
      addresses.add(beside);
    }
    List<BenchClient> servers = new ArrayList<>();
    try {
      for (String address : addresses) {
        int colon = address.lastIndexOf(':');
        int port = Integer.parseInt(address.substring(colon + 1));
        servers.add(
            filled(
                workload,
                address.substring(0, colon),
                port,
                address.equals(sluice) ? rootPassword : "root"));
      }
      if (!chosen(workload).isEmpty()) {
        measure(workload, servers);
      }
      measureHeld(workload, servers.get(0));
    } finally {
      for (BenchClient server : servers) {
        server.close();
      }
    }
  }

  private static BenchClient filled(Workload workload, String host, int port, String rootPassword)
      throws Exception {
    BenchClient client = BenchClient.at(host, port, rootPassword, /* compressing= */ true);
    if (client.has("show databases " + Workload.DATABASE)) {
      if (client.count() == workload.points()) {
        return client;
      }
      client.session().executeNonQueryStatement("delete database " + Workload.DATABASE);
    }
    new Ingest(workload, 2, false).into(host, port, rootPassword);
    client.session().executeNonQueryStatement("flush");
    long count = client.count();
    if (count != workload.points()) {
      client.close();
      throw new IllegalStateException(
          host + ":" + port + " holds " + count + " of " + workload.points() + " points");
    }
    return client;
  }

  private void measure(Workload workload, List<BenchClient> servers) throws Exception {
    System.out.printf(
        "%,d points, medians of %d runs in ms%n%s%n",
        workload.points(), runs, QueryTable.heading("rows", servers.size()));
    Map<String, String> chosen = chosen(workload);
    for (int round = 0; round < warmUps; round++) {
      for (String query : chosen.values()) {
        warmUp(query, servers);
      }
    }
    for (Map.Entry<String, String> kind : chosen.entrySet()) {
      String line;
      try {
        line = line(kind.getKey(), kind.getValue(), servers);
      } catch (StatementExecutionException e) {
        // The other server may lack a kind of queries, or the memory for it.
        line = line(kind.getKey(), kind.getValue(), servers.subList(0, 1));
      }
      System.out.println(line);
    }
  }

  private void measureHeld(Workload workload, BenchClient sluice) throws Exception {
    List<HeldKinds.Kind> chosen = chosenHeld(workload);
    if (!chosen.isEmpty()) {
      System.out.println(HeldKinds.heading("the same points", runs));
    }
    for (HeldKinds.Kind kind : chosen) {
      System.out.println(kind.measure(sluice, warmUps, runs));
    }
  }

  private static void warmUp(String query, List<BenchClient> servers)
      throws IoTDBConnectionException {
    for (BenchClient server : servers) {
      try {
        server.rows(query);
      } catch (StatementExecutionException e) {
        // Said when it is measured, by Sluice; the other server may not know it.
      }
    }
  }

  private String line(String name, String query, List<BenchClient> servers)
      throws IoTDBConnectionException, StatementExecutionException {
    double[][] ms = new double[servers.size()][runs];
    long[] found = new long[servers.size()];
    for (int run = -1; run < runs; run++) {
      for (int server = 0; server < servers.size(); server++) {
        long from = System.nanoTime();
        found[server] = servers.get(server).rows(query);
        if (run >= 0) {
          ms[server][run] = (System.nanoTime() - from) / 1e6;
        }
      }
    }
    if (Arrays.stream(found).distinct().count() != 1) {
      throw new IllegalStateException(query + " finds " + Arrays.toString(found) + " rows");
    }
    return QueryTable.line(name, found[0], ms);
  }
}
