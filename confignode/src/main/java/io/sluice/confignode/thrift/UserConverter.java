package io.sluice.confignode.thrift;

import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.PathGrant;
import io.sluice.common.rpc.PrivilegesReq;
import io.sluice.common.rpc.RoleInfo;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.RightsCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.core.metadata.UserRights;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Users and roles in the words of {@code cluster.thrift}. */
public final class UserConverter {
  private UserConverter() {}

  static List<UserInfo> users(ClusterImage image) {
    return image.users().users().values().stream()
        .map(user -> user(user, image.users().rights().get(user.name())))
        .toList();
  }

  /** Returns the user's name and password verifier, without privileges. */
  public static UserInfo credentials(User user) {
    Verifier verifier = user.verifier();
    return new UserInfo(
        user.name(),
        buffer(verifier.salt()),
        verifier.iterations(),
        buffer(verifier.storedKey()),
        buffer(verifier.serverKey()));
  }

  /**
   * @param rights null for a user that is older than rights are
   */
  private static UserInfo user(User user, UserRights rights) {
    UserInfo info = credentials(user);
    return rights == null ? info : info.setGrants(grants(rights.own())).setRoles(rights.roles());
  }

  static List<RoleInfo> roles(ClusterImage image) {
    return image.users().roles().entrySet().stream()
        .map(role -> new RoleInfo(role.getKey(), grants(role.getValue())))
        .toList();
  }

  private static List<PathGrant> grants(Grants grants) {
    return grants.byPath().keySet().stream()
        .map(path -> new PathGrant(path, Set.copyOf(grants.names(path))))
        .toList();
  }

  /** GRANT or REVOKE. */
  @FunctionalInterface
  public interface PrivilegesChange {
    Command of(RightsCommand.Holder holder, Set<Privilege> privileges, List<String> paths);
  }

  /**
   * @throws StatusException when a privilege is not known here
   */
  public static Command command(PrivilegesReq req, PrivilegesChange change) throws StatusException {
    Set<Privilege> privileges = EnumSet.noneOf(Privilege.class);
    for (String name : req.getPrivileges()) {
      privileges.add(
          Privilege.named(name)
              .orElseThrow(
                  () ->
                      new StatusException(
                          StatusCode.NO_SUCH_PRIVILEGE, "No such privilege " + name)));
    }
    return change.of(
        new RightsCommand.Holder(req.getHolder(), req.isOfRole()),
        privileges.isEmpty() ? Privilege.ALL : privileges,
        req.getPaths());
  }

  /**
   * @throws IllegalArgumentException when it is not what a password is kept as
   */
  public static User user(UserInfo info) {
    return new User(
        info.getName(),
        new Verifier(
            SecretBytes.of(info.getSalt()),
            info.getIterations(),
            SecretBytes.of(info.getStoredKey()),
            SecretBytes.of(info.getServerKey())));
  }

  private static ByteBuffer buffer(SecretBytes secret) {
    return ByteBuffer.wrap(secret.toArray());
  }
}
