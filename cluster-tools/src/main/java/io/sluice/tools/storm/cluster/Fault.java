package io.sluice.tools.storm.cluster;

import io.sluice.cli.time.ElapsedClock;
import io.sluice.common.file.DurableFiles;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import io.sluice.tools.storm.model.Side;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/** A failure of nodes or of the network, with a beginning and an end. */
public sealed interface Fault {
  /** Returns when the fault is in effect. */
  void begin(Deployment deployment) throws IOException, InterruptedException;

  /** Returns when all processes run and can reach each other again. */
  void end(Deployment deployment) throws IOException, InterruptedException;

  /** Returns whether requests at the edge may fail or wait during this fault. */
  boolean affectsEdge();

  /** Returns the fault as a line of the history. */
  String describe();

  /** Returns how many times SIGKILL is sent. */
  default int kills() {
    return 0;
  }

  private static boolean anyAtEdge(List<NodeName> nodes) {
    return nodes.stream().anyMatch(node -> node.side() == Side.EDGE);
  }

  /**
   * SIGKILL and a restart.
   *
   * @param againAfterMs if positive, the nodes are killed again this long into their restart
   */
  record Kill(List<NodeName> nodes, int againAfterMs) implements Fault {
    @Override
    public void begin(Deployment deployment) throws InterruptedException {
      for (LocalNode node : deployment.nodes(nodes)) {
        node.kill9();
      }
    }

    @Override
    public void end(Deployment deployment) throws IOException, InterruptedException {
      if (againAfterMs > 0) {
        for (LocalNode node : deployment.nodes(nodes)) {
          node.begin();
        }
        TimeUnit.MILLISECONDS.sleep(againAfterMs);
        begin(deployment);
      }
      Deployment.start(deployment.nodes(nodes));
    }

    @Override
    public boolean affectsEdge() {
      return anyAtEdge(nodes);
    }

    @Override
    public int kills() {
      return nodes.size() * (againAfterMs > 0 ? 2 : 1);
    }

    @Override
    public String describe() {
      String again = againAfterMs > 0 ? " (and again " + againAfterMs + " ms into the start)" : "";
      return "kill -9 " + nodes + again;
    }
  }

  /** A backup of a running cluster, the loss of all its disks, and a restore. */
  record Restore(Side side) implements Fault {
    @Override
    public void begin(Deployment deployment) throws IOException, InterruptedException {
      List<LocalNode> configNodesLast = new ArrayList<>(nodes(deployment));
      Collections.reverse(configNodesLast);
      for (LocalNode node : configNodesLast) {
        node.maintain("backup", "--to", backups(deployment));
      }
      for (LocalNode node : configNodesLast) {
        node.kill9();
        try (DirectoryStream<Path> roles = Files.newDirectoryStream(Disks.of(node))) {
          for (Path role : roles) {
            DurableFiles.deleteTree(role);
          }
        }
      }
    }

    @Override
    public void end(Deployment deployment) throws IOException, InterruptedException {
      List<LocalNode> nodes = nodes(deployment);
      // The nodes joined one after another, so each has its position as its ID.
      for (int id = 0; id < nodes.size(); id++) {
        nodes
            .get(id)
            .maintain("restore", "--from", backups(deployment), "--node", Integer.toString(id));
      }
      Deployment.start(nodes);
    }

    private List<LocalNode> nodes(Deployment deployment) {
      return deployment.nodes(deployment.topology().nodesOf(side));
    }

    private String backups(Deployment deployment) {
      return deployment.folder().resolve("backups-of-" + side).toString();
    }

    @Override
    public boolean affectsEdge() {
      return side == Side.EDGE;
    }

    @Override
    public String describe() {
      return "back up the " + side + ", destroy it and restore it";
    }
  }

  /** A disk that has only so many free bytes. The node must recover without a restart. */
  record FullDisk(NodeName node, long freeBytes) implements Fault {
    /** Twice the promise of the manual, because the storm overloads its machine. */
    private static final long RETURN_MS_MAX = 30_000;

    /** Longer than a heartbeat takes to report the node's state. */
    private static final long POLL_MS = 1_500;

    @Override
    public void begin(Deployment deployment) throws IOException, InterruptedException {
      deployment.disks().fill(deployment.node(node), freeBytes);
    }

    @Override
    public void end(Deployment deployment) throws IOException, InterruptedException {
      deployment.disks().free(deployment.node(node));
      long deadlineMs = ElapsedClock.SYSTEM.nowMs() + RETURN_MS_MAX;
      Optional<String> obstacle;
      do {
        TimeUnit.MILLISECONDS.sleep(POLL_MS);
        obstacle = obstacle(deployment);
      } while (obstacle.isPresent() && ElapsedClock.SYSTEM.nowMs() < deadlineMs);
      if (obstacle.isPresent()) {
        throw new IOException("service has not returned: " + obstacle.get());
      }
    }

    private Optional<String> obstacle(Deployment deployment) {
      NodeName via = deployment.topology().dataNodesOf(node.side()).get(0);
      try (StormClient client = StormClient.at(deployment.node(via).clientAddress())) {
        // Writes to the metadata log, and changes nothing that the model knows.
        client.execute("ALTER USER root SET PASSWORD '" + LocalSecrets.ROOT_PASSWORD + "'");
        return client.rows("SHOW REGIONS").stream()
            .filter(row -> Set.of("Unknown", "ReadOnly").contains(row.get("Status")))
            .findFirst()
            .map(Object::toString);
      } catch (IoTDBConnectionException | StatementExecutionException | RuntimeException e) {
        return Optional.of(e.toString());
      }
    }

    @Override
    public boolean affectsEdge() {
      return node.side() == Side.EDGE;
    }

    @Override
    public String describe() {
      return "leave " + freeBytes + " free bytes on the disk of " + node;
    }
  }

  /** SIGTERM and a restart. */
  record Shutdown(NodeName node) implements Fault {
    @Override
    public void begin(Deployment deployment) throws InterruptedException {
      deployment.node(node).stop();
    }

    @Override
    public void end(Deployment deployment) throws IOException, InterruptedException {
      deployment.node(node).start();
    }

    @Override
    public boolean affectsEdge() {
      return node.side() == Side.EDGE;
    }

    @Override
    public String describe() {
      return "shut down " + node;
    }
  }

  /** SIGSTOP and SIGCONT: connections stay open, but nothing answers. */
  record Pause(NodeName node) implements Fault {
    @Override
    public void begin(Deployment deployment) throws IOException, InterruptedException {
      deployment.node(node).pause();
    }

    @Override
    public void end(Deployment deployment) throws IOException, InterruptedException {
      deployment.node(node).resume();
    }

    @Override
    public boolean affectsEdge() {
      return node.side() == Side.EDGE;
    }

    @Override
    public String describe() {
      return "pause " + node;
    }
  }

  /**
   * A network partition. Clients still reach every node.
   *
   * @param bothWays false if only the connections that {@code from} opens to {@code to} are cut
   */
  record Partition(List<NodeName> from, List<NodeName> to, boolean bothWays) implements Fault {
    @Override
    public void begin(Deployment deployment) throws IOException {
      cut(deployment, from, to);
      if (bothWays) {
        cut(deployment, to, from);
      }
    }

    private static void cut(Deployment deployment, List<NodeName> callers, List<NodeName> targets)
        throws IOException {
      for (NodeName target : targets) {
        for (NodeName caller : callers) {
          deployment.network().cut(deployment.node(caller), deployment.node(target));
        }
        // All senders reach the sink's address through one shared proxy.
        if (target.side() == Side.CLOUD && anyAtEdge(callers)) {
          deployment.network().cutFront(deployment.node(target));
        }
      }
    }

    @Override
    public void end(Deployment deployment) throws IOException {
      deployment.network().heal();
    }

    @Override
    public boolean affectsEdge() {
      return anyAtEdge(from) && anyAtEdge(to);
    }

    @Override
    public String describe() {
      return "cut the network "
          + (bothWays ? "between " + from + " and " : "from " + from + " to ")
          + to;
    }
  }
}
