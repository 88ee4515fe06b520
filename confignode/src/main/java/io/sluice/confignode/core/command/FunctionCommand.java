package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.List;
import java.util.Optional;

/** Wishes about functions of users. Whether there is such a class, the DataNode has looked. */
public sealed interface FunctionCommand extends Command {
  /** All of them are in every DataNode's catalog. */
  int FUNCTIONS_MAX = 1_000;

  /**
   * @param name in upper case
   */
  record CreateFunction(String name, String className) implements FunctionCommand {

    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(Feature.USER_FUNCTIONS);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (image.functions().containsKey(name)) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            "Failed to create UDF [%s], the same name UDF has been created".formatted(name));
      }
      if (image.functions().size() >= FUNCTIONS_MAX) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "The limit of " + FUNCTIONS_MAX + " functions is reached. Drop one first.");
      }
      return List.of(new MetadataRecord.FunctionSet(name, className));
    }
  }

  /**
   * @param name in upper case
   */
  record DropFunction(String name) implements FunctionCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (!image.functions().containsKey(name)) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            "Failed to drop UDF [%s], this UDF has not been created".formatted(name));
      }
      return List.of(new MetadataRecord.FunctionGone(name));
    }
  }
}
