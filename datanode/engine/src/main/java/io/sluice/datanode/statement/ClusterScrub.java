package io.sluice.datanode.statement;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.internal.client.ScrubbedCluster;
import io.sluice.datanode.task.TaskProgress;
import java.util.Collection;
import java.util.List;

/** Scrubs the cluster's regions, see {@link ScrubbedCluster#scrub}. */
@FunctionalInterface
public interface ClusterScrub {
  List<ScrubbedCluster.Replica> scrub(
      Collection<Integer> regions, boolean onlyHere, TaskProgress task) throws StatusException;
}
