package io.sluice.confignode.senders;

import io.sluice.common.config.Parameters;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Sender;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;

/** Hides the rows that have a successor. A hidden row returns if its sender is heard again. */
final class Retirement {
  private Retirement() {}

  /** What a replacement takes over from a box. A clone keeps at most the name. */
  private record Site(String name, String prefix) {
    static Site of(TrackedSender row) {
      return new Site(row.profile().clusterName(), row.profile().prefix());
    }
  }

  /**
   * Retires the rows of replaced boxes and pipes. A successor must first appear after the last
   * contact of a row, so two senders that were ever in contact at the same time never replace each
   * other. Only a pipe that is known to be dropped is retired in favor of any other pipe of its
   * cluster. An enrolled box is replaced only by a join.
   *
   * @param handOver receives each row and its successor before the row is retired
   */
  static void apply(
      Collection<TrackedSender> rows,
      Set<UUID> enrolled,
      BiConsumer<TrackedSender, TrackedSender> handOver) {
    Map<UUID, Long> firstContactMs = new HashMap<>();
    for (TrackedSender row : rows) {
      firstContactMs.merge(row.profile().clusterId(), row.firstContactMs(), Math::min);
    }
    Map<UUID, TrackedSender> newestPipes = new HashMap<>();
    Map<Site, TrackedSender> newestBySite = new HashMap<>();
    ToLongFunction<TrackedSender> appearedMs = row -> firstContactMs.get(row.profile().clusterId());
    for (TrackedSender row : rows) {
      if (!row.retired() && row.status() != Pipe.Status.DROP && !row.profile().isWaitingCopy()) {
        UUID cluster = row.profile().clusterId();
        newestPipes.merge(cluster, row, Retirement::newer);
        if (row.status() == Pipe.Status.RUNNING && isChosen(row.profile().clusterName())) {
          newestBySite.merge(
              Site.of(row), row, BinaryOperator.maxBy(Comparator.comparingLong(appearedMs)));
        }
      }
    }
    for (TrackedSender row : rows) {
      UUID cluster = row.profile().clusterId();
      TrackedSender newest = newestBySite.get(Site.of(row));
      long newestMs = newest == null ? Long.MIN_VALUE : appearedMs.applyAsLong(newest);
      // The second condition excludes the sender itself if the system clock has been set back.
      boolean replaced =
          newestMs > row.lastContactMs()
              && newestMs > firstContactMs.get(cluster)
              && row.disconnected()
              && !enrolled.contains(cluster);
      if (!row.retired() && (replaced || givesWayTo(row, newestPipes.get(cluster)))) {
        handOver.accept(row, replaced ? newest : newestPipes.get(cluster));
        row.retire();
      }
    }
  }

  private static TrackedSender newer(TrackedSender one, TrackedSender other) {
    return one.profile().pipeNumber() > other.profile().pipeNumber() ? one : other;
  }

  /**
   * A drop is never reported if, for example, the pipe's credentials were revoked before it. Nor
   * does a waiting copy report that it was switched off or got a new identity.
   */
  private static boolean givesWayTo(TrackedSender row, TrackedSender newest) {
    return newest != null
        && (row.status() == Pipe.Status.DROP
            || (row.state() == Sender.State.SILENT && row.profile().isWaitingCopy())
            || (row.state() == Sender.State.SILENT
                && newest.profile().pipeNumber() > row.profile().pipeNumber()
                && newest.firstContactMs() > row.lastContactMs()));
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

  static boolean isChosen(String name) {
    return !name.isEmpty() && !name.equals(Parameters.CLUSTER_NAME.defaultText());
  }
}
