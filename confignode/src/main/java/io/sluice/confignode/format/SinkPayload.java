package io.sluice.confignode.format;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.confignode.core.metadata.PipeSink;
import io.sluice.confignode.core.metadata.SinkOptions;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;

/** The fields of a sink: without options (type 8), with them, and with TLS among them. */
final class SinkPayload {
  static final int PIPE_SINK_WITH_OPTIONS_SET = 32;
  static final int PIPE_SINK_WITH_TLS_SET = 36;
  static final int PIPE_SINK_WITH_HEARTBEAT_SET = 50;
  static final int PIPE_SINK_WITH_LINGER_SET = 62;
  static final int PIPE_SINK_WITH_PASSWORD_SET = 63;

  private SinkPayload() {}

  /** Of the options only what is used is written: version 0.1.0 reads that. */
  static int type(PipeSink sink) {
    if (sink.options().password().isPresent()) {
      return PIPE_SINK_WITH_PASSWORD_SET;
    }
    if (!sink.options().linger().equals(Linger.NONE)) {
      return PIPE_SINK_WITH_LINGER_SET;
    }
    if (!sink.options().heartbeatInterval().equals(HeartbeatInterval.DEFAULT)) {
      return PIPE_SINK_WITH_HEARTBEAT_SET;
    }
    if (sink.options().trustStore().isPresent()) {
      return PIPE_SINK_WITH_TLS_SET;
    }
    return sink.options().equals(SinkOptions.NONE)
        ? RecordPayload.PIPE_SINK_SET
        : PIPE_SINK_WITH_OPTIONS_SET;
  }

  static void write(DataOutput out, PipeSink sink) throws IOException {
    FieldBytes.writeText(out, sink.name());
    FieldBytes.writeText(out, sink.type());
    FieldBytes.writeText(out, sink.host());
    out.writeInt(sink.port());
    out.writeLong(sink.createdAtMs());
    SinkOptions options = sink.options();
    if (options.equals(SinkOptions.NONE)) {
      return;
    }
    out.writeBoolean(options.login().isPresent());
    if (options.login().isPresent()) {
      FieldBytes.writeText(out, options.login().get().user());
      UserPayload.write(out, options.login().get().key().bytes());
    }
    if (options.password().isPresent()) {
      UserPayload.write(out, options.password().get());
    }
    out.writeLong(options.bytesPerSecondMax());
    out.writeByte(options.compression().id());
    if (hasLinger(type(sink))) {
      out.writeInt(options.linger().ms());
    }
    if (hasInterval(type(sink))) {
      out.writeInt(options.heartbeatInterval().seconds());
      out.writeBoolean(options.trustStore().isPresent());
    }
    if (options.trustStore().isPresent()) {
      FieldBytes.writeText(out, options.trustStore().get());
    }
  }

  /**
   * @param type of the record
   */
  static PipeSink read(DataInput in, int type) throws IOException {
    return new PipeSink(
        FieldBytes.readText(in),
        FieldBytes.readText(in),
        FieldBytes.readText(in),
        in.readInt(),
        in.readLong(),
        type == RecordPayload.PIPE_SINK_SET ? SinkOptions.NONE : readOptions(in, type));
  }

  private static SinkOptions readOptions(DataInput in, int type) throws IOException {
    Optional<SinkOptions.Login> login = Optional.empty();
    if (in.readBoolean()) {
      String user = FieldBytes.readText(in);
      SecretBytes key = UserPayload.readSecret(in);
      Optional<SecretBytes> password =
          type == PIPE_SINK_WITH_PASSWORD_SET
              ? Optional.of(UserPayload.readSecret(in))
              : Optional.empty();
      login = Optional.of(new SinkOptions.Login(user, new PasswordKey(key), password));
    }
    long bytesPerSecondMax = in.readLong();
    int compression = in.readUnsignedByte();
    HeartbeatInterval interval = HeartbeatInterval.DEFAULT;
    boolean tls = type == PIPE_SINK_WITH_TLS_SET;
    Linger linger = hasLinger(type) ? new Linger(in.readInt()) : Linger.NONE;
    if (hasInterval(type)) {
      interval = new HeartbeatInterval(in.readInt());
      tls = in.readBoolean();
    }
    return new SinkOptions(
        login,
        bytesPerSecondMax,
        Compression.ofId(compression)
            .orElseThrow(
                () ->
                    new NewerFormatException(
                        "compression " + compression + " is of a newer release")),
        tls ? Optional.of(FieldBytes.readText(in)) : Optional.empty(),
        interval,
        linger,
        LinkAttributes.NONE);
  }

  private static boolean hasInterval(int type) {
    return type == PIPE_SINK_WITH_HEARTBEAT_SET || hasLinger(type);
  }

  private static boolean hasLinger(int type) {
    return type == PIPE_SINK_WITH_LINGER_SET || type == PIPE_SINK_WITH_PASSWORD_SET;
  }
}
