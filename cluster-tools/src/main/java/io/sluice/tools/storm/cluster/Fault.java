package io.sluice.tools.storm.cluster;

import io.sluice.common.file.DurableFiles;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.storm.model.Side;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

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
        DurableFiles.deleteTree(node.home().resolve("data"));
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
