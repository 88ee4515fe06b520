package io.sluice.sync.sender.net;

import io.sluice.common.config.HostPort;
import io.sluice.sync.sender.core.FeedEvent;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Who receives behind each sink address, as any feed of this node was told last: a feed that begins
 * while the sink's own node is away knows the others, also after a restart. Thread-safe.
 */
public final class KnownReceivers {
  private static final int SINKS_MAX = 10_000;

  private final Map<HostPort, FeedEvent.Learned> bySink = new ConcurrentHashMap<>();
  private final Executor writer;

  /** Null: nothing is kept over a restart. */
  private volatile ReceiversFile file;

  /**
   * @param writer may do I/O
   */
  public KnownReceivers(Executor writer) {
    this.writer = writer;
  }

  /** From now on they are kept in {@code path}; what is there already is known. */
  public void keepIn(Path path) {
    ReceiversFile kept = new ReceiversFile(path);
    kept.read().forEach(bySink::putIfAbsent);
    file = kept;
  }

  void learned(HostPort sink, UUID clusterId, List<HostPort> receivers) {
    if (bySink.size() >= SINKS_MAX) {
      // What is forgotten is learned again at the next handshake.
      bySink.clear();
    }
    FeedEvent.Learned before = bySink.put(sink, new FeedEvent.Learned(clusterId, receivers));
    // Each of the receiver's nodes may name them in an order of its own.
    if (before == null
        || !before.clusterId().equals(clusterId)
        || !Set.copyOf(before.receivers()).equals(Set.copyOf(receivers))) {
      save();
    }
  }

  /** Sinks that no pipe has any more are forgotten. */
  public void keepOnly(Collection<HostPort> sinks) {
    if (bySink.keySet().retainAll(sinks)) {
      save();
    }
  }

  /** Forgets what was learned through a sink's address. */
  public void forget(HostPort sink) {
    if (bySink.remove(sink) != null) {
      save();
    }
  }

  /** Returns the cluster that last accepted a feed through a sink's address. */
  public Optional<UUID> clusterAt(HostPort sink) {
    return Optional.ofNullable(behind(sink)).map(FeedEvent.Learned::clusterId);
  }

  private void save() {
    if (file != null) {
      writer.execute(this::write);
    }
  }

  private synchronized void write() {
    file.write(Map.copyOf(bySink));
  }

  /** The sink's own address, then those known behind it. */
  public List<HostPort> addresses(HostPort sink) {
    Set<HostPort> all = new LinkedHashSet<>(List.of(sink));
    FeedEvent.Learned known = behind(sink);
    if (known != null) {
      all.addAll(known.receivers());
    }
    return List.copyOf(all);
  }

  /** Null when nothing is known. */
  FeedEvent.Learned behind(HostPort sink) {
    return bySink.get(sink);
  }
}
