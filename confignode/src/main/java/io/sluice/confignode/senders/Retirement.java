package io.sluice.confignode.senders;

import io.sluice.common.config.Parameters;
import io.sluice.confignode.core.metadata.Pipe;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Hides the rows that have a successor. A hidden row returns if its sender is heard again. */
final class Retirement {
  private Retirement() {}

  /**
   * Retires a dropped pipe if its cluster has another pipe, and a disconnected sender if another
   * cluster with the same name first appeared after its last contact. Two clusters that were ever
   * in contact at the same time therefore never replace each other.
   */
  static void apply(Collection<TrackedSender> rows) {
    Map<UUID, Long> firstContactMs = new HashMap<>();
    for (TrackedSender row : rows) {
      firstContactMs.merge(row.profile().clusterId(), row.firstContactMs(), Math::min);
    }
    Set<UUID> withPipes = new HashSet<>();
    Map<String, Long> newestByName = new HashMap<>();
    for (TrackedSender row : rows) {
      if (!row.retired() && row.status() != Pipe.Status.DROP) {
        UUID cluster = row.profile().clusterId();
        withPipes.add(cluster);
        if (isChosen(row.profile().clusterName())) {
          newestByName.merge(row.profile().clusterName(), firstContactMs.get(cluster), Math::max);
        }
      }
    }
    for (TrackedSender row : rows) {
      UUID cluster = row.profile().clusterId();
      long newestMs = newestByName.getOrDefault(row.profile().clusterName(), Long.MIN_VALUE);
      // The second condition excludes the sender itself if the system clock has been set back.
      boolean replaced =
          newestMs > row.lastContactMs()
              && newestMs > firstContactMs.get(cluster)
              && row.disconnected();
      if (replaced || (row.status() == Pipe.Status.DROP && withPipes.contains(cluster))) {
        row.retire();
      }
    }
  }

  /**
   * Returns whether nothing contradicts that one cluster has taken the place of another. Unlike
   * {@link #apply}, this does not wait until the connections of a dead sender have timed out.
   */
  static boolean mayBeReplaced(Collection<TrackedSender> earlier, Collection<TrackedSender> later) {
    return !earlier.isEmpty()
        && earlier.stream().allMatch(row -> row.retired() || precedes(row, later));
  }

  private static boolean precedes(TrackedSender row, Collection<TrackedSender> later) {
    String name = row.profile().clusterName();
    // A sender has no name until its first heartbeat, which its first data can overtake.
    return isChosen(name)
        && later.stream()
            .allMatch(
                other ->
                    other.firstContactMs() > row.lastContactMs()
                        && (other.profile().clusterName().isEmpty()
                            || other.profile().clusterName().equals(name)));
  }

  private static boolean isChosen(String name) {
    return !name.isEmpty() && !name.equals(Parameters.CLUSTER_NAME.defaultText());
  }
}
