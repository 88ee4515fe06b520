package io.sluice.confignode;

import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.TtlRules;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.Pipe;
import java.util.List;

/**
 * Finds a cluster of 0.6.0 that frees delivered points and also receives pipes. It stops freeing
 * after the upgrade (ADR 123), and would reject the data of its edges once its disk is full.
 */
final class GatewayLockout {
  private GatewayLockout() {}

  /** Returns the step to take if such a cluster has freed a database that has no TTL. */
  static List<String> of(ClusterImage image) {
    if (image.senders().values().stream().allMatch(sender -> sender.retired())) {
      return List.of();
    }
    var ttls = new TtlRules(image.databases().ttlRules(), image.management().receivedTtlRules());
    for (Pipe pipe : image.pipes().pipes().values()) {
      for (Database database : image.databases().databases().values()) {
        if (frees(image, pipe)
            && pipe.scope().selection().overlapsDatabase(database.name())
            && ttls.of(database.name(), database.ttlMs()).shortestMs() == DatabaseTtl.FOREVER) {
          return List.of(
              ("This cluster receives pipes, so it will stop freeing delivered data. Set a TTL for"
                      + " %.48s, or keep everything with ALTER PIPESINK %.32s"
                      + " (free_delivered='false').")
                  .formatted(database.name(), pipe.sink()));
        }
      }
    }
    return List.of();
  }

  /** In 0.6.0, only a sink with the value true frees. */
  private static boolean frees(ClusterImage image, Pipe pipe) {
    return pipe.status() != Pipe.Status.DROP
        && FreeDelivered.of(image.pipes().sinks().get(pipe.sink()).options().link())
            == FreeDelivered.TRUE;
  }
}
