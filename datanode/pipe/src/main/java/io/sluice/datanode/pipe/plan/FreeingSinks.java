package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.FreeDelivered;
import io.sluice.datanode.pipe.plan.FreeingObstacle.Cause;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Decides on which sinks a cluster may rely when it frees points (ADR 123). Performs no I/O.
 *
 * <p>A sender may free what it has delivered here, so a cluster with senders frees nothing. The
 * exception is a sender that is also the receiver of a sink with {@code free_delivered='true'}.
 * {@link DeliveredPoints} keeps the series that come from there.
 *
 * @param sinks those that have a pipe; at least one
 * @param senders the clusters that send here, unless they are unknown
 */
public record FreeingSinks(List<Sink> sinks, Optional<Set<UUID>> senders) {
  /** A sink, and the cluster that has last answered at its address. */
  public record Sink(String name, FreeDelivered value, Optional<UUID> receiver) {}

  /** Returns why the cluster frees nothing at all. */
  public Optional<FreeingObstacle> obstacle() {
    if (sinks.stream().allMatch(sink -> sink.value == FreeDelivered.FALSE)) {
      return Optional.of(Cause.TURNED_OFF.of(sinks.get(0).name));
    } else if (senders.isEmpty()) {
      return Optional.of(Cause.SENDERS_UNKNOWN.of(""));
    } else if (senders.get().size() > FreeDelivered.SENDERS_MAX
        || senders.get().stream().anyMatch(sender -> sinksTo(sender).isEmpty())) {
      return Optional.of(Cause.RECEIVES_PIPES.of(""));
    }
    return senders.get().stream()
        .map(this::sinksTo)
        .filter(back -> back.stream().noneMatch(sink -> sink.value == FreeDelivered.TRUE))
        .findFirst()
        .map(back -> Cause.TWO_WAY.of(back.get(0).name));
  }

  private List<Sink> sinksTo(UUID cluster) {
    return sinks.stream().filter(sink -> sink.receiver.equals(Optional.of(cluster))).toList();
  }
}
