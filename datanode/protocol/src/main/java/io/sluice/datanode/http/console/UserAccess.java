package io.sluice.datanode.http.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.session.Session;
import java.util.function.BooleanSupplier;

/**
 * Tells a user what they may do, so that the console can hide the rest, and the unit of timestamps.
 * Thread-safe.
 */
public final class UserAccess {
  private final BooleanSupplier defaultRootPassword;

  /** Creates the endpoint, which asks {@code defaultRootPassword} with each request. */
  public UserAccess(BooleanSupplier defaultRootPassword) {
    this.defaultRootPassword = defaultRootPassword;
  }

  /** Returns the route. */
  public Route route() {
    return Route.authenticated(HttpMethod.GET, "/api/v1/access", this::read);
  }

  private Response read(Request request) throws StatusException {
    Session session = request.session();
    ObjectNode json = Json.object();
    ArrayNode privileges = json.putArray("privileges");
    for (Privilege privilege : Privilege.values()) {
      if (session.has(privilege)) {
        privileges.add(privilege.name());
      }
    }
    json.put("accountId", session.accountId());
    json.put("timestampPrecision", session.precision().word());
    // Other users would learn how to become root.
    if (session.has(Privilege.GRANT_USER_PRIVILEGE)) {
      json.put("defaultRootPassword", defaultRootPassword.getAsBoolean());
    }
    return Response.json(HttpResponseStatus.OK, json);
  }
}
