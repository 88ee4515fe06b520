package io.sluice.confignode;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.InternalServer;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.RegisterConfigNodeReq;
import io.sluice.common.rpc.RegisterDataNodeReq;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.TlsFailure;
import io.sluice.confignode.thrift.ImageConverter;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.thrift.TException;
import org.apache.thrift.transport.TTransportException;

/**
 * Keeps a ConfigNode that has lost its directory from creating a second cluster. The nodes of a
 * cluster keep calling a missing ConfigNode, so the founder listens for such calls while it starts.
 * Calls of new nodes wait meanwhile. Thread-safe.
 */
final class Founding implements InvocationHandler {
  /** ConfigNodes call a missing member four times a second. */
  private static final long LISTEN_MS = 750;

  /** The first TLS handshake of a process is slow, and so is the first call. */
  private static final int HANDSHAKE_MS = 3_000;

  private static final int CONNECT_MS_MAX = 1_000;
  private static final long POLL_MS = 20;

  private final Backoff listening = Backoff.within(MonotonicClock.SYSTEM, LISTEN_MS, POLL_MS);
  private final CompletableFuture<ConfigNodeService.Iface> founded = new CompletableFuture<>();
  private volatile boolean expected;

  /**
   * Returns those of the ConfigNodes that belong to a cluster already. Blocks.
   *
   * @throws IOException if one of them has another secret
   */
  static List<HostPort> existing(List<HostPort> nodes, NodeTls tls) throws IOException {
    try (var clients =
        new InternalClients<>(
            new ConfigNodeService.Client.Factory(), tls, CONNECT_MS_MAX, HANDSHAKE_MS)) {
      List<HostPort> found = new ArrayList<>();
      for (HostPort node : nodes) {
        if (hasCluster(clients, node)) {
          found.add(node);
        }
      }
      return found;
    }
  }

  private static boolean hasCluster(
      InternalClients<ConfigNodeService.Client> clients, HostPort node) throws IOException {
    try {
      return !clients
          .call(ImageConverter.endpoint(node), client -> client.identify())
          .getClusterId()
          .isEmpty();
    } catch (TException unanswered) {
      if (TlsFailure.isRefusal(unanswered)) {
        throw new IOException(
            "A ConfigNode answers at %s, so no second cluster is created. This node cannot join it, because %s."
                .formatted(node, TlsFailure.reason(unanswered)),
            unanswered);
      }
      return false;
    }
  }

  /** Returns the service for the time until {@link #complete}. */
  ConfigNodeService.Iface service() {
    return (ConfigNodeService.Iface)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ConfigNodeService.Iface.class}, this);
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments)
      throws ReflectiveOperationException, TTransportException {
    if (!isFromNewNode(arguments)) {
      expected = true;
    }
    try {
      return method.invoke(founded.get(), arguments);
    } catch (InterruptedException | ExecutionException closing) {
      throw new TTransportException(TTransportException.END_OF_FILE, closing);
    }
  }

  /** A new node registers before it makes any other call. */
  private static boolean isFromNewNode(Object[] arguments) {
    Object request = arguments == null ? null : arguments[0];
    return (request instanceof RegisterDataNodeReq data && !data.isSetClusterId())
        || (request instanceof RegisterConfigNodeReq config && !config.isSetClusterId());
  }

  /**
   * Returns whether another cluster expects a ConfigNode at this address. Blocks until it has
   * listened long enough.
   */
  boolean isExpectedByOthers(InternalServer port) throws InterruptedException {
    // If the secret was lost with the directory, the calls of the cluster are refused.
    BooleanSupplier heard = () -> expected || port.wasCalledByStranger();
    return listening.await(heard)
        || (port.wasCalled()
            && Backoff.within(MonotonicClock.SYSTEM, HANDSHAKE_MS, POLL_MS).await(heard));
  }

  /** Passes the waiting calls, and all later ones, to the handler. */
  void complete(ConfigNodeService.Iface handler) {
    founded.complete(handler);
  }
}
