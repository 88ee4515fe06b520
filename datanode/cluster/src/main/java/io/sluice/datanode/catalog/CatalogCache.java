package io.sluice.datanode.catalog;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.CatalogResp;
import io.sluice.common.rpc.ConfigNodeLocation;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.membership.ConfigNodeClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of the catalog. Its version only rises: when a heartbeat names a newer one, when
 * a look-up finds nothing, and after a statement that changed the catalog. Thread-safe.
 */
public final class CatalogCache {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogCache.class);
  private final ConfigNodeClient configNode;
  private final Executor executor;
  private final Consumer<List<ConfigNodeLocation>> onConfigNodes;
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private final MonotonicClock clock;
  private final FeatureLevelCache features;
  private volatile CatalogIndex current;
  private volatile long confirmedAtMs;

  /**
   * @param first the catalog of the registration
   * @param executor fetches newer versions that heartbeats name
   * @param onConfigNodes called with the ConfigNodes of each new version
   * @param clock measures the age of this copy
   */
  public CatalogCache(
      Catalog first,
      ConfigNodeClient configNode,
      Executor executor,
      Consumer<List<ConfigNodeLocation>> onConfigNodes,
      MonotonicClock clock) {
    this.configNode = configNode;
    this.executor = executor;
    this.onConfigNodes = onConfigNodes;
    this.clock = clock;
    this.features = new FeatureLevelCache(first);
    this.current = new CatalogIndex(first);
    this.confirmedAtMs = clock.nowMs();
    onConfigNodes.accept(first.getConfigNodes());
  }

  public Catalog catalog() {
    return current.catalog();
  }

  public FeatureLevelCache features() {
    return features;
  }

  /** Empty when the catalog has no user of that name. */
  public Optional<UserInfo> user(String name) {
    return current.user(name);
  }

  /** Milliseconds since a ConfigNode said that this copy was the current one. */
  public long confirmedMsAgo() {
    return clock.nowMs() - confirmedAtMs;
  }

  public CatalogIndex index() {
    return current;
  }

  /** A heartbeat named the current version; if it is newer, it is fetched in the background. */
  public void heard(long version) {
    if (version == current.version()) {
      confirmedAtMs = clock.nowMs();
    }
    if (version <= current.version() || !refreshing.compareAndSet(false, true)) {
      return;
    }
    try {
      executor.execute(this::refreshQuietly);
    } catch (RejectedExecutionException e) {
      refreshing.set(false);
      LOG.debug("closing: the catalog stays at version {}", current.version(), e);
    }
  }

  /** Returns once this copy is of that version or a later one. */
  public void awaitVersion(long version) throws StatusException {
    if (version > current.version()) {
      refresh();
    }
  }

  private void refreshQuietly() {
    try {
      refresh();
    } catch (StatusException e) {
      LOG.warn("The catalog stays at version {} for now: {}", current.version(), e.getMessage());
    } finally {
      refreshing.set(false);
    }
  }

  /**
   * Fetches what is newer than this node's copy; on return the copy is at least as new as the
   * ConfigNode's was when this was called.
   */
  public void refresh() throws StatusException {
    fetch(configNode::read);
  }

  /** Like {@link #refresh}, but gives up sooner: see {@link ConfigNodeClient#probe}. */
  public void probe() throws StatusException {
    fetch(configNode::probe);
  }

  private interface Caller {
    CatalogResp call(ConfigNodeClient.Call<CatalogResp> call) throws StatusException;
  }

  private void fetch(Caller caller) throws StatusException {
    long askedAtMs = clock.nowMs();
    boolean taken = false;
    while (!taken) {
      long known = current.version();
      CatalogResp answer = caller.call(leader -> leader.getCatalog(known, true));
      if (answer.getStatus().getCode() != StatusCode.SUCCESS) {
        throw new StatusException(answer.getStatus().getCode(), answer.getStatus().getMessage());
      }
      if (answer.isSetCatalog() && answer.getCatalog().getVersion() < known) {
        throw new StatusException(
            StatusCode.INTERNAL_ERROR,
            "The ConfigNode has catalog version "
                + answer.getCatalog().getVersion()
                + ", but this DataNode already has version "
                + known
                + ". The ConfigNode has lost its leadership or was restored from a backup.");
      }
      taken = take(answer);
    }
    confirmedAtMs = askedAtMs;
  }

  /**
   * Applies an answer. False when another one was applied meanwhile, so that this change has a
   * different base.
   */
  synchronized boolean take(CatalogResp answer) {
    CatalogIndex before = current;
    if (answer.isSetChange() && answer.getChange().getVersion() > before.version()) {
      if (answer.getChange().getSince() != before.version()) {
        return false;
      }
      current = before.with(answer.getChange());
    } else if (answer.isSetCatalog() && answer.getCatalog().getVersion() > before.version()) {
      current = new CatalogIndex(answer.getCatalog());
    }
    if (current != before) {
      onConfigNodes.accept(current.catalog().getConfigNodes());
      LOG.debug("catalog version {}", current.version());
    }
    return true;
  }
}
