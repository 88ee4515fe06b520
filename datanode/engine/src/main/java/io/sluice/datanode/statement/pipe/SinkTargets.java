package io.sluice.datanode.statement.pipe;

import io.sluice.common.config.HostPort;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.HttpProxy;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.sync.sender.config.SinkTarget;
import java.util.Optional;

/** Derives how a sink reaches its receiver, before and after a statement. */
public final class SinkTargets {
  private SinkTargets() {}

  /** Returns how a sink reaches its receiver now. */
  public static SinkTarget of(PipeSinkInfo sink) {
    return new SinkTarget(
        sink.getName(),
        new HostPort(sink.getHost(), sink.getPort()),
        Optional.ofNullable(sink.getTrustStore()),
        LinkPolicy.ofValidated(new LinkAttributes(sink.getLinkAttributes())));
  }

  /**
   * Applies the attributes of a statement to a sink.
   *
   * @throws StatusException if a link attribute is invalid, alone or together with those that the
   *     sink has
   */
  static SinkTarget after(SinkAttributes given, PipeSinkInfo sink) throws StatusException {
    var address =
        new HostPort(
            given.get(SinkAttribute.HOST).orElse(sink.getHost()),
            given.get(SinkAttribute.PORT).map(Integer::valueOf).orElse(sink.getPort()));
    try {
      return new SinkTarget(
          sink.getName(),
          address,
          trustStoreAfter(given, sink),
          LinkPolicy.of(new LinkAttributes(sink.getLinkAttributes()).with(given.link())));
    } catch (IllegalArgumentException e) {
      throw SinkAttributes.refused(e.getMessage());
    }
  }

  private static Optional<String> trustStoreAfter(SinkAttributes given, PipeSinkInfo sink) {
    Optional<String> tls = given.get(SinkAttribute.SSL);
    return tls.isEmpty()
        ? Optional.ofNullable(sink.getTrustStore())
        : tls.filter(Boolean::parseBoolean)
            .map(on -> given.get(SinkAttribute.TRUST_STORE_PATH).orElse(""));
  }

  /** Returns whether different servers may answer the two. */
  static boolean isRerouted(SinkTarget before, SinkTarget after) {
    return !before.address().equals(after.address())
        || !before.trustStore().equals(after.trustStore())
        || !proxyOf(before).equals(proxyOf(after));
  }

  static Optional<HostPort> proxyOf(SinkTarget target) {
    return target.link().proxy().map(HttpProxy::address);
  }
}
