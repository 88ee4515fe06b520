package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.List;
import java.util.Optional;

/** A wish to change the cluster. Carries everything its decision needs besides image and time. */
public sealed interface Command
    permits WidenSelections,
        AddReceipt,
        BackupCommand,
        BalanceCommand,
        ContinuousQueryCommand,
        NodeCommand,
        CheckedRegistration,
        DatabaseCommand,
        CreateDefaultDatabase,
        DropEmptyLogs,
        FunctionCommand,
        JoinCommand,
        ManagementCommand,
        AcceptSettings,
        RaiseFeatureLevel,
        PendingDropCommand,
        PipeCommand,
        PipeSinkCommand,
        ProblemCommand,
        SavedViewCommand,
        RegionCommand,
        RemovalCommand,
        RightsCommand,
        RevokeSender,
        SaveSenders,
        KeepAccess,
        SetSpaceQuota,
        TemplateCommand,
        UserCommand {
  /**
   * Checks the wish against {@code image}.
   *
   * @param nowMs time of day for the records' time stamps
   * @return the facts to record; empty when nothing is to change
   * @throws StatusException the refusal, as the client is to see it
   */
  List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException;

  /** Returns the feature that every node must support before this command may be decided. */
  default Optional<Feature> requiredFeature() {
    return Optional.empty();
  }
}
