package io.sluice.confignode;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.User;
import java.util.Map;
import java.util.Optional;

/**
 * Before 0.7.0, root had the password {@code root} until somebody set one. No node has recorded who
 * logs in with it, so any sensor may.
 */
final class RootLockout {
  private RootLockout() {}

  /**
   * Returns the step that must precede the upgrade, if there is one.
   *
   * @param withDataNode whether the environment is also that of a DataNode, which applies it
   */
  static Optional<String> of(
      ClusterImage image, boolean withDataNode, Map<String, String> environment) {
    if (image.users().users().containsKey(User.ROOT)
        || Boolean.parseBoolean(environment.get("SLUICE_GENERATE_ROOT_PASSWORD"))
        || (withDataNode && !environment.getOrDefault("SLUICE_ROOT_PASSWORD", "").isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        "Sensors that log in as root/root would be locked out. Give them another user, and set"
            + " the variable SLUICE_GENERATE_ROOT_PASSWORD=true (Debian: in /etc/sluice/box.env)."
            + " To keep root/root, set SLUICE_ROOT_PASSWORD=root"
            + (withDataNode ? "." : " at a DataNode and restart it."));
  }
}
