package io.sluice.datanode.join;

import io.sluice.common.path.PathPattern;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates or takes over the sink and the pipe of a box that the cloud has enrolled. Every step can
 * be repeated. An instance serves one attempt.
 */
final class JoinedPipe {
  /** Together with the sync window of MQTT, the linger keeps the lag below two seconds. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          SinkAttribute.COMPRESSION.key(),
          "zstd",
          SinkAttribute.LINGER_MS.key(),
          "1400",
          SinkAttribute.PRIORITY_LINGER_MS.key(),
          "0",
          SinkAttribute.FREE_DELIVERED.key(),
          "true");

  private static final List<PathPattern> EVERYTHING = List.of(PathPattern.parse("root.**"));

  private final OwnCluster cluster;
  private final JoinRequest request;
  private final Optional<PipeSinkInfo> sink;
  private final Optional<ManagedSelection> allowed;
  private final Map<String, String> stored;
  private final List<String> warnings = new ArrayList<>();

  /** Prepares an attempt; {@code stored} has the cloud's settings for this box. */
  JoinedPipe(OwnCluster cluster, JoinRequest request, Map<String, String> stored)
      throws StatusException {
    this.cluster = cluster;
    this.request = request;
    this.sink = cluster.sink();
    this.allowed = ManagedSelection.of(request.linkOf(sink));
    this.stored = allowed.isPresent() ? stored : Map.of();
    if (allowed.isEmpty() && !stored.isEmpty()) {
      warnings.add(
          "The cloud has settings for this edge (%s), which apply only with --manage."
              .formatted(String.join(", ", stored.keySet())));
    }
  }

  /** Starts the pipe once it has all its settings, and returns it. */
  PipeInfo start(BoxLogin login, String trustStore) throws StatusException {
    boolean first = sink.filter(present -> trustStore.equals(present.getTrustStore())).isEmpty();
    // Stored settings apply once, so they precede the step that marks a join as carried out.
    if (cluster.pipe().isEmpty()) {
      writeSink(login, trustStore, first);
      applyStored();
      create();
    } else {
      if (first) {
        takeOver();
      } else if (!request.select().isEmpty() && wanted().equals(request.select())) {
        select(request.select());
      }
      writeSink(login, trustStore, first);
    }
    if (!isRunning()) {
      cluster.execute(new PipeStatement.Start(BoxName.PIPE));
    }
    PipeInfo pipe = cluster.pipe().orElseThrow();
    warnAbout(PipeScopeConverter.of(pipe));
    return pipe;
  }

  private void warnAbout(PipeScope scope) {
    allowed
        .flatMap(limit -> limit.firstOutside(scope.selection()))
        .ifPresent(
            outside ->
                warnings.add(
                    "The pipe sends %s, which is more than --manage allows. To send less, repeat the join with --select '%s'."
                        .formatted(outside, allowed.get())));
    if (!scope.syncProperties()) {
      warnings.add(
          "The existing pipe sends no tags and units. To change that, create it again with SyncProperties=true.");
    }
  }

  List<String> warnings() {
    return warnings;
  }

  private boolean isRunning() throws StatusException {
    return cluster.pipe().filter(pipe -> pipe.getStatus() == PipeStatus.RUNNING).isPresent();
  }

  private void takeOver() throws StatusException {
    if (isRunning()) {
      cluster.execute(new PipeStatement.Stop(BoxName.PIPE));
    }
    select(wanted());
    applyStored();
  }

  private void writeSink(BoxLogin login, String trustStore, boolean first) throws StatusException {
    Map<String, String> values = new HashMap<>(first ? DEFAULTS : Map.of());
    sink.ifPresent(present -> values.keySet().removeAll(ManagedSettings.of(present).keySet()));
    values.keySet().removeAll(stored.keySet());
    values.putAll(request.link().texts());
    values.putAll(
        Map.of(
            "host",
            request.cloud().host(),
            "port",
            String.valueOf(request.cloud().port()),
            "ssl",
            "true",
            "trust_store_path",
            trustStore));
    List<Attribute> attributes = new ArrayList<>(login.attributes());
    values.forEach((name, value) -> attributes.add(new Attribute(name, value)));
    cluster.execute(
        sink.isPresent()
            ? new PipeSinkStatement.Alter(BoxName.SINK, attributes)
            : new PipeSinkStatement.Create(BoxName.SINK, "IoTDB", attributes));
  }

  private void create() throws StatusException {
    List<PathPattern> patterns = wanted();
    if (patterns.isEmpty()) {
      // A cloud that has stored a selection does not want everything, even if that one is too wide.
      patterns =
          stored.containsKey(Directive.Setting.SELECTION)
              ? allowed.orElseThrow().patterns()
              : EVERYTHING;
    }
    cluster.execute(
        new PipeStatement.Create(
            BoxName.PIPE,
            BoxName.SINK,
            selection(patterns, TimeRange.ALL),
            List.of(
                new Attribute("prefix", BoxName.prefix(request.name())),
                new Attribute("SyncProperties", "true"))));
  }

  /** Returns the cloud's selection if it is allowed, and otherwise that of the command, if any. */
  private List<PathPattern> wanted() throws StatusException {
    String text = stored.get(Directive.Setting.SELECTION);
    if (text != null) {
      List<PathPattern> patterns = ManagedSettings.patterns(text);
      if (allowed
          .orElseThrow()
          .firstOutside(new PipeSelection(patterns, TimeRange.ALL))
          .isEmpty()) {
        if (!request.select().isEmpty() && !request.select().equals(patterns)) {
          warnings.add(
              "--select was ignored, because the cloud has stored a selection for this edge. Change it with ALTER SENDERS.");
        }
        return patterns;
      }
      warnings.add(
          "The cloud's selection '%s' was not applied, because it is outside --manage."
              .formatted(text));
    }
    return request.select();
  }

  private void select(List<PathPattern> patterns) throws StatusException {
    PipeSelection present = PipeScopeConverter.of(cluster.pipe().orElseThrow()).selection();
    if (!patterns.isEmpty() && !patterns.equals(present.patterns())) {
      tryToSet(
          "selection", new PipeStatement.Alter(BoxName.PIPE, selection(patterns, present.times())));
    }
  }

  private void applyStored() throws StatusException {
    for (Map.Entry<String, String> setting : stored.entrySet()) {
      if (ManagedSettings.isOfLink(setting.getKey())) {
        tryToSet(
            setting.getKey(),
            new PipeSinkStatement.Alter(
                BoxName.SINK, List.of(new Attribute(setting.getKey(), setting.getValue()))));
      }
    }
  }

  /** A setting that the box rejects must not keep the pipe from starting. */
  private void tryToSet(String setting, Statement statement) throws StatusException {
    try {
      cluster.execute(statement);
    } catch (StatusException e) {
      if (RequestWorker.isTemporary(e)) {
        throw e;
      }
      warnings.add("The setting %s was not applied: %s".formatted(setting, e.getMessage()));
    }
  }

  private static PipeStatement.Selection selection(List<PathPattern> patterns, TimeRange times) {
    return new PipeStatement.Selection(patterns.stream().map(PathPattern::nodes).toList(), times);
  }
}
