package io.sluice.common.net;

import io.sluice.common.rpc.Endpoint;
import io.sluice.common.thread.Lane;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.thrift.TServiceClient;
import org.apache.thrift.TServiceClientFactory;

/**
 * Both ends of the question whether a peer can connect to this node. A firewall or a DNS outage may
 * spare existing connections, so both ends open new ones. If no node can, none gets a negative
 * answer. Thread-safe.
 */
public final class CallBacks<C extends TServiceClient> implements AutoCloseable {
  private static final int TIMEOUT_MS = 1_000;
  private static final int QUESTIONS_MAX = 16;

  private final InternalClients<C> asking;
  private final InternalClients<C> calling;
  private final Lane questions = Lane.of("call-back", QUESTIONS_MAX, Lane.UNLIMITED);

  public CallBacks(TServiceClientFactory<C> factory, NodeTls tls) {
    this.asking = new InternalClients<>(factory, tls, TIMEOUT_MS, 3 * TIMEOUT_MS);
    this.calling = new InternalClients<>(factory, tls, TIMEOUT_MS, TIMEOUT_MS);
  }

  /**
   * Asks a peer to call back. The result is empty if it does not answer, and true if it is too old
   * for the question.
   */
  public CompletableFuture<Optional<Boolean>> ask(
      Endpoint peer, InternalClients.Call<C, Boolean> question) {
    var answer = new CompletableFuture<Optional<Boolean>>();
    questions.offer(
        () -> {
          try {
            answer.complete(Optional.of(asking.callIfReachable(peer, question)));
          } catch (TException | RuntimeException e) {
            boolean older =
                e instanceof TApplicationException call
                    && call.getType() == TApplicationException.UNKNOWN_METHOD;
            answer.complete(older ? Optional.of(true) : Optional.empty());
          }
        });
    return answer;
  }

  /** Returns whether a node answers on a new connection. Blocks. */
  public boolean reaches(Endpoint node, InternalClients.Call<C, ?> call) {
    try {
      calling.callIfReachable(node, call);
      return true;
    } catch (TException unanswered) {
      return false;
    }
  }

  @Override
  public void close() {
    questions.shutdownNow();
    asking.close();
    calling.close();
  }
}
