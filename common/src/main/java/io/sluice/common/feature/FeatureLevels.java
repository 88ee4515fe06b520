package io.sluice.common.feature;

import io.sluice.common.rpc.HeartbeatResp;
import io.sluice.common.rpc.IdentityResp;
import java.util.List;

/** The feature levels, and how to tell which one a node supports. */
public final class FeatureLevels {
  /** The version that introduced each level, starting with level 1. */
  private static final List<String> VERSIONS =
      List.of("0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0");

  /** Stands for the level of a node that has not answered yet. */
  public static final int UNKNOWN = 0;

  public static final int OF_0_1_0 = 1;

  /** The last level whose nodes do not report a level. */
  public static final int OF_0_2_0 = 2;

  /** The highest level that this build supports. */
  public static final int SUPPORTED = VERSIONS.size();

  private FeatureLevels() {}

  /** Returns the version that introduced a level. */
  public static String version(int level) {
    return level <= SUPPORTED ? VERSIONS.get(level - 1) : "newer than " + version(SUPPORTED);
  }

  /** Returns the highest level that a DataNode supports. */
  public static int supportedBy(HeartbeatResp dataNode) {
    return dataNode.isSetFeatureLevel()
        ? dataNode.getFeatureLevel()
        : inferred(dataNode.isSharedLogs());
  }

  /** Returns the highest level that a ConfigNode supports. */
  public static int supportedBy(IdentityResp configNode) {
    return configNode.isSetFeatureLevel()
        ? configNode.getFeatureLevel()
        : inferred(configNode.isSharedLogs());
  }

  private static int inferred(boolean supportsSharedLogs) {
    return supportsSharedLogs ? OF_0_2_0 : OF_0_1_0;
  }
}
