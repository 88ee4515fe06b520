package io.sluice.datanode.statement.management;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.DirectivesInfo;
import io.sluice.common.rpc.DirectivesResp;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderEventsResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.common.value.Fields;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.sql.statement.ManagementStatement;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes ALTER SENDERS, the requests to senders, and the statements that list them. */
public record ManagementStatements(
    ConfigNodeClient configNode, ClusterRegions regions, SettingParser parser, WallClock clock) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /** Executes a statement for a user; times are shown in {@code zone}. */
  public StatementResult execute(ManagementStatement statement, String user, ZoneId zone)
      throws StatusException {
    regions.features().require(Feature.SENDER_MANAGEMENT);
    if (statement instanceof ManagementStatement.Set set) {
      List<Directive.Setting> settings =
          parse(set, user).stream().map(ParsedSetting::setting).toList();
      return direct(set.senders(), set.pipe(), List.copyOf(settings))
          .withNote(ManagementRows.noteOn(settings));
    } else if (statement instanceof ManagementStatement.DryRun dryRun) {
      ManagementStatement.Set set = dryRun.change();
      regions.features().require(Feature.MANAGED_KINDS);
      return new DryRun(parse(set, user), storedTtls(set.senders()))
          .of(events(configNode.read(node -> node.getSenderStatuses(set.senders(), set.pipe()))));
    } else if (statement instanceof ManagementStatement.Inspect inspect) {
      return direct(inspect.senders(), "", List.of(inspection(inspect, user)));
    } else if (statement instanceof ManagementStatement.Compare compare) {
      return compare(compare, user);
    } else if (statement instanceof ManagementStatement.Fetch fetch) {
      var request =
          new Directive.Request(
              0,
              user,
              Directive.Kind.FETCH,
              selection(fetch.selection().patterns(), fetch.selection().times()));
      return direct(fetch.senders(), "", List.of(request));
    } else if (statement instanceof ManagementStatement.Reset reset) {
      return reset(reset, user);
    } else if (statement instanceof ManagementStatement.Stop stop) {
      RemoteFailure.check(configNode.call(node -> node.stopSenderRequest(stop.id())));
      LOG.info("User {} has withdrawn the request {} to senders", user, stop.id());
      return new StatementResult.Done();
    }
    return show(statement, new ManagementRows(zone, clock.nowMs()));
  }

  private StatementResult compare(ManagementStatement.Compare compare, String user)
      throws StatusException {
    var request =
        new Directive.Request(
            0,
            user,
            compare.repair() ? Directive.Kind.REPAIR : Directive.Kind.VERIFY,
            new PipeSelection(PipeSelection.ALL.patterns(), compare.times()));
    if (request.isRangedComparison()) {
      regions.features().require(Feature.RANGED_COMPARISONS);
    }
    return direct(compare.senders(), "", List.of(request));
  }

  private StatementResult show(ManagementStatement statement, ManagementRows rows)
      throws StatusException {
    if (statement instanceof ManagementStatement.ShowRequests show) {
      return rows.requests(
          events(configNode.read(node -> node.getSenderRequests(show.senders(), show.id()))));
    } else if (statement instanceof ManagementStatement.ShowOutages show) {
      return rows.outages(events(configNode.read(node -> node.getSenderOutages(show.senders()))));
    } else if (statement instanceof ManagementStatement.ShowSettings show
        && show.senders().isEmpty()) {
      return rows.settings(configNode.read(node -> node.getSenderSettings()));
    }
    regions.features().require(Feature.MANAGED_KINDS);
    if (statement instanceof ManagementStatement.ShowSettings show) {
      return rows.settings(configNode.read(node -> node.getSettingsOfSenders(show.senders())));
    } else if (statement instanceof ManagementStatement.ShowAnswer show) {
      return AnswerRows.of(
          show.id(),
          events(configNode.read(node -> node.getSenderAnswers(show.senders(), show.id()))));
    }
    regions.refreshIfReachable();
    return rows.received(regions.catalog());
  }

  private static List<SenderEvent> events(SenderEventsResp answer) throws StatusException {
    RemoteFailure.check(answer.getStatus());
    return answer.getEvents();
  }

  private List<ParsedSetting> parse(ManagementStatement.Set set, String user)
      throws StatusException {
    List<Directive.Setting> settings = new ArrayList<>();
    ManagedSettings.validate(set.attributes())
        .forEach((name, value) -> settings.add(new Directive.Setting(0, user, name, value)));
    if ((!set.pipe().isEmpty() || settings.stream().anyMatch(Directive.Setting::isAddress))
        && settings.stream().anyMatch(Directive::isDocument)) {
      throw new StatusException(
          StatusCode.PIPESINK_ERROR,
          "MQTT rules, TTLs and continuous queries concern the whole sender. Set them without PIPE, host and port.");
    }
    for (Directive.Setting setting : settings) {
      String mistake =
          setting.attribute().equals(ManagedKind.TTL.key()) ? SettingParser.noteOn(setting) : "";
      if (!mistake.isEmpty()) {
        throw new StatusException(StatusCode.PIPESINK_ERROR, mistake);
      }
    }
    return parser.parse(settings);
  }

  private Map<String, ReceivedSetting> storedTtls(String senders) throws StatusException {
    DirectivesResp answer = configNode.read(node -> node.getSettingsOfSenders(senders));
    RemoteFailure.check(answer.getStatus());
    Map<String, ReceivedSetting> bySummary = new HashMap<>();
    for (DirectivesInfo stored : answer.getDirectives()) {
      var setting =
          (Directive.Setting)
              Fields.decode(stored.getDirectives(), ManagementBytes::readDirectives).get(0);
      if (setting.attribute().equals(ManagedKind.TTL.key())) {
        bySummary.put(setting.summary(), parser.parse(List.of(setting)).get(0).receivedThrough(""));
      }
    }
    return bySummary;
  }

  private static Directive inspection(ManagementStatement.Inspect inspect, String user)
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
                    "INSPECT SENDERS must end with SERIES [pattern], PIPE_DETAILS, CONTINUOUS_QUERIES, COLLECTORS, NODE_LOG or SYNC_LOG."));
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

  private StatementResult direct(String senders, String pipe, List<Directive> directives)
      throws StatusException {
    if (directives.stream().anyMatch(one -> one.needs().isPresent())) {
      regions.features().require(Feature.MANAGED_KINDS);
    }
    var wanted =
        new DirectivesInfo(
            senders, pipe, Fields.encode(out -> ManagementBytes.write(out, directives)));
    DirectResp answer = configNode.call(node -> node.directSenders(wanted));
    RemoteFailure.check(answer.getStatus());
    log(
        "User %s directs senders '%s' (ID %d): %s"
            .formatted(
                directives.get(0).user(),
                senders,
                answer.getId(),
                directives.stream()
                    .map(one -> one.text(regions.precision()))
                    .collect(Collectors.joining(","))));
    return ManagementRows.accepted(answer, directives.get(0));
  }

  private StatementResult reset(ManagementStatement.Reset reset, String user)
      throws StatusException {
    List<String> names = new ArrayList<>();
    for (String attribute : reset.attributes()) {
      names.add(ManagedSettings.name(attribute));
    }
    RemoteFailure.check(
        configNode.call(node -> node.resetSenderSettings(reset.senders(), reset.pipe(), names)));
    log("User %s has reset %s of senders '%s'".formatted(user, names, reset.senders()));
    return new StatementResult.Done(
        names.stream().anyMatch(name -> ManagedKind.ofSetting(name).isPresent())
            ? "The senders keep their present values. To remove one, set it to ''."
            : "");
  }

  private static void log(String usersText) {
    LOG.info("{}", usersText.replaceAll("\\p{Cc}", " "));
  }
}
