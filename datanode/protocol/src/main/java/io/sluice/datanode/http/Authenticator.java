package io.sluice.datanode.http;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Session;

/** Opens the session for one request. It may block, and it must be thread-safe. */
@FunctionalInterface
public interface Authenticator {
  /** Returns a new session, which the server closes when the handler has returned. */
  Session logIn(RequestHead head) throws HttpException, StatusException;
}
