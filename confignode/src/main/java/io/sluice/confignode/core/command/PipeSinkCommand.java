package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeSink;
import io.sluice.confignode.core.metadata.SinkOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Wishes about sinks. */
public sealed interface PipeSinkCommand extends Command {

  record CreatePipeSink(String name, String type, String host, int port, SinkOptions.Change options)
      implements PipeSinkCommand {
    /** Without options. */
    public CreatePipeSink(String name, String type, String host, int port) {
      this(name, type, host, port, SinkOptions.Change.NONE);
    }

    @Override
    public Optional<Feature> requiredFeature() {
      return featureOf(options);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      PipeNames.check("PIPESINK", name, StatusCode.PIPESINK_ERROR);
      if (!type.equalsIgnoreCase(PipeSink.TYPE)) {
        throw sinkError(
            "PIPESINK type "
                + PipeNames.shortened(type)
                + " is not supported, only "
                + PipeSink.TYPE
                + " is");
      }
      if (image.pipes().sinks().containsKey(name)) {
        throw sinkError("PIPESINK [" + name + "] already exists in IoTDB.");
      }
      return List.of(
          new MetadataRecord.PipeSinkSet(
              new PipeSink(
                  name,
                  PipeSink.TYPE,
                  host,
                  port,
                  nowMs,
                  changed(image, SinkOptions.NONE, options))));
    }
  }

  record DropPipeSink(String name) implements PipeSinkCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      existing(image, name);
      for (Pipe pipe : image.pipes().pipes().values()) {
        if (pipe.sink().equals(name)) {
          throw sinkError(
              "Can not drop PIPESINK ["
                  + name
                  + "], because PIPE ["
                  + pipe.name()
                  + "] is using it.");
        }
      }
      return List.of(new MetadataRecord.PipeSinkGone(name));
    }
  }

  /** Pipes that use the sink change with it, so that DataNodes come to hear of it. */
  record AlterPipeSink(String name, SinkOptions.Change change, Optional<PipeSink.Move> move)
      implements PipeSinkCommand {
    /** Keeps the address. */
    public AlterPipeSink(String name, SinkOptions.Change change) {
      this(name, change, Optional.empty());
    }

    @Override
    public Optional<Feature> requiredFeature() {
      return move.isPresent()
          ? change.link().requiredFeature().or(() -> Optional.of(Feature.SINK_MOVES))
          : featureOf(change);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      PipeSink before = existing(image, name);
      PipeSink sink = move.map(before::moved).orElse(before);
      List<MetadataRecord> records = new ArrayList<>();
      records.add(
          new MetadataRecord.PipeSinkSet(sink.with(changed(image, sink.options(), change))));
      long version = image.pipes().version() + 1;
      for (Pipe pipe : image.pipes().pipes().values()) {
        if (pipe.sink().equals(name)) {
          if (image.pipes().procedureOn(pipe.name()).isPresent()) {
            throw sinkError(
                "PIPE [" + pipe.name() + "] has another statement under way, please retry.");
          }
          records.add(new MetadataRecord.PipeSet(pipe.with(pipe.status(), version)));
        }
      }
      return records;
    }
  }

  private static Optional<Feature> featureOf(SinkOptions.Change change) {
    if (change.link().requiredFeature().isPresent()) {
      return change.link().requiredFeature();
    }
    if (SinkOptions.NONE.with(change).password().isPresent()) {
      return Optional.of(Feature.IOTDB_RECEIVERS);
    }
    if (change.linger().isPresent()) {
      return Optional.of(Feature.STREAMED_ROWS);
    }
    if (change.heartbeatInterval().isPresent()) {
      return Optional.of(Feature.HEARTBEAT_INTERVALS);
    }
    return change.trustStore().filter(Optional::isPresent).map(tls -> Feature.TLS_SINKS);
  }

  private static SinkOptions changed(
      ClusterImage image, SinkOptions before, SinkOptions.Change change) throws StatusException {
    for (String key : change.link().texts().keySet()) {
      if (!LinkAttributes.accepts(key)) {
        throw sinkError("The ConfigNode does not know the attribute " + key + ". Upgrade it.");
      }
    }
    SinkOptions after = before.with(change);
    if (image.featureLevel() >= Feature.QUOTED_NAMES.level()) {
      after = after.withLink(before.link().with(change.link().withMarkedPatterns()));
    }
    try {
      LinkPolicy.of(after.link());
    } catch (IllegalArgumentException e) {
      throw sinkError(e.getMessage());
    }
    return after;
  }

  private static PipeSink existing(ClusterImage image, String name) throws StatusException {
    PipeSink sink = image.pipes().sinks().get(name);
    if (sink == null) {
      throw sinkError("PIPESINK [" + name + "] does not exist");
    }
    return sink;
  }

  private static StatusException sinkError(String text) {
    return new StatusException(StatusCode.PIPESINK_ERROR, text);
  }
}
