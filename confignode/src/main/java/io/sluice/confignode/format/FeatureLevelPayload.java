package io.sluice.confignode.format;

import io.sluice.common.feature.FeatureLevels;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.UserRights;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * The encoding of the cluster feature level.
 *
 * <p>At level 2 the cluster may include ConfigNodes of 0.2.0, which stop at an unknown record type.
 * That level is therefore written as the empty rights of the user with the empty name, who cannot
 * exist. Version 0.2.0 accepts this record and keeps it in its snapshots; 0.1.0 stops at it.
 */
final class FeatureLevelPayload {
  static final int FEATURE_LEVEL_SET = 18;

  private static final MetadataRecord.UserRightsSet LEVEL_2 =
      new MetadataRecord.UserRightsSet("", UserRights.NONE);

  private FeatureLevelPayload() {}

  static int type(MetadataRecord.FeatureLevelSet set) {
    return set.level() == FeatureLevels.OF_0_2_0 ? UserPayload.USER_RIGHTS_SET : FEATURE_LEVEL_SET;
  }

  static void write(DataOutput out, MetadataRecord.FeatureLevelSet set) throws IOException {
    if (type(set) == FEATURE_LEVEL_SET) {
      out.writeInt(set.level());
    } else {
      RecordPayload.write(out, LEVEL_2);
    }
  }

  static MetadataRecord read(DataInput in) throws IOException {
    int level = in.readInt();
    if (level > FeatureLevels.SUPPORTED) {
      throw new NewerFormatException(
          "the cluster feature level is "
              + level
              + ", but this version supports at most "
              + FeatureLevels.SUPPORTED
              + ": upgrade this ConfigNode");
    }
    return new MetadataRecord.FeatureLevelSet(level);
  }

  /** Returns the feature level that a record of type 33 stands for, or else the record itself. */
  static MetadataRecord levelOr(MetadataRecord rights) {
    return LEVEL_2.equals(rights)
        ? new MetadataRecord.FeatureLevelSet(FeatureLevels.OF_0_2_0)
        : rights;
  }
}
