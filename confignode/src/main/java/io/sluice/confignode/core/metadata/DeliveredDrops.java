package io.sluice.confignode.core.metadata;

import io.sluice.common.sync.DeliveredDrop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The drops that pipes have delivered, and can repeat for a restored receiver (ADR 78).
 *
 * @param drops by pipe number and then by region ID
 */
public record DeliveredDrops(List<DeliveredDrop> drops) {
  static final DeliveredDrops NONE = new DeliveredDrops(List.of());

  /** The limit of the regions for one pipe, which lists them on each heartbeat connection. */
  public static final int REGIONS_MAX = 128;

  /** The limit of the contents for one pipe. */
  public static final int BYTES_MAX = 1 << 20;

  public DeliveredDrops {
    drops = List.copyOf(drops);
  }

  /** Returns whether a drop is needed, either to be repeated or as the successor of one that is. */
  public boolean needs(DeliveredDrop drop) {
    return drop.content().length() > 0
        || drops.stream()
            .anyMatch(
                earlier ->
                    earlier.pipeNumber() == drop.pipeNumber()
                        && earlier.precedes(drop.regionId(), drop.database(), drop.createdAtMs()));
  }

  /** Adds a drop. The oldest regions make room, so that a drop never outlasts its successors. */
  DeliveredDrops with(DeliveredDrop added) {
    List<DeliveredDrop> all = new ArrayList<>(drops);
    all.add(added);
    all.sort(
        Comparator.comparingLong(DeliveredDrop::pipeNumber)
            .thenComparingInt(DeliveredDrop::regionId));
    int regions = 0;
    long bytes = 0;
    for (int i = all.size() - 1; i >= 0; i--) {
      if (all.get(i).pipeNumber() == added.pipeNumber()) {
        regions++;
        bytes += all.get(i).content().length();
        if (regions > REGIONS_MAX || bytes > BYTES_MAX) {
          all.remove(i);
        }
      }
    }
    return new DeliveredDrops(all);
  }

  /** Removes the drops of pipes that have been dropped. */
  DeliveredDrops ofExisting(PipesImage pipes) {
    return new DeliveredDrops(
        drops.stream()
            .filter(
                drop -> {
                  Pipe pipe = pipes.pipes().get(drop.pipeNumber());
                  return pipe != null && pipe.status() != Pipe.Status.DROP;
                })
            .toList());
  }
}
