package io.sluice.sync.sender.net;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.sluice.common.thread.Lane;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Resolves host names on workers, because a silent name server blocks its caller for many seconds.
 * All connections that want a name at the same time share one look-up. Thread-safe.
 */
final class HostLookups extends AddressResolverGroup<InetSocketAddress> {
  static final HostLookups SYSTEM =
      new HostLookups(InetAddress::getByName, Lane.of("sync-lookup", 8, Lane.UNLIMITED));

  private final NameService names;
  private final Executor workers;
  private final Map<String, List<Promise<InetAddress>>> waiting = new HashMap<>();

  /** A blocking look-up. */
  interface NameService {
    InetAddress lookUp(String host) throws UnknownHostException;
  }

  HostLookups(NameService names, Executor workers) {
    this.names = names;
    this.workers = workers;
  }

  @Override
  protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
    return new InetNameResolver(loop) {
      @Override
      protected void doResolve(String host, Promise<InetAddress> result) {
        request(host, result);
      }

      @Override
      protected void doResolveAll(String host, Promise<List<InetAddress>> result) {
        throw new UnsupportedOperationException("a connection needs only one address");
      }
    }.asAddressResolver();
  }

  private synchronized void request(String host, Promise<InetAddress> result) {
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
    if (literal != null) {
      result.trySuccess(literal);
      return;
    }
    List<Promise<InetAddress>> results = waiting.computeIfAbsent(host, any -> new ArrayList<>());
    results.add(result);
    if (results.size() == 1) {
      workers.execute(() -> lookUp(host));
    }
  }

  private void lookUp(String host) {
    try {
      InetAddress address = names.lookUp(host);
      take(host).forEach(result -> result.trySuccess(address));
    } catch (UnknownHostException | RuntimeException e) {
      take(host).forEach(result -> result.tryFailure(e));
    }
  }

  private synchronized List<Promise<InetAddress>> take(String host) {
    return waiting.remove(host);
  }
}
