package io.sluice.datanode.membership;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.rpc.HeartbeatReq;
import io.sluice.common.rpc.MetadataVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the metadata versions that this DataNode holds, and notices heartbeats with lower ones:
 * the ConfigNodes may have been restored from a backup (ADR 38). Thread-safe.
 */
public final class MetadataVersionWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MetadataVersionWatch.class);

  private final MetadataVersionsFile file;
  private final Supplier<MetadataVersions> held;
  private final Runnable onOlder;
  private final Executor executor;
  private volatile MetadataVersions recorded;
  private boolean failing;

  /**
   * Creates a watch that records nothing before the first heartbeat.
   *
   * @param directory the one that holds the membership file
   * @param onOlder has the leading ConfigNode check the recorded versions, since a late heartbeat
   *     or a deposed leader also names lower ones
   * @param executor writes the file, so that heartbeats do not wait for the disk
   */
  public MetadataVersionWatch(
      Path directory, Supplier<MetadataVersions> held, Runnable onOlder, Executor executor) {
    this.file = new MetadataVersionsFile(directory);
    this.held = held;
    this.onOlder = onOlder;
    this.executor = executor;
  }

  /** Compares the versions of a heartbeat with those held here. */
  public void heartbeatReceived(HeartbeatReq heartbeat) {
    MetadataVersions now = held.get();
    boolean older =
        heartbeat.getCatalogVersion() < now.getCatalog()
            || heartbeat.getPipeTableVersion() < now.getPipeTable();
    if (!older && now.equals(recorded)) {
      return;
    }
    try {
      executor.execute(
          () -> {
            record();
            if (older) {
              onOlder.run();
            }
          });
    } catch (RejectedExecutionException e) {
      LOG.debug("The metadata versions are not checked because this node is stopping", e);
    }
  }

  private synchronized void record() {
    MetadataVersions now = held.get();
    if (now.equals(recorded)) {
      return;
    }
    try {
      file.write(now);
      recorded = now;
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn("Cannot record the metadata versions; will retry: {}", FileTrouble.textOf(e));
      }
      failing = true;
    }
  }

  /** Records the versions a last time. */
  @Override
  public void close() {
    record();
  }
}
