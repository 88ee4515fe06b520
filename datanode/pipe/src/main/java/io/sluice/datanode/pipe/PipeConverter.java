package io.sluice.datanode.pipe;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.datanode.pipe.core.KnownPipe;
import io.sluice.datanode.pipe.core.KnownPipes;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SinkCredentials;
import io.sluice.sync.sender.config.SinkTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Converts between the pipe table and the structs of {@code cluster.thrift}. */
public final class PipeConverter {
  private PipeConverter() {}

  /** The state of a pipe after an operation. */
  public static KnownPipe<PipeInfo> wanted(PipeOperation operation, PipeInfo pipe) {
    PipeInfo wanted = new PipeInfo(pipe);
    if (operation == PipeOperation.DROP) {
      wanted.setStatus(PipeStatus.DROP);
    }
    return known(wanted);
  }

  public static KnownPipe<PipeInfo> known(PipeInfo pipe) {
    return new KnownPipe<>(
        pipe.getNumber(), pipe.getChangedAt(), state(pipe.getStatus()), new PipeInfo(pipe));
  }

  public static List<KnownPipe<PipeInfo>> known(PipeTable table) {
    return table.getPipes().stream().map(PipeConverter::known).toList();
  }

  static PipeTable table(KnownPipes<PipeInfo> known) {
    List<PipeInfo> pipes = new ArrayList<>();
    known.pipes().values().forEach(pipe -> pipes.add(pipe.what()));
    return new PipeTable(known.version(), pipes);
  }

  /** The pipe as senders need it. */
  static PipeSpec spec(PipeInfo pipe) {
    PipeSinkInfo sink = pipe.getSink();
    return new PipeSpec(
        pipe.getName(),
        pipe.getNumber(),
        sink.getHost(),
        sink.getPort(),
        pipe.getCreatedAtMs(),
        PipeScopeConverter.of(pipe),
        pipe.isSyncDeletions(),
        terms(sink),
        Optional.ofNullable(sink.getReceiverCluster()).map(UUID::fromString),
        sink.getName());
  }

  private static SinkTerms terms(PipeSinkInfo sink) {
    SinkCredentials credentials =
        sink.isSetUser() && sink.isSetPasswordKey()
            ? new SinkCredentials(
                sink.getUser(),
                new PasswordKey(SecretBytes.of(sink.getPasswordKey())),
                Optional.ofNullable(sink.getPassword()).map(SecretBytes::of))
            : null;
    // A method of a later release: send without compression.
    Compression compression =
        sink.isSetCompression()
            ? Compression.ofWord(sink.getCompression()).orElse(Compression.NONE)
            : Compression.NONE;
    return new SinkTerms(
        credentials,
        compression,
        sink.getRateLimitBytesPerSecond(),
        Optional.ofNullable(sink.getTrustStore()),
        sink.isSetHeartbeatIntervalSeconds()
            ? new HeartbeatInterval(sink.getHeartbeatIntervalSeconds())
            : HeartbeatInterval.DEFAULT,
        new Linger(sink.getLingerMs()),
        LinkPolicy.ofValidated(new LinkAttributes(sink.getLinkAttributes())));
  }

  private static KnownPipe.State state(PipeStatus status) {
    return switch (status) {
      case RUNNING -> KnownPipe.State.RUNNING;
      case STOP -> KnownPipe.State.STOPPED;
      case DROP -> KnownPipe.State.DROPPED;
    };
  }

  /** Returns whether the sink of a pipe lets the sender free delivered points. */
  public static boolean freesDelivered(PipeInfo pipe) {
    return freeDelivered(pipe) != FreeDelivered.FALSE;
  }

  public static FreeDelivered freeDelivered(PipeInfo pipe) {
    return FreeDelivered.of(new LinkAttributes(pipe.getSink().getLinkAttributes()));
  }
}
