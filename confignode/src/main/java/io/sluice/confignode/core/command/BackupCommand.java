package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.List;
import java.util.Optional;

/** A step of the scheduled backups. */
public sealed interface BackupCommand extends Command {
  /** Returns the state after this step. */
  BackupsImage apply(BackupsImage before, long nowMs);

  @Override
  default Optional<Feature> requiredFeature() {
    return Optional.of(Feature.SCHEDULED_BACKUPS);
  }

  @Override
  default List<MetadataRecord> decide(ClusterImage image, long nowMs) {
    BackupsImage after = apply(image.backups(), nowMs);
    return after.equals(image.backups())
        ? List.of()
        : List.of(new MetadataRecord.BackupsSet(after));
  }

  /**
   * Switches the schedule on, and leaves a round unfinished.
   *
   * @param attempts whether the copies begin now. They get a new round, so that the backup counts
   *     for all that was delivered during earlier attempts.
   */
  record Begin(boolean attempts) implements BackupCommand {
    @Override
    public BackupsImage apply(BackupsImage before, long nowMs) {
      return new BackupsImage(
          before.restore(),
          before.isScheduled() ? before.sinceMs() : Math.max(1, nowMs),
          attempts || before.begun() == before.completed() ? before.begun() + 1 : before.begun(),
          before.last(),
          before.failure());
    }
  }

  /** Ends the round, unless the backup belongs to an earlier one. */
  record Complete(BackupsImage.Completed backup) implements BackupCommand {
    @Override
    public BackupsImage apply(BackupsImage before, long nowMs) {
      return backup.round() == before.begun()
          ? new BackupsImage(
              before.restore(), before.sinceMs(), before.begun(), Optional.of(backup), "")
          : before;
    }
  }

  /** Records why an attempt has failed. */
  record Fail(String reason) implements BackupCommand {
    @Override
    public BackupsImage apply(BackupsImage before, long nowMs) {
      return new BackupsImage(
          before.restore(), before.sinceMs(), before.begun(), before.last(), reason);
    }
  }

  /** Switches the schedule off. */
  record Stop() implements BackupCommand {
    @Override
    public BackupsImage apply(BackupsImage before, long nowMs) {
      return new BackupsImage(before.restore(), 0, before.begun(), before.last(), "");
    }
  }
}
