package io.sluice.datanode.statement.pipe;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.SinkAttribute;
import java.util.EnumMap;
import java.util.Map;

/** Converts sink attributes from and to the fields that released versions use in their calls. */
final class SinkFields {
  private SinkFields() {}

  /** Returns a sink whose attributes have their defaults. */
  static PipeSinkInfo blank(String name) {
    return new PipeSinkInfo()
        .setName(name)
        .setHost(SinkAttribute.HOST.defaultText())
        .setPort(Integer.parseInt(SinkAttribute.PORT.defaultText()));
  }

  /** Returns the attributes that a sink has. */
  static Map<SinkAttribute, String> read(PipeSinkInfo sink) {
    Map<SinkAttribute, String> texts = new EnumMap<>(SinkAttribute.class);
    Map.of(
            SinkAttribute.HOST,
            PipeSinkInfo._Fields.HOST,
            SinkAttribute.PORT,
            PipeSinkInfo._Fields.PORT,
            SinkAttribute.USER,
            PipeSinkInfo._Fields.USER,
            SinkAttribute.TRUST_STORE_PATH,
            PipeSinkInfo._Fields.TRUST_STORE,
            SinkAttribute.COMPRESSION,
            PipeSinkInfo._Fields.COMPRESSION,
            SinkAttribute.RATE_LIMIT_BYTES_PER_SECOND,
            PipeSinkInfo._Fields.RATE_LIMIT_BYTES_PER_SECOND,
            SinkAttribute.HEARTBEAT_INTERVAL_SECONDS,
            PipeSinkInfo._Fields.HEARTBEAT_INTERVAL_SECONDS,
            SinkAttribute.LINGER_MS,
            PipeSinkInfo._Fields.LINGER_MS)
        .forEach(
            (attribute, field) ->
                texts.put(
                    attribute, sink.isSet(field) ? sink.getFieldValue(field).toString() : ""));
    texts.put(SinkAttribute.KEEP_PASSWORD, sink.isPasswordKept() ? "true" : "");
    texts.put(SinkAttribute.SSL, sink.isSetTrustStore() ? "true" : "");
    texts.putAll(new LinkAttributes(sink.getLinkAttributes()).byAttribute());
    texts.values().removeIf(String::isEmpty);
    return texts;
  }

  /**
   * Returns the change without the address, and with the key of a password instead of the password.
   */
  static PipeSinkChange change(SinkAttributes given) {
    var change = new PipeSinkChange();
    given.get(SinkAttribute.USER).ifPresent(change::setUser);
    given
        .get(SinkAttribute.PASSWORD)
        .map(password -> PasswordKey.of(change.getUser(), password).bytes().toArray())
        .ifPresent(change::setPasswordKey);
    given.get(SinkAttribute.SSL).map(Boolean::valueOf).ifPresent(change::setTls);
    given.get(SinkAttribute.TRUST_STORE_PATH).ifPresent(change::setTrustStore);
    given.get(SinkAttribute.COMPRESSION).ifPresent(change::setCompression);
    given
        .get(SinkAttribute.RATE_LIMIT_BYTES_PER_SECOND)
        .map(Long::valueOf)
        .ifPresent(change::setRateLimitBytesPerSecond);
    given
        .get(SinkAttribute.HEARTBEAT_INTERVAL_SECONDS)
        .map(Integer::valueOf)
        .ifPresent(change::setHeartbeatIntervalSeconds);
    given.get(SinkAttribute.LINGER_MS).map(Integer::valueOf).ifPresent(change::setLingerMs);
    given.link().texts().forEach(change::putToLinkAttributes);
    return change;
  }
}
