package io.sluice.datanode.statement.pipe;

import io.sluice.common.config.HostPort;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.HttpProxy;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.LinkPolicy;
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
    PipeSinkChange change = given.options().orElseGet(PipeSinkChange::new);
    var address =
        new HostPort(given.host().orElse(sink.getHost()), given.port().orElse(sink.getPort()));
    try {
      return new SinkTarget(
          sink.getName(),
          address,
          trustStoreAfter(change, sink),
          LinkPolicy.of(new LinkAttributes(sink.getLinkAttributes()).with(given.link())));
    } catch (IllegalArgumentException e) {
      throw SinkAttributes.refused(e.getMessage());
    }
  }

  private static Optional<String> trustStoreAfter(PipeSinkChange change, PipeSinkInfo sink) {
    if (!change.isSetTls()) {
      return Optional.ofNullable(sink.getTrustStore());
    }
    String named = change.isSetTrustStore() ? change.getTrustStore() : "";
    return change.isTls() ? Optional.of(named) : Optional.empty();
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
