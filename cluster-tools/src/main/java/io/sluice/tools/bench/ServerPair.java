package io.sluice.tools.bench;

import io.sluice.common.net.FreePorts;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.iotdb.rpc.IoTDBConnectionException;

/** A standalone node that serves HTTP, and a {@link Peer} if that is installed. */
@SuppressWarnings("try") // Stopping a node can be interrupted.
final class ServerPair implements AutoCloseable {
  private final FreePorts ports = new FreePorts();
  private final Path directory;
  private final LocalCluster cluster;
  private final LocalNode node;
  private final LocalHttp http;
  private Optional<Peer> peer = Optional.empty();

  ServerPair(Path directory, LocalNode.Launcher launcher, Map<String, String> settings)
      throws IOException {
    this.directory = directory;
    cluster = new LocalCluster("cloud", directory, launcher, settings);
    node = cluster.addStandalone();
    http = new LocalHttp(ports.take(1).get(0));
    node.set("enable_rest_service", "true");
    node.set("rest_service_port", Integer.toString(http.port()));
  }

  /** Starts both servers. */
  void start() throws IOException, InterruptedException {
    peer = Peer.start(ports.take(1).get(0), directory);
    node.start();
  }

  LocalNode node() {
    return node;
  }

  LocalHttp http() {
    return http;
  }

  Optional<Peer> peer() {
    return peer;
  }

  BenchClient connect() throws IoTDBConnectionException {
    return BenchClient.at(
        "127.0.0.1", cluster.clientPort(0), LocalSecrets.ROOT_PASSWORD, /* compressing= */ false);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    peer.ifPresent(Peer::stop);
    try (ports) {
      cluster.close();
    }
  }
}
