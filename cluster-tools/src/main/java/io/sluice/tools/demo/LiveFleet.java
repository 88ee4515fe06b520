package io.sluice.tools.demo;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.sluice.common.net.FreePorts;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import io.sluice.tools.local.SimulatedPlc;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;

/**
 * A cloud and edges on this machine, each with its web console. Every edge joins with a token,
 * writes sensor readings once a second and sends them to the cloud under its own prefix. {@link
 * #close} may be called from another thread.
 */
public final class LiveFleet implements AutoCloseable {
  /** Short, so that the cloud reports an unplugged edge after 16 seconds. */
  private static final int HEARTBEAT_SECONDS = 2;

  /** Each edge starts with the readings of this many past seconds. */
  private static final int PAST_ROWS = 3_600;

  private static final String REST_PORT = "rest_service_port";

  private final Function<String, LocalCluster> clusters;
  private final int edgeCount;
  private final PrintWriter out;
  private final FreePorts ports = new FreePorts();

  /** The cloud, followed by the edges. */
  private final List<LocalNode> nodes = new CopyOnWriteArrayList<>();

  /** Has one thread for each edge, so that an unplugged edge delays no other. */
  private final ScheduledExecutorService writers;

  private Optional<SimulatedPlc> plc = Optional.empty();
  private boolean closed;

  /**
   * Creates a fleet that is not started yet.
   *
   * @param clusters creates an empty cluster with the given name
   * @param out receives the errors of writes
   */
  public LiveFleet(Function<String, LocalCluster> clusters, int edgeCount, PrintWriter out) {
    this.clusters = clusters;
    this.edgeCount = edgeCount;
    this.out = out;
    this.writers = Executors.newScheduledThreadPool(edgeCount);
  }

  /** Starts the nodes, the pipes and the sensors. */
  public void start()
      throws IOException,
          InterruptedException,
          IoTDBConnectionException,
          StatementExecutionException {
    begin("cloud");
    for (int site = 1; site <= edgeCount; site++) {
      begin(name(site));
    }
    for (LocalNode node : nodes) {
      node.awaitReady();
    }
    String token = createToken();
    for (int site = 1; site <= edgeCount; site++) {
      enrol(site, token);
    }
  }

  /** Starts a simulated PLC, from which the first edge collects over OPC UA. */
  public synchronized void addPlc()
      throws IOException, IoTDBConnectionException, StatementExecutionException {
    var started = new SimulatedPlc(edge(1), ports.take(1).get(0), "root.plant.plc");
    plc = Optional.of(started);
    var sensors = new SimulatedSensors(1);
    var unused =
        writers.scheduleAtFixedRate(
            () -> {
              try {
                started.set(sensors.press(System.currentTimeMillis()));
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            },
            0,
            SimulatedSensors.INTERVAL_MS,
            MILLISECONDS);
    execute(edge(1), List.of("LOAD CONFIGURATION"));
  }

  private String createToken() throws IoTDBConnectionException, StatementExecutionException {
    try (Session session = open(cloud())) {
      session.executeNonQueryStatement("CREATE AUTHORITY WITH hosts='127.0.0.1'");
      SessionDataSet.DataIterator row =
          session.executeQueryStatement("CREATE JOIN TOKEN WITH uses=" + edgeCount).iterator();
      row.next();
      return row.getString("Token");
    }
  }

  private synchronized void begin(String name) throws IOException {
    if (closed) {
      throw new IOException("the demo was stopped");
    }
    LocalNode node = clusters.apply(name).addStandalone();
    node.set("enable_rest_service", "true");
    node.set(REST_PORT, ports.take(1).get(0).toString());
    nodes.add(node);
    node.begin();
  }

  private void enrol(int site, String token)
      throws IOException,
          InterruptedException,
          IoTDBConnectionException,
          StatementExecutionException {
    SimulatedSensors sensors = new SimulatedSensors(site);
    List<String> statements = new ArrayList<>(readings(sensors, PAST_ROWS));
    statements.addAll(sensors.notes());
    // The join keeps the attributes of an existing sink.
    statements.add(
        "CREATE PIPESINK cloud AS IoTDB (heartbeat_interval_seconds=" + HEARTBEAT_SECONDS + ")");
    execute(edge(site), statements);
    String address = "127.0.0.1:" + cloud().clientAddress().getPort();
    edge(site).maintain("join", address, token, "--name", name(site), "--manage", "root.**");
    long intervalMs = SimulatedSensors.INTERVAL_MS;
    var unused =
        writers.scheduleWithFixedDelay(() -> write(site, sensors), 0, intervalMs, MILLISECONDS);
  }

  private void write(int site, SimulatedSensors sensors) {
    try {
      execute(edge(site), readings(sensors, 1));
    } catch (IoTDBConnectionException | StatementExecutionException e) {
      if (!writers.isShutdown()) {
        out.println(name(site) + " did not store a reading: " + e.getMessage());
      }
    }
  }

  private static List<String> readings(SimulatedSensors sensors, int rows) {
    long nowMs = System.currentTimeMillis();
    return List.of(sensors.oven(nowMs, rows), sensors.pump(nowMs, rows));
  }

  private static Session open(LocalNode node) throws IoTDBConnectionException {
    Session session =
        new Session.Builder()
            .host("127.0.0.1")
            .port(node.clientAddress().getPort())
            .password(LocalSecrets.ROOT_PASSWORD)
            .enableAutoFetch(false)
            .maxRetryCount(0)
            .build();
    session.open();
    return session;
  }

  private static void execute(LocalNode node, List<String> statements)
      throws IoTDBConnectionException, StatementExecutionException {
    try (Session session = open(node)) {
      for (String statement : statements) {
        session.executeNonQueryStatement(statement);
      }
    }
  }

  /** Returns the cluster name and prefix of an edge. Edges are numbered from 1. */
  public static String name(int site) {
    return "site0" + site;
  }

  /** Returns the address of a node's web console. */
  public static String console(LocalNode node) {
    return "http://127.0.0.1:" + node.port(REST_PORT) + "/console/";
  }

  /** Returns the receiving node. */
  public LocalNode cloud() {
    return nodes.get(0);
  }

  /** Returns an edge. Edges are numbered from 1. */
  public LocalNode edge(int site) {
    return nodes.get(site);
  }

  /** Stops the sensors and kills the nodes, which also ends those that are paused. */
  @Override
  public synchronized void close() throws IOException, InterruptedException {
    closed = true;
    writers.shutdownNow();
    plc.ifPresent(SimulatedPlc::close);
    for (LocalNode node : nodes) {
      node.kill9();
    }
    ports.close();
  }
}
