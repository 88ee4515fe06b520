package io.sluice.it.containers;

import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HealthCheck;
import com.github.dockerjava.api.model.Volume;
import io.sluice.it.Meters;
import io.sluice.it.Sql;
import io.sluice.tools.local.LocalSecrets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * One node in one container, with a fixed address. Each method returns once its effect is complete.
 * Confined to one thread.
 */
final class SluiceNode {
  static final int CLIENT_PORT = 6667;
  static final int INTERNAL_PORT = 10730;
  static final int CONFIG_PORT = 10710;

  private static final String HOME = "/var/lib/sluice";

  /** Environment variable with JVM options for all nodes that tests start, in containers or not. */
  private static final String JAVA_OPTIONS = "SLUICE_JAVA_OPTS";

  /** Id of the image's user. */
  private static final int USER_ID = 990;

  private static final Duration START_MAX = Duration.ofMinutes(5);
  private static final int STOP_SECONDS_MAX = 60;
  private static final int CONNECT_MS_MAX = 1_000;
  private static final int METERS_PORT = 9092;
  private static final String HEAD_END = "\r\n\r\n";

  private final DockerClient engine = DockerClientFactory.lazyClient();
  private final TestNetwork network;
  private final Shape shape;
  private String address;
  private GenericContainer<?> container;

  /**
   * @param role standalone, confignode or datanode
   * @param settings parameters by key; {@code SLUICE_HEAP} and {@code SLUICE_DIRECT} too
   * @param memoryMb memory limit of the container
   * @param diskMb size of a separate in-memory disk; 0 to use the engine's disk
   * @param confFolder mounted in place of the image's; null for the image's
   */
  record Shape(
      String name,
      String role,
      Map<String, String> settings,
      int memoryMb,
      int diskMb,
      String confFolder) {}

  SluiceNode(TestNetwork network, Shape shape) {
    this.network = network;
    this.shape = shape;
    this.address = network.newAddress();
  }

  String name() {
    return shape.name();
  }

  String role() {
    return shape.role();
  }

  String address() {
    return address;
  }

  /** Starts the container, after creating it if needed; returns once the node serves. */
  void start() {
    begin();
    awaitServing();
  }

  /** Like {@link #start}, without waiting for the node. */
  void begin() {
    if (container == null) {
      container = newContainer();
      container.start();
    } else if (!running()) {
      engine.startContainerCmd(id()).exec();
    }
  }

  void awaitServing() {
    await(name() + " serves").atMost(START_MAX).until(this::serves);
  }

  private boolean serves() {
    if (!running()) {
      throw new AssertionError(name() + " has ended:\n" + container.getLogs());
    }
    int port = role().equals("confignode") ? CONFIG_PORT : CLIENT_PORT;
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, port), CONNECT_MS_MAX);
      return true;
    } catch (IOException e) {
      return false; // not yet
    }
  }

  private GenericContainer<?> newContainer() {
    Map<String, String> environment = new HashMap<>(LocalSecrets.ENVIRONMENT);
    Optional.ofNullable(System.getenv(JAVA_OPTIONS))
        .ifPresent(options -> environment.put(JAVA_OPTIONS, options));
    environment.put(variable("plain_login_networks"), "gateway");
    shape.settings().forEach((key, value) -> environment.put(variable(key), value));
    if (!role().equals("standalone")) { // a standalone serves clients on all addresses by default
      environment.put("SLUICE_cn_internal_address", address);
      environment.put("SLUICE_dn_internal_address", address);
      environment.put("SLUICE_dn_rpc_address", address);
    }
    GenericContainer<?> made =
        new GenericContainer<>(DockerImageName.parse(TestImage.name()))
            .withImagePullPolicy(image -> false)
            .withNetwork(network.network())
            .withNetworkAliases(name())
            .withEnv(environment)
            .withCommand(role());
    return made.withCreateContainerCmdModifier(
        command -> {
          command
              // Disables the image's health check, which starts a shell every few seconds; the
              // tests do their own.
              .withHealthcheck(new HealthCheck().withTest(List.of("NONE")))
              .withHostName(name())
              .withIpv4Address(address)
              .getHostConfig()
              .withMemory(shape.memoryMb() * 1_048_576L);
          if (shape.diskMb() > 0) {
            command
                .getHostConfig()
                .withTmpFs(Map.of(HOME, "rw,uid=" + USER_ID + ",size=" + shape.diskMb() + "m"));
          }
          if (shape.confFolder() != null) {
            command.getHostConfig().withBinds(new Bind(shape.confFolder(), new Volume("/conf")));
          }
        });
  }

  private static String variable(String key) {
    return key.startsWith("SLUICE_") ? key : "SLUICE_" + key;
  }

  /** Kills the process without a shutdown; the disk stays. */
  void kill() {
    engine.killContainerCmd(id()).exec();
    await().atMost(Duration.ofSeconds(STOP_SECONDS_MAX)).until(() -> !running());
  }

  /** Shuts the node down, like {@code docker stop}; returns its exit status. */
  long stop() {
    engine.stopContainerCmd(id()).withTimeout(STOP_SECONDS_MAX).exec();
    return inspect().getState().getExitCodeLong();
  }

  /** Suspends all processes: connections stay open, but nothing answers. */
  void pause() {
    engine.pauseContainerCmd(id()).exec();
  }

  /** Ends {@link #pause}; no effect if the node is not paused. */
  void resume() {
    if (container != null && Boolean.TRUE.equals(inspect().getState().getPaused())) {
      engine.unpauseContainerCmd(id()).exec();
    }
  }

  /** Fills the node's disk completely; only for a node with a separate disk. */
  void fillDisk() throws IOException, InterruptedException {
    run("dd", "if=/dev/zero", "of=" + HOME + "/filler", "bs=64k");
  }

  /** Frees the space that {@link #fillDisk} used. */
  void freeDisk() throws IOException, InterruptedException {
    run("rm", "-f", HOME + "/filler");
  }

  /** Disconnects the container from the network; its processes keep running. */
  void unplug() {
    engine
        .disconnectFromNetworkCmd()
        .withNetworkId(network.network().getId())
        .withContainerId(id())
        .exec();
  }

  /** Reconnects the container with its previous address. */
  void plug() {
    plug(address);
  }

  /** Reconnects the container with another address, like a new DHCP lease. */
  void plug(String newAddress) {
    engine
        .connectToNetworkCmd()
        .withNetworkId(network.network().getId())
        .withContainerId(id())
        .withContainerNetwork(
            new ContainerNetwork()
                .withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(newAddress))
                .withAliases(name()))
        .exec();
    address = newAddress;
  }

  boolean running() {
    return container != null && Boolean.TRUE.equals(inspect().getState().getRunning());
  }

  private InspectContainerResponse inspect() {
    return engine.inspectContainerCmd(id()).exec();
  }

  /** The container's id. */
  String id() {
    return container.getContainerId();
  }

  /** A session with this DataNode. */
  Sql sql() throws IoTDBConnectionException {
    return Sql.at(address, CLIENT_PORT);
  }

  /**
   * The node's current metrics, scraped inside the container, since a standalone serves them on
   * loopback only.
   */
  Meters meters() throws IOException, InterruptedException {
    String host = role().equals("standalone") ? "127.0.0.1" : address;
    String get = "GET /metrics HTTP/1.0\\r\\n\\r\\n";
    String answer =
        run(
            "bash",
            "-c",
            "exec 3<>/dev/tcp/"
                + host
                + "/"
                + METERS_PORT
                + "; printf '"
                + get
                + "' >&3; timeout 5 cat <&3");
    return Meters.parse(answer.substring(answer.indexOf(HEAD_END) + HEAD_END.length()));
  }

  /** Runs a command inside the container; returns its output, whatever its exit status. */
  String run(String... command) throws IOException, InterruptedException {
    org.testcontainers.containers.Container.ExecResult result = container.execInContainer(command);
    return result.getStdout() + result.getStderr();
  }

  /** The content of a log file; also works for a stopped node. */
  String log(String file) {
    return container.copyFileFromContainer(
        HOME + "/logs/" + role() + "/" + file,
        stream -> new String(stream.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8));
  }

  /** The output of the node's process. */
  String printed() {
    return container == null ? "" : container.getLogs();
  }

  /** Removes the container and its disk. */
  void remove() {
    if (container != null) {
      resume();
      container.stop();
      container = null;
    }
  }
}
