package io.sluice.datanode.internal.message;

import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The receiving side's rows of SHOW PIPES: many checkpoints (one per region of the sender) become
 * one row per sending cluster, pipe, address and database. Pure.
 */
public final class ReceivedPipeRows {
  private static final Comparator<ReceivedPipe> BY_CREATION =
      Comparator.comparingLong(ReceivedPipe::getCreatedAtMs)
          .thenComparing(ReceivedPipe::getName)
          .thenComparing(ReceivedPipe::getSenderAddress)
          .thenComparing(ReceivedPipe::getDatabase);

  private ReceivedPipeRows() {}

  private record Key(String name, String senderAddress, String clusterId, String database) {}

  /**
   * @param refused whether that sender is not let in any more: a pipe that it runs is in trouble
   */
  static ReceivedPipe of(SourceCheckpoint checkpoint, boolean refused) {
    SourceCheckpoint.PipeFacts pipe = checkpoint.pipe();
    ReceivedPipe row =
        new ReceivedPipe(
                pipe.name(),
                pipe.createdAtMs(),
                pipe.senderAddress(),
                pipe.running() ? PipeStatus.RUNNING : PipeStatus.STOP,
                pipe.database(),
                refused && pipe.running() ? PipeHealth.ERROR : PipeHealth.NORMAL)
            .setNumber(checkpoint.pipeNumber())
            .setClusterId(checkpoint.source().clusterId().toString());
    return pipe.subject().isEmpty() ? row : row.setSubject(pipe.subject());
  }

  /**
   * One row per pipe, by creation time. Of a pipe that was re-created only the younger counts; a
   * pipe runs while any of its senders does, and is as ill as the worst.
   */
  public static List<ReceivedPipe> merge(Collection<ReceivedPipe> rows) {
    // DataNodes of 0.1.0 and 0.2.0 do not report cluster ids.
    boolean allIdentified = rows.stream().allMatch(ReceivedPipe::isSetClusterId);
    Map<Key, ReceivedPipe> merged = new LinkedHashMap<>();
    for (ReceivedPipe row : rows) {
      String clusterId = allIdentified ? row.getClusterId() : "";
      Key key = new Key(row.getName(), row.getSenderAddress(), clusterId, row.getDatabase());
      merged.merge(key, row, ReceivedPipeRows::merge);
    }
    List<ReceivedPipe> sorted = new ArrayList<>(merged.values());
    sorted.sort(BY_CREATION);
    return sorted;
  }

  private static ReceivedPipe merge(ReceivedPipe one, ReceivedPipe other) {
    if (one.getNumber() != other.getNumber()) { // not by time: the sender's clock may be set back
      return one.getNumber() > other.getNumber() ? one : other;
    }
    ReceivedPipe both = new ReceivedPipe(one);
    if (other.getStatus() == PipeStatus.RUNNING) {
      both.setStatus(PipeStatus.RUNNING);
    }
    if (other.getHealth().getValue() > one.getHealth().getValue()) {
      both.setHealth(other.getHealth());
    }
    return both;
  }

  /**
   * Rows of the checkpoints in the regions led here. Of a refused sender also those in the others:
   * only the node that it calls may know.
   */
  public static List<ReceivedPipe> here(
      LocalRegions regions, Predicate<SourceCheckpoint.PipeFacts> refused) {
    List<ReceivedPipe> rows = new ArrayList<>();
    for (LocalRegion region : regions.all()) {
      if (region.image().droppedIndex() == 0) {
        boolean leads = region.leads();
        for (SourceCheckpoint checkpoint : region.image().checkpoints().values()) {
          boolean isRefused = refused.test(checkpoint.pipe());
          if (leads || isRefused) {
            rows.add(of(checkpoint, isRefused));
          }
        }
      }
    }
    return merge(rows);
  }
}
