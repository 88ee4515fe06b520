package io.sluice.sync.sender.config;

import io.sluice.common.sync.DeliveredDrop;
import java.util.List;
import java.util.UUID;

/** The drops that pipes repeat for a receiver that has lost them (ADR 78). Thread-safe. */
@FunctionalInterface
public interface RepeatableDrops {
  /** Returns the drops of a pipe, the oldest first. Does not block. */
  List<Drop> of(long pipeNumber);

  /** A drop, and the regions of later databases that can have the same series. */
  record Drop(DeliveredDrop delivered, List<UUID> successors) {}
}
