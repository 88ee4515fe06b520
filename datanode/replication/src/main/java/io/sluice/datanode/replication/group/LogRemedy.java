package io.sluice.datanode.replication.group;

import io.sluice.storage.region.store.RegionFolder;
import java.nio.file.Path;

/** Tells the operator what to do when a log and its regions contradict each other. */
public final class LogRemedy {
  private LogRemedy() {}

  /** Returns the sentences that follow the description of the damage. */
  public static String of(Path logFolder) {
    return "If the other replicas have a quorum, this replica is replaced automatically. Otherwise"
        + " restore raft/ and regions/ from the same backup, or accept the loss: on one DataNode"
        + " only, create the empty file "
        + new RegionFolder(logFolder).resetSignal()
        + " and restart. See docs/operate/recovery.md.";
  }
}
