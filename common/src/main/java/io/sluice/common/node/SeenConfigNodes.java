package io.sluice.common.node;

import io.sluice.common.config.HostPort;
import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster's ConfigNodes as this node last heard of them, in a file of its own: after a restart
 * it finds the cluster also while every ConfigNode named in its configuration is away. Format:
 * {@code docs/formats/membership.md}. Only hints: if the file cannot be read or written, that is
 * logged and the node goes on without. Thread-safe.
 */
public final class SeenConfigNodes {
  private static final Logger LOG = LoggerFactory.getLogger(SeenConfigNodes.class);
  private static final String FILE = "confignodes";
  private static final String VERSION_LINE = "version=1";

  /** More than a cluster has; the rest is not kept. */
  private static final int NODES_MAX = 100;

  private final Path file;
  private List<HostPort> nodes;

  /**
   * @param folder of the node; need not be there yet
   */
  public SeenConfigNodes(Path folder) {
    this.file = folder.resolve(FILE);
    this.nodes = read();
  }

  private List<HostPort> read() {
    if (!Files.exists(file)) {
      return List.of();
    }
    try {
      List<String> lines =
          ChecksummedText.open(Files.readString(file))
              .orElseThrow(() -> new IOException("its checksum does not match"))
              .lines()
              .toList();
      if (!lines.get(0).equals(VERSION_LINE)) {
        throw new IOException("it begins with " + lines.get(0));
      }
      return lines.stream().skip(1).map(HostPort::parse).toList();
    } catch (IOException | RuntimeException e) {
      LOG.warn("{} is not used, only the configured ConfigNodes are asked: {}", file, e.toString());
      return List.of();
    }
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
    StringBuilder body = new StringBuilder(VERSION_LINE).append('\n');
    kept.forEach(node -> body.append(node).append('\n'));
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      DurableFiles.replace(file, ChecksummedText.seal(body.toString()));
      nodes = kept;
    } catch (IOException e) {
      LOG.warn("the cluster's ConfigNodes cannot be written to {}: {}", file, e.toString());
    }
  }

  /** Deletes the list durably. */
  public synchronized void forget() throws IOException {
    nodes = List.of();
    if (Files.deleteIfExists(file)) {
      DurableFiles.syncFolder(file.getParent());
    }
  }
}
