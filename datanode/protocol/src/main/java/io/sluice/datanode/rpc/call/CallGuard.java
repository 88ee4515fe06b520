package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What every call goes through: the login check, and that nothing is thrown at the client, which
 * would take it for a broken network and repeat the call for minutes.
 */
final class CallGuard {
  private static final Logger LOG = LoggerFactory.getLogger(CallGuard.class);

  private final ClientSession session;
  private final ClientConnection connection;

  CallGuard(ClientSession session, ClientConnection connection) {
    this.session = session;
    this.connection = connection;
  }

  /** The work of a call. */
  @FunctionalInterface
  interface Work<T> {
    T run() throws StatusException;
  }

  /** A call of the session {@code sessionId} that answers a status alone. */
  TSStatus status(String call, long sessionId, Work<TSStatus> work) {
    return answer(call, sessionId, work, status -> status);
  }

  /** The work of a call that has no result. */
  @FunctionalInterface
  interface Action {
    void run() throws StatusException;
  }

  /** Answers with success unless the action fails. */
  TSStatus action(String call, long sessionId, Action action) {
    return status(
        call,
        sessionId,
        () -> {
          action.run();
          return Answers.success();
        });
  }

  /** Answers a write. If the session has ended, its writer rejects the write and counts it. */
  TSStatus write(String call, long sessionId, Work<TSStatus> work) {
    return session.is(sessionId) ? open(call, work, status -> status) : notLoggedIn();
  }

  /** Answers a write whose status comes later. */
  CompletableFuture<TSStatus> writeLater(
      String call, long sessionId, Work<CompletableFuture<TSStatus>> work) {
    return session.is(sessionId)
        ? open(call, work, CompletableFuture::completedFuture).exceptionally(e -> failed(call, e))
        : CompletableFuture.completedFuture(notLoggedIn());
  }

  /**
   * @param refusal makes the call's answer of a status that is no success
   */
  <T> T answer(String call, long sessionId, Work<T> work, Function<TSStatus, T> refusal) {
    return session.is(sessionId) && session.current().checkOpen()
        ? open(call, work, refusal)
        : refusal.apply(notLoggedIn());
  }

  private static TSStatus notLoggedIn() {
    return Answers.of(
        StatusCode.NOT_LOGGED_IN, "not logged in, or the session has ended: log in again");
  }

  /** The same for calls that need no login. */
  <T> T open(String call, Work<T> work, Function<TSStatus, T> refusal) {
    try {
      requireDecoded(call);
      return work.run();
    } catch (StatusException e) {
      LOG.debug("{} of {} refused", call, connection.address(), e);
      return refusal.apply(Answers.refused(e));
    } catch (RuntimeException | Error e) {
      return refusal.apply(failed(call, e));
    }
  }

  private void requireDecoded(String call) throws StatusException {
    try {
      connection.requireDecoded();
    } catch (StatusException e) {
      if (call.startsWith("insert") && session.current() != null) {
        session.current().writer().reportMalformed(e);
      }
      throw e;
    }
  }

  private TSStatus failed(String call, Throwable e) {
    LOG.error("{} of {} failed", call, connection.address(), e);
    return Answers.of(StatusCode.INTERNAL_ERROR, "%s failed in this node: %s".formatted(call, e));
  }
}
