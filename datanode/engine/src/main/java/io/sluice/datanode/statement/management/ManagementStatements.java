package io.sluice.datanode.statement.management;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.DirectivesInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.sql.statement.ManagementStatement;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes ALTER SENDERS, the requests to senders, and the statements that list them. */
public record ManagementStatements(
    ConfigNodeClient configNode, ClusterRegions regions, WallClock clock) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /** Executes a statement for a user; times are shown in {@code zone}. */
  public StatementResult execute(ManagementStatement statement, String user, ZoneId zone)
      throws StatusException {
    regions.features().require(Feature.SENDER_MANAGEMENT);
    if (statement instanceof ManagementStatement.Set set) {
      List<Directive> settings = new ArrayList<>();
      ManagedSettings.validate(set.attributes())
          .forEach((name, value) -> settings.add(new Directive.Setting(0, user, name, value)));
      return direct(set.senders(), set.pipe(), settings);
    } else if (statement instanceof ManagementStatement.Compare compare) {
      Directive.Kind kind = compare.repair() ? Directive.Kind.REPAIR : Directive.Kind.VERIFY;
      return direct(
          compare.senders(), "", List.of(new Directive.Request(0, user, kind, PipeSelection.ALL)));
    } else if (statement instanceof ManagementStatement.Fetch fetch) {
      var request = new Directive.Request(0, user, Directive.Kind.FETCH, selection(fetch));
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

  private StatementResult show(ManagementStatement statement, ManagementRows rows)
      throws StatusException {
    if (statement instanceof ManagementStatement.ShowRequests show) {
      return rows.requests(
          configNode.read(node -> node.getSenderRequests(show.senders(), show.id())));
    } else if (statement instanceof ManagementStatement.ShowOutages show) {
      return rows.outages(configNode.read(node -> node.getSenderOutages(show.senders())));
    }
    return rows.settings(configNode.read(node -> node.getSenderSettings()));
  }

  private static PipeSelection selection(ManagementStatement.Fetch fetch) throws StatusException {
    List<PathPattern> patterns =
        fetch.selection().patterns().stream().map(PathPattern::of).toList();
    String text = PatternList.join(patterns);
    if (text.length() > Directive.VALUE_CHARS_MAX) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "The patterns of FETCH SENDERS are longer than %d characters. Use wildcards."
              .formatted(Directive.VALUE_CHARS_MAX));
    }
    return new PipeSelection(ManagedSettings.patterns(text), fetch.selection().times());
  }

  private StatementResult direct(String senders, String pipe, List<Directive> directives)
      throws StatusException {
    var wanted =
        new DirectivesInfo(
            senders, pipe, ManagementBytes.encode(out -> ManagementBytes.write(out, directives)));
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
    return ManagementRows.accepted(answer, directives.get(0) instanceof Directive.Request);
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
    return new StatementResult.Done();
  }

  private static void log(String usersText) {
    LOG.info("{}", usersText.replaceAll("\\p{Cc}", " "));
  }
}
