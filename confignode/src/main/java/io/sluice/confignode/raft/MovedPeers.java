package io.sluice.confignode.raft;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.LocateResp;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the ConfigNodes whose recorded addresses are outdated. Only a leader can correct the
 * metadata, so a quorum that has moved at once must first find itself. Thread-safe.
 */
public final class MovedPeers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MovedPeers.class);
  private static final int TIMEOUT_MS = 1_000;

  /** Bounds the addresses that are kept and asked. */
  private static final int CALLERS_MAX = 16;

  private final String clusterId;
  private final Supplier<ClusterImage> image;
  private final InternalClients<ConfigNodeService.Client> clients;
  private final Map<Integer, Move> moves = new ConcurrentHashMap<>();
  private final Set<HostPort> callers = new LinkedHashSet<>();

  /** Holds for as long as the metadata has the former addresses. */
  private record Move(ConfigNodeMember from, ConfigNodeMember to) {}

  MovedPeers(UUID clusterId, Supplier<ClusterImage> image, NodeTls tls) {
    this.clusterId = clusterId.toString();
    this.image = image;
    this.clients =
        new InternalClients<>(new ConfigNodeService.Client.Factory(), tls, TIMEOUT_MS, TIMEOUT_MS);
  }

  /** Returns where a ConfigNode is. Does not block. */
  public Optional<ConfigNodeMember> find(int node) {
    Move move = moves.get(node);
    return Optional.ofNullable(image.get().nodes().configNodes().get(node))
        .map(recorded -> move != null && move.from.equals(recorded) ? move.to : recorded);
  }

  /** Answers the search of another ConfigNode. */
  public synchronized LocateResp locate(
      String itsClusterId, Endpoint caller, ConfigNodeMember self) {
    if (!itsClusterId.equals(clusterId)) {
      return new LocateResp();
    }
    HostPort address = ImageConverter.address(caller);
    callers.remove(address);
    callers.add(address);
    if (callers.size() > CALLERS_MAX) {
      callers.remove(callers.iterator().next());
    }
    return new LocateResp()
        .setLocation(ImageConverter.location(self))
        .setCallers(callers.stream().map(ImageConverter::endpoint).toList());
  }

  /**
   * Looks for the other members at their recorded addresses, then at the seeds, and then at the
   * addresses that these know. A member that answers where it is recorded has not moved, so a copy
   * of a running cluster forms no quorum of its own. Blocks.
   */
  public void search(ConfigNodeMember self, List<HostPort> seeds) {
    Map<Integer, ConfigNodeMember> missing = new TreeMap<>(image.get().nodes().configNodes());
    missing.remove(self.id());
    Deque<HostPort> unasked = new ArrayDeque<>();
    missing.values().forEach(node -> unasked.add(node.internal()));
    unasked.addAll(seeds);
    synchronized (this) {
      unasked.addAll(callers);
    }
    Set<HostPort> asked = new HashSet<>(Set.of(self.internal()));
    while (!missing.isEmpty() && !unasked.isEmpty()) {
      HostPort address = unasked.remove();
      LocateResp answer = asked.add(address) ? ask(address, self) : new LocateResp();
      if (answer.isSetLocation()) {
        ConfigNodeMember found = ImageConverter.member(answer.getLocation());
        Optional.ofNullable(missing.remove(found.id()))
            .ifPresent(from -> note(new Move(from, found)));
        answer.getCallers().forEach(at -> unasked.add(ImageConverter.address(at)));
      }
    }
  }

  private void note(Move move) {
    if (!move.equals(moves.put(move.to.id(), move)) && !move.from.equals(move.to)) {
      LOG.info(
          "ConfigNode {} has moved from {} to {}",
          move.to.id(),
          move.from.internal(),
          move.to.internal());
    }
  }

  private LocateResp ask(HostPort address, ConfigNodeMember self) {
    Endpoint node = ImageConverter.endpoint(address);
    try {
      return clients.callFresh(
          node, client -> client.locate(clusterId, ImageConverter.endpoint(self.internal())));
    } catch (TException e) {
      LOG.debug("No ConfigNode answers at {}", address, e);
      return new LocateResp();
    } finally {
      clients.forget(node);
    }
  }

  @Override
  public void close() {
    clients.close();
  }
}
