package io.sluice.datanode.statement.management;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.DirectivesInfo;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderEventsResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.common.value.Fields;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.ManagementStatement;
import io.sluice.sql.statement.Slice;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the requests to senders, and the statements that list them. */
public record ManagementStatements(
    ConfigNodeClient configNode, ClusterRegions regions, SettingParser parser, WallClock clock) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /** Executes a statement for a user; times are shown in {@code zone}. */
  public StatementResult execute(ManagementStatement statement, String user, ZoneId zone)
      throws StatusException {
    regions.features().require(Feature.SENDER_MANAGEMENT);
    var changes = new SettingStatements(configNode, regions, parser, user);
    if (statement instanceof ManagementStatement.Set set) {
      return changes.set(set);
    } else if (statement instanceof ManagementStatement.DryRun dryRun) {
      return changes.explain(dryRun.change());
    } else if (statement instanceof ManagementStatement.Reset reset) {
      return changes.reset(reset);
    } else if (statement instanceof ManagementStatement.Revert revert) {
      return changes.revert(revert);
    } else if (statement instanceof ManagementStatement.Inspect inspect) {
      return ask(inspect.senders(), "", inspection(inspect, user));
    } else if (statement instanceof ManagementStatement.Compare compare) {
      Directive.Kind kind = compare.repair() ? Directive.Kind.REPAIR : Directive.Kind.VERIFY;
      return ask(compare.senders(), "", request(user, kind).withTimes(compare.times()));
    } else if (statement instanceof ManagementStatement.Fetch fetch) {
      PipeSelection points = selection(fetch.selection().patterns(), fetch.selection().times());
      return ask(fetch.senders(), "", new Directive.Request(0, user, Directive.Kind.FETCH, points));
    } else if (statement instanceof ManagementStatement.Start start) {
      return ask(start.senders(), start.pipe(), request(user, Directive.Kind.START));
    } else if (statement instanceof ManagementStatement.Retry retry) {
      return ask(retry.senders(), retry.pipe(), request(user, Directive.Kind.RETRY));
    } else if (statement instanceof ManagementStatement.Recompute recompute) {
      ContinuousQueryStatement.Recompute query = recompute.query();
      var request =
          new Directive.Request(
              0, user, Directive.Kind.RECOMPUTE, PipeSelection.ALL, query.name(), query.force());
      return ask(recompute.senders(), "", request.withTimes(query.times()));
    } else if (statement instanceof ManagementStatement.Stop stop) {
      RemoteFailure.check(configNode.call(node -> node.stopSenderRequest(stop.id())));
      LOG.info("User {} has withdrawn the request {} to senders", user, stop.id());
      return new StatementResult.Done();
    }
    return show(statement, zone);
  }

  private StatementResult show(ManagementStatement statement, ZoneId zone) throws StatusException {
    var rows = new ManagementRows(zone, clock.nowMs());
    var settings = new SettingRows(zone);
    if (statement instanceof ManagementStatement.ShowRequests show) {
      return rows.requests(
          events(configNode.read(node -> node.getSenderRequests(show.senders(), show.id()))));
    } else if (statement instanceof ManagementStatement.ShowOutages show) {
      return rows.outages(events(configNode.read(node -> node.getSenderOutages(show.senders()))));
    } else if (statement instanceof ManagementStatement.ShowSettings show
        && show.senders().isEmpty()) {
      return settings.stored(configNode.read(node -> node.getSenderSettings()));
    } else if (statement instanceof ManagementStatement.ShowVersions show) {
      regions.features().require(Feature.SETTING_VERSIONS);
      Slice slice = show.rows();
      long rowsMax =
          slice.limit() == 0
              ? Long.MAX_VALUE
              : Math.max(slice.limit(), slice.limit() + slice.offset());
      return settings.versions(
          configNode.read(node -> node.getSettingVersions(show.senders(), rowsMax)), slice);
    } else if (statement instanceof ManagementStatement.ShowRunning show) {
      regions.features().require(Feature.SETTING_VERSIONS);
      return settings.running(configNode.read(node -> node.getRunningSettings(show.senders())));
    }

    regions.features().require(Feature.MANAGED_KINDS);
    if (statement instanceof ManagementStatement.ShowSettings show) {
      return settings.stored(configNode.read(node -> node.getSettingsOfSenders(show.senders())));
    } else if (statement instanceof ManagementStatement.ShowAnswer show) {
      return AnswerRows.of(
          show.id(),
          events(configNode.read(node -> node.getSenderAnswers(show.senders(), show.id()))));
    }
    regions.refreshIfReachable();
    return settings.received(regions.catalog());
  }

  static List<SenderEvent> events(SenderEventsResp answer) throws StatusException {
    RemoteFailure.check(answer.getStatus());
    return answer.getEvents();
  }

  private static Directive.Request request(String user, Directive.Kind kind) {
    return new Directive.Request(0, user, kind, PipeSelection.ALL);
  }

  private static Directive.Request inspection(ManagementStatement.Inspect inspect, String user)
      throws StatusException {
    PipeSelection series = selection(List.of(inspect.pattern()), TimeRange.ALL);
    return Stream.of(Directive.Kind.values())
        .filter(kind -> kind.isInspection() && kind.name().equals(inspect.subject()))
        .filter(kind -> kind == Directive.Kind.SERIES || series.equals(PipeSelection.ALL))
        .map(kind -> new Directive.Request(0, user, kind, series))
        .findFirst()
        .orElseThrow(
            () ->
                new StatusException(
                    StatusCode.SEMANTIC_ERROR,
                    "INSPECT SENDERS must end with SERIES [pattern], PIPE_DETAILS, QUARANTINE, CONTINUOUS_QUERIES, COLLECTORS, USAGE, SETTINGS, NODE_LOG or SYNC_LOG."));
  }

  private static PipeSelection selection(List<List<String>> patterns, TimeRange times)
      throws StatusException {
    String text = PatternList.join(patterns.stream().map(PathPattern::of).toList());
    if (text.length() > Directive.VALUE_CHARS_MAX) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "The patterns of the request are longer than %d characters. Use wildcards."
              .formatted(Directive.VALUE_CHARS_MAX));
    }
    return new PipeSelection(ManagedSettings.patterns(text), times);
  }

  private StatementResult ask(String senders, String pipe, Directive.Request request)
      throws StatusException {
    regions.features().require(request.feature());
    var wanted =
        new DirectivesInfo(
            senders, pipe, Fields.encode(out -> ManagementBytes.write(out, List.of(request))));
    DirectResp answer = configNode.call(node -> node.directSenders(wanted));
    RemoteFailure.check(answer.getStatus());
    log(request.user(), senders, answer, request.text(regions.precision()));
    return ManagementRows.asked(answer, request);
  }

  static void log(String user, String senders, DirectResp answer, String what) {
    LOG.info(
        "{}",
        "User %s directs senders '%s' (ID %d): %s"
            .formatted(user, senders, answer.getId(), what)
            .replaceAll("\\p{Cc}", " "));
  }
}
