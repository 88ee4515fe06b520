package io.sluice.sync.receiver.net;

import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a sender's settled index on to the regions that have its rows (ADR 74). A delay only makes
 * them keep replaced points for longer. Runs on the session's lane.
 */
final class SessionSettlement {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /** An attempt can block the session for seconds, so a failed one is not repeated at once. */
  private static final long RETRY_MS = 60_000;

  private final SessionHost host;
  private final Source source;
  private final String database;

  /** The index that each target has got in this session. */
  private final Map<UUID, Long> told = new HashMap<>();

  private OptionalLong settledTo;
  private long retryAtMs = Long.MIN_VALUE;

  SessionSettlement(SessionHost host, Source source, String database, int version) {
    this.host = host;
    this.source = source;
    this.database = database;
    this.settledTo =
        version < Opening.VERSION_8 ? OptionalLong.of(Long.MAX_VALUE) : OptionalLong.empty();
  }

  void receive(Frame.Settled settled) {
    settledTo = OptionalLong.of(settled.index());
  }

  /** Updates those of the loaded targets that have another index. */
  void tick(Set<UUID> loaded) {
    if (loaded.stream().noneMatch(this::isBehind) || host.clock().nowMs() < retryAtMs) {
      return;
    }
    try {
      for (TargetRegion target : host.cluster().targets(database)) {
        if (loaded.contains(target.id()) && isBehind(target.id())) {
          target.settle(source, settledTo.getAsLong());
          told.put(target.id(), settledTo.getAsLong());
        }
      }
    } catch (TargetUnavailableException e) {
      LOG.debug("The settled index of {} waits: {}", source, e.getMessage());
      retryAtMs = host.clock().nowMs() + RETRY_MS;
    }
  }

  private boolean isBehind(UUID target) {
    return settledTo.isPresent() && told.getOrDefault(target, -1L) != settledTo.getAsLong();
  }
}
