package io.sluice.datanode.mqtt;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Session;
import java.time.ZoneOffset;

/** The result of a login. Exactly one of the components is null. */
record Login(Session session, StatusException failure) {
  /** Checks the password, which blocks. */
  static Login attempt(MqttContext context, String user, String password, String address) {
    try {
      return new Login(context.sessions().logIn(user, password, address, ZoneOffset.UTC), null);
    } catch (StatusException e) {
      context.sessions().writeProblems().refusedPublisher(address, e.code());
      return new Login(null, e);
    }
  }

  /** Opens a session without a password, for a user whom the node's configuration names. */
  static Login configured(MqttContext context, String user, String address) {
    try {
      return new Login(context.sessions().actAs(user, address), null);
    } catch (StatusException e) {
      return new Login(null, e);
    }
  }
}
