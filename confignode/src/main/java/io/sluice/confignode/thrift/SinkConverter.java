package io.sluice.confignode.thrift;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.confignode.core.metadata.PipeSink;
import io.sluice.confignode.core.metadata.SinkOptions;
import java.util.Optional;
import java.util.UUID;

/** Sinks in the words of {@code cluster.thrift}. */
public final class SinkConverter {
  private SinkConverter() {}

  /** As it is shown: with the user, without what its proofs are made with. */
  public static PipeSinkInfo shown(PipeSink sink) {
    PipeSinkInfo info =
        new PipeSinkInfo(sink.name(), sink.type(), sink.host(), sink.port(), sink.createdAtMs());
    SinkOptions options = sink.options();
    options.login().ifPresent(login -> info.setUser(login.user()));
    options.password().ifPresent(password -> info.setPasswordKept(true));
    if (options.bytesPerSecondMax() > 0) {
      info.setRateLimitBytesPerSecond(options.bytesPerSecondMax());
    }
    if (options.compression() != Compression.NONE) {
      info.setCompression(options.compression().word());
    }
    options.trustStore().ifPresent(info::setTrustStore);
    if (!options.heartbeatInterval().equals(HeartbeatInterval.DEFAULT)) {
      info.setHeartbeatIntervalSeconds(options.heartbeatInterval().seconds());
    }
    if (!options.linger().equals(Linger.NONE)) {
      info.setLingerMs(options.linger().ms());
    }
    if (!options.link().isEmpty()) {
      info.setLinkAttributes(options.link().texts());
    }
    sink.receiverCluster().map(UUID::toString).ifPresent(info::setReceiverCluster);
    return info;
  }

  /** As senders need it. */
  public static PipeSinkInfo ofPipe(PipeSink sink) {
    PipeSinkInfo info = shown(sink);
    sink.options().login().ifPresent(login -> info.setPasswordKey(login.key().bytes().toArray()));
    sink.options().password().ifPresent(password -> info.setPassword(password.toArray()));
    return info;
  }

  /**
   * @param change null for none
   * @throws IllegalArgumentException when a value is none that a sink can have
   */
  public static SinkOptions.Change change(PipeSinkChange change) {
    if (change == null) {
      return SinkOptions.Change.NONE;
    }
    return new SinkOptions.Change(
        change.isSetUser() ? Optional.of(login(change)) : Optional.empty(),
        change.isSetRateLimitBytesPerSecond()
            ? Optional.of(Math.max(0, change.getRateLimitBytesPerSecond()))
            : Optional.empty(),
        change.isSetCompression()
            ? Optional.of(compression(change.getCompression()))
            : Optional.empty(),
        change.isSetTls() ? Optional.of(trustStore(change)) : Optional.empty(),
        change.isSetHeartbeatIntervalSeconds()
            ? Optional.of(new HeartbeatInterval(change.getHeartbeatIntervalSeconds()))
            : Optional.empty(),
        change.isSetLingerMs() ? Optional.of(new Linger(change.getLingerMs())) : Optional.empty(),
        new LinkAttributes(change.getLinkAttributes()));
  }

  /** Returns the new address in a change, if it has one. */
  public static Optional<PipeSink.Move> move(PipeSinkChange change) {
    return Optional.ofNullable(change)
        .map(PipeSinkChange::getAddress)
        .map(
            address ->
                new PipeSink.Move(
                    address.getHost(),
                    address.getPort(),
                    Optional.ofNullable(change.getReceiverCluster()).map(UUID::fromString)));
  }

  private static Optional<SinkOptions.Login> login(PipeSinkChange change) {
    if (change.getUser().isEmpty()) {
      return Optional.empty();
    }
    if (!change.isSetPasswordKey()) {
      throw new IllegalArgumentException("A user requires a password");
    }
    return Optional.of(
        new SinkOptions.Login(
            change.getUser(),
            new PasswordKey(SecretBytes.of(change.getPasswordKey())),
            Optional.ofNullable(change.getPassword()).map(SecretBytes::of)));
  }

  private static Optional<String> trustStore(PipeSinkChange change) {
    if (!change.isTls()) {
      return Optional.empty();
    }
    return Optional.of(change.isSetTrustStore() ? change.getTrustStore() : "");
  }

  private static Compression compression(String word) {
    return Compression.ofWord(word)
        .orElseThrow(() -> new IllegalArgumentException("no compression: " + word));
  }
}
