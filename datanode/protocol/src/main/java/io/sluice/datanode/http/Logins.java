package io.sluice.datanode.http;

import io.sluice.datanode.session.Session;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs the logins of each client address one at a time. Checking a wrong password is slow, and this
 * keeps a misconfigured client from occupying more than one thread. Thread-safe.
 */
final class Logins {
  private final Authenticator authenticator;
  private final Executor threads;

  /** The last login in the queue of each address. */
  private final Map<String, CompletableFuture<Session>> queues = new ConcurrentHashMap<>();

  Logins(Authenticator authenticator, Executor threads) {
    this.authenticator = authenticator;
    this.threads = threads;
  }

  /** Returns the session, or fails with what the authenticator has thrown. */
  CompletableFuture<Session> logIn(RequestHead head) {
    CompletableFuture<Session> login = new CompletableFuture<>();
    CompletableFuture<Session> previous = queues.put(head.address(), login);
    Runnable start = () -> start(head, login);
    if (previous == null) {
      start.run();
    } else {
      var unused = previous.whenComplete((session, failure) -> start.run());
    }
    return login;
  }

  private void start(RequestHead head, CompletableFuture<Session> login) {
    try {
      threads.execute(() -> run(head, login));
    } catch (RejectedExecutionException e) {
      queues.remove(head.address(), login);
      login.completeExceptionally(HttpException.overloaded("Too many logins wait. Retry later."));
    }
  }

  private void run(RequestHead head, CompletableFuture<Session> login) {
    try {
      login.complete(authenticator.logIn(head));
    } catch (Throwable e) {
      login.completeExceptionally(e);
    } finally {
      queues.remove(head.address(), login);
    }
  }
}
