package io.sluice.confignode.core.metadata;

import java.util.Optional;
import java.util.UUID;

/**
 * Where pipes lead. {@code type} is spelled as SHOW PIPESINKS prints it.
 *
 * @param receiverCluster the only cluster that may receive; empty until the sink is moved
 */
public record PipeSink(
    String name,
    String type,
    String host,
    int port,
    long createdAtMs,
    SinkOptions options,
    Optional<UUID> receiverCluster) {
  public static final String TYPE = "IoTDB";

  /** A sink that has not been moved. */
  public PipeSink(
      String name, String type, String host, int port, long createdAtMs, SinkOptions options) {
    this(name, type, host, port, createdAtMs, options, Optional.empty());
  }

  /** Without options. */
  public PipeSink(String name, String type, String host, int port, long createdAtMs) {
    this(name, type, host, port, createdAtMs, SinkOptions.NONE);
  }

  public PipeSink with(SinkOptions changed) {
    return new PipeSink(name, type, host, port, createdAtMs, changed, receiverCluster);
  }

  /** A new address, and the cluster that must answer there if it is known. */
  public record Move(String host, int port, Optional<UUID> receiverCluster) {}

  /** Returns this sink at another address. */
  public PipeSink moved(Move to) {
    return new PipeSink(
        name, type, to.host(), to.port(), createdAtMs, options, to.receiverCluster());
  }
}
