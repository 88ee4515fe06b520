package io.sluice.common.node;

import io.sluice.common.config.HostPort;
import io.sluice.common.file.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The cluster's ConfigNodes as this node last heard of them, in a file of its own: after a restart
 * it finds the cluster also while every ConfigNode named in its configuration is away. Format:
 * {@code docs/formats/membership.md}. Only hints: if the file cannot be read or written, that is
 * logged and the node goes on without. Thread-safe.
 */
public final class SeenConfigNodes {
  private static final String FILE = "confignodes";
  private static final String IF_LOST =
      "After a restart, only the configured ConfigNodes are asked.";

  /** More than a cluster has; the rest is not kept. */
  private static final int NODES_MAX = 100;

  private final StateFile file;
  private List<HostPort> nodes;

  /**
   * @param folder of the node; need not be there yet
   */
  public SeenConfigNodes(Path folder) {
    this.file = new StateFile(folder.resolve(FILE));
    this.nodes =
        file.readHint(lines -> lines.stream().map(HostPort::parse).toList(), IF_LOST)
            .orElse(List.of());
  }

  /** Internal addresses; none before the first {@link #update}. */
  public synchronized List<HostPort> nodes() {
    return nodes;
  }

  /** Replaces the list. On disk on return, unless writing fails. */
  public synchronized void update(List<HostPort> now) {
    List<HostPort> kept = now.stream().limit(NODES_MAX).toList();
    if (kept.isEmpty() || kept.equals(nodes)) {
      return;
    }
    StringBuilder body = new StringBuilder();
    kept.forEach(node -> body.append(node).append('\n'));
    if (file.writeHint(body, IF_LOST)) {
      nodes = kept;
    }
  }

  /** Deletes the list durably. */
  public synchronized void forget() throws IOException {
    nodes = List.of();
    file.delete();
  }
}
