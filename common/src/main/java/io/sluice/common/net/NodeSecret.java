package io.sluice.common.net;

import io.sluice.common.credential.ClusterSecret;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster secret as this process has it. A change is durable before it applies. Thread-safe.
 */
public final class NodeSecret {
  /** For nodes that tests run inside their own process, which never get a secret. */
  static final NodeSecret UNUSED = new NodeSecret(List.of(), Optional.empty(), false);

  private static final Logger LOG = LoggerFactory.getLogger(NodeSecret.class);

  private final List<SecretFile> files;
  private final boolean configured;
  private volatile Optional<SecretFile.Content> current;

  /**
   * Creates the state without writing it.
   *
   * @param files one for each role of the process
   * @param configured whether the operator has supplied the secret
   */
  public NodeSecret(
      List<SecretFile> files, Optional<SecretFile.Content> initial, boolean configured) {
    this.files = List.copyOf(files);
    this.current = initial;
    this.configured = configured;
  }

  /** Returns whether this node can keep a secret. */
  public boolean isUsed() {
    return !files.isEmpty();
  }

  /** Returns the secret, if the node has one. */
  public Optional<ClusterSecret> value() {
    return current.map(SecretFile.Content::secret);
  }

  /** Returns how far the node relies on its secret. */
  public SecretStage stage() {
    return current.map(SecretFile.Content::stage).orElse(SecretStage.NONE);
  }

  /** Writes the files that differ from the state with which the process starts. */
  public synchronized void store() throws IOException {
    if (current.isPresent()) {
      write(current.get());
    }
  }

  /**
   * Advances to a stage, unless the node has reached it already.
   *
   * @return false if the node has another secret, which it keeps
   */
  synchronized boolean advance(ClusterSecret secret, SecretStage stage) throws IOException {
    if (!value().map(secret::matches).orElse(true)) {
      return false;
    }
    if (!stage().hasReached(stage)) {
      var next = new SecretFile.Content(secret, stage);
      write(next);
      current = Optional.of(next);
      if (stage == SecretStage.REQUIRED) {
        LOG.info("The internal ports now admit only nodes that have the cluster secret");
      }
    }
    return true;
  }

  /** Returns the secret if an earlier leader has drawn it and has not finished distributing it. */
  synchronized Optional<ClusterSecret> unfinishedOffer() {
    return value().filter(any -> !configured && stage() == SecretStage.OFFERED);
  }

  private void write(SecretFile.Content content) throws IOException {
    for (SecretFile file : files) {
      if (!file.read().equals(Optional.of(content))) {
        file.write(content);
      }
    }
  }
}
