package io.sluice.datanode.join;

import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusException;
import io.sluice.sql.statement.RightsStatement;
import io.sluice.sql.statement.Secret;
import io.sluice.sql.statement.UserStatement;
import java.util.List;

/**
 * The user of a box that can only write.
 *
 * @param password empty if no user is to be created
 */
record SensorUser(OwnCluster cluster, String password) {
  static final String NAME = "sensors";

  /**
   * Leaves an existing user alone, unless an interrupted attempt with this password has created it.
   */
  void create() throws StatusException {
    if (password.isEmpty()) {
      return;
    }
    if (cluster.catalog().user(NAME).isEmpty()) {
      cluster.execute(new UserStatement.Create(NAME, new Secret(password)));
    }
    UserInfo user = cluster.catalog().user(NAME).orElseThrow();
    if ((user.isSetGrants() && user.getGrantsSize() > 0) || !hasPassword()) {
      return;
    }
    var holder = new RightsStatement.Holder(NAME, false);
    List<List<String>> everywhere = List.of(List.of("root", "**"));
    if (!user.isSetGrants()) {
      // With new_users_have_all_privileges=true, the user starts with nearly all privileges.
      cluster.execute(new RightsStatement.RevokeOn(holder, List.of("ALL"), everywhere));
    }
    cluster.execute(new RightsStatement.Grant(holder, List.of("INSERT_TIMESERIES"), everywhere));
  }

  boolean hasPassword() {
    return !password.isEmpty() && cluster.hasPassword(NAME, password);
  }
}
