package io.sluice.datanode.management;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.ReceivedQuery;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.AnswerTable;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.OptIn;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.value.Fields;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.datanode.continuous.ContinuousQueryStatements;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.pipe.PipeConverter;
import io.sluice.datanode.pipe.fetch.HistoryUpload;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.management.ParsedSetting;
import io.sluice.datanode.statement.management.SettingParser;
import io.sluice.datanode.statement.pipe.DirectedPipes;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.ContinuousQueryStatement;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Checks a receiver's directives against the opt-in, and carries them out. Thread-safe. */
public record DirectiveExecutor(
    DirectedPipes pipes,
    SettingParser parser,
    ContinuousQueryStatements queries,
    Inspections inspections,
    ConfigNodeClient configNode,
    CatalogCache catalog) {
  /** The end of a request. Only an inspection has an answer. */
  record Result(Outcome outcome, Optional<AnswerTable> answer) {}

  /** Applies settings, after all of them have passed their checks. Idempotent. */
  void apply(
      PipeInfo known, List<PipeInfo> allPipes, UUID receiver, List<Directive.Setting> settings)
      throws StatusException {
    PipeInfo pipe = pipes.current(known);
    OptIn optIn = optIn(pipe, allPipes);
    catalog.refresh();
    ManagedSettings.validate(
        settings.stream().map(one -> new Attribute(one.attribute(), one.value())).toList());
    List<ParsedSetting> parsed = new ArrayList<>();
    // What the sender has chosen itself needs no opt-in.
    String frees = PipeConverter.freeDelivered(pipe).word();
    for (ParsedSetting one :
        parser.parse(
            settings.stream()
                .filter(
                    setting ->
                        !(setting.freesDelivered() && setting.value().equalsIgnoreCase(frees)))
                .toList())) {
      parsed.add(
          one.setting().needs().filter(ManagedKind::isOfCollectors).isPresent()
              ? withCollectors(one.setting(), optIn)
              : one);
    }
    rejectIf(ParsedSetting.obstacle(parsed, optIn, received(pipe, ManagedKind.TTL)));
    for (ParsedSetting one : parsed) {
      inspections.regions().features().require(one.setting().feature());
      checkAgainstCluster(pipe, one);
    }
    List<ByteBuffer> accepted =
        parsed.stream()
            .filter(one -> one.setting().isDocument())
            .map(one -> Fields.encode(one.receivedThrough(pipe.getSink().getName())::write))
            .toList();
    List<ReceivedQuery> prepared = prepare(pipe, optIn, parsed);

    pipes.apply(pipe, receiver, settings.stream().filter(one -> !one.isDocument()).toList());
    if (!accepted.isEmpty()) {
      RemoteFailure.check(configNode.call(node -> node.acceptSettings(accepted, prepared)));
    }
    catalog.refresh();
  }

  /** The receiver does not learn of collectors outside the managed selection. */
  private ParsedSetting withCollectors(Directive.Setting setting, OptIn optIn)
      throws StatusException {
    List<PathPattern> paths = new ArrayList<>();
    AnswerTable collectors = inspections.collectors(optIn.selection());
    for (String name :
        parser.collectorNodes().collectorsOf(setting.needs().orElseThrow(), setting.value())) {
      rejectIf(optIn.obstacle(setting, List.of()));
      List<PathPattern> series =
          collectors.rows().stream()
              .filter(row -> row.get(0).equals(name))
              .map(row -> Inspections.seriesOf(collectors, row))
              .toList();
      if (series.isEmpty()) {
        throw new StatusException(
            StatusCode.PIPESINK_ERROR,
            "The sender has no collector %s within its managed_selection. Only its own opcua.conf can add one."
                .formatted(name));
      }
      paths.addAll(series);
    }
    return new ParsedSetting(setting, paths);
  }

  private void checkAgainstCluster(PipeInfo pipe, ParsedSetting parsed) throws StatusException {
    rejectIf(
        ManagedKind.ofSetting(parsed.setting().attribute())
            .flatMap(catalog.index()::received)
            .flatMap(present -> present.accepted().obstacleFor(pipe.getSink().getName())));
    List<PathPattern> devices =
        parsed.ttlRules().keySet().stream()
            .map(PathPattern::parse)
            .filter(path -> !path.hasWildcard())
            .toList();
    rejectIf(
        inspections.firstSeries(devices).stream()
            .findFirst()
            .map(series -> series.path() + " is a series, but a TTL applies to whole devices."));
  }

  private List<ReceivedQuery> prepare(PipeInfo pipe, OptIn optIn, List<ParsedSetting> parsed)
      throws StatusException {
    List<ContinuousQueryStatement.Create> wanted =
        parsed.stream().flatMap(one -> one.queries().stream()).toList();

    return wanted.isEmpty()
        ? List.of()
        : queries.prepare(wanted, queryNames(pipe), optIn.selection(), asRoot());
  }

  /** Returns the setting of a kind that a pipe's receiver has in force. */
  Optional<ReceivedSetting> received(PipeInfo pipe, ManagedKind kind) {
    return catalog
        .index()
        .received(kind)
        .map(CatalogIndex.Received::accepted)
        .filter(one -> one.sink().equals(pipe.getSink().getName()));
  }

  Result run(PipeInfo known, Directive.Request request, HistoryUpload upload, TaskProgress progress)
      throws StatusException {
    PipeInfo pipe = pipes.current(known);
    OptIn optIn = optIn(pipe, List.of());
    boolean namesSeries =
        request.kind() == Directive.Kind.FETCH
            || !request.selection().patterns().equals(PipeSelection.ALL.patterns());
    List<PathPattern> series =
        namesSeries ? request.selection().patterns() : optIn.selection().patterns();
    rejectIf(optIn.obstacle(request, series));
    if (request.isInspection()) {
      List<ReceivedSetting> received =
          ManagedKind.SETTINGS.stream().flatMap(kind -> received(pipe, kind).stream()).toList();
      return inspections.answer(request, pipe, new ManagedSelection(series), received);
    }
    Outcome outcome =
        switch (request.kind()) {
          case START -> done(request, pipes.start(pipe));
          case RETRY -> done(request, pipes.release(pipe));
          case RECOMPUTE -> done(request, recompute(request, optIn, progress));
          case FETCH -> done(request, pipes.fetch(pipe, request.selection(), upload, progress));
          default -> pipes.compare(pipe, request, progress);
        };
    return new Result(outcome, Optional.empty());
  }

  private static Outcome done(Directive request, String result) {
    return Outcome.of(request, Outcome.State.DONE, result);
  }

  private String recompute(Directive.Request request, OptIn optIn, TaskProgress progress)
      throws StatusException {
    return queries.recomputeWithin(
        optIn.selection(),
        new ContinuousQueryStatement.Recompute(
            request.query(), request.selection().times(), request.force()),
        asRoot(),
        progress);
  }

  private List<String> queryNames(PipeInfo pipe) {
    return received(pipe, ManagedKind.CONTINUOUS_QUERIES)
        .map(ReceivedSetting::queries)
        .orElse(List.of());
  }

  static StatementContext asRoot() {
    return new StatementContext("root", ZoneOffset.UTC);
  }

  private static OptIn optIn(PipeInfo pipe, List<PipeInfo> allPipes) {
    Stream<PipeInfo> others =
        allPipes.stream().filter(other -> other.getNumber() != pipe.getNumber());
    return ManagedSettings.optIn(
            pipe.getSink().getName(), Stream.concat(Stream.of(pipe), others).toList())
        .orElseThrow();
  }

  private static void rejectIf(Optional<String> obstacle) throws StatusException {
    if (obstacle.isPresent()) {
      throw new StatusException(StatusCode.PIPESINK_ERROR, obstacle.get());
    }
  }
}
