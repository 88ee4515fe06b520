package io.sluice.datanode.statement.sender;

import io.sluice.common.feature.Feature;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.NotificationCall;
import io.sluice.common.rpc.NotificationsResp;
import io.sluice.common.rpc.ProblemInfo;
import io.sluice.common.rpc.ProblemsResp;
import io.sluice.common.rpc.SilenceInfo;
import io.sluice.common.rpc.WebhookInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ShownTime;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.sender.Listing.Column;
import io.sluice.sql.statement.ProblemStatement;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/** Executes SHOW PROBLEMS and the statements about webhooks and silences. Thread-safe. */
public final class ProblemStatements {
  private static final List<Column<ProblemInfo>> IDENTITY =
      List.of(
          new Column<>("Severity", Listing.Type.KEYWORD, row -> code(row).severity().name()),
          new Column<>("Code", Listing.Type.KEYWORD, row -> row.getFinding().getCode()),
          new Column<>("Kind", Listing.Type.KEYWORD, ProblemInfo::getKind),
          new Column<>("Subject", Listing.Type.TEXT, ProblemInfo::getSubject),
          new Column<>("Since", Listing.Type.TIME, ProblemInfo::getSinceMs));
  private static final Column<ProblemInfo> TEXT =
      new Column<>("Text", Listing.Type.TEXT, row -> row.getFinding().getText());
  private static final Column<ProblemInfo> CLUSTER_ID =
      new Column<>("ClusterId", Listing.Type.TEXT, ProblemInfo::getClusterId);

  private static final Listing<ProblemInfo> PROBLEMS =
      listing(
          "SHOW PROBLEMS",
          List.of(
              TEXT,
              new Column<>("Remedy", Listing.Type.TEXT, row -> code(row).remedy()),
              new Column<>(
                  "SilencedUntil",
                  Listing.Type.TIME,
                  row -> row.isSetSilencedUntilMs() ? row.getSilencedUntilMs() : null),
              CLUSTER_ID));

  private static final Listing<ProblemInfo> HISTORY =
      listing(
          "SHOW PROBLEM HISTORY",
          List.of(
              new Column<>("Ended", Listing.Type.TIME, ProblemInfo::getEndedMs),
              new Column<>(
                  "Seconds",
                  Listing.Type.NUMBER,
                  row -> Math.max(0, row.getEndedMs() - row.getSinceMs()) / 1_000),
              TEXT,
              CLUSTER_ID));

  private final ConfigNodeClient configNode;
  private final ClusterRegions cluster;
  private final WallClock clock;

  public ProblemStatements(ConfigNodeClient configNode, ClusterRegions cluster, WallClock clock) {
    this.configNode = configNode;
    this.cluster = cluster;
    this.clock = clock;
  }

  /** Executes a statement of a user; times are shown in {@code zone}. */
  public StatementResult execute(ProblemStatement statement, String user, ZoneId zone)
      throws StatusException {
    cluster.features().require(Feature.PROBLEMS);
    var base = new TimeBase(zone, cluster.precision());
    if (statement instanceof ProblemStatement.OfDevices ofDevices) {
      cluster.features().require(Feature.WATCHED_DEVICES);
      return new DeviceStatements(configNode).execute(ofDevices, user, base);
    } else if (statement instanceof ProblemStatement.Show show) {
      return PROBLEMS.show(
          rows(configNode.read(node -> node.getProblems())), show.where(), show.rows(), base);
    } else if (statement instanceof ProblemStatement.ShowHistory show) {
      cluster.features().require(Feature.WATCHED_DEVICES);
      return HISTORY.show(
          rows(configNode.read(node -> node.getProblemHistory())), show.where(), show.rows(), base);
    } else if (statement instanceof ProblemStatement.ShowWebhooks) {
      return webhooks(zone);
    } else if (statement instanceof ProblemStatement.ShowSilences) {
      return silences(zone);
    }
    NotificationCall call = call(statement, user);
    RemoteFailure.check(configNode.call(node -> node.manageNotifications(call)));
    return new StatementResult.Done();
  }

  private static Listing<ProblemInfo> listing(String statement, List<Column<ProblemInfo>> further) {
    return new Listing<>(
        statement,
        "Severity = 'CRITICAL'",
        Stream.concat(IDENTITY.stream(), further.stream()).toList());
  }

  private static Stream<ProblemInfo> rows(ProblemsResp answer) throws StatusException {
    RemoteFailure.check(answer.getStatus());
    return answer.getProblems().stream();
  }

  private NotificationCall call(ProblemStatement statement, String user) throws StatusException {
    if (statement instanceof ProblemStatement.CreateWebhook create) {
      return NotificationCall.createWebhook(NotificationAttributes.webhook(create));
    } else if (statement instanceof ProblemStatement.CreateSilence create) {
      SilenceInfo silence = NotificationAttributes.silence(create, user, clock.nowMs());
      if (silence.isOnlyPresent()) {
        cluster.features().require(Feature.LIMITED_SILENCES);
      }
      return NotificationCall.createSilence(silence);
    } else if (statement instanceof ProblemStatement.VerifyWebhook verify) {
      return NotificationCall.verifyWebhook(verify.name());
    } else if (statement instanceof ProblemStatement.DropWebhook drop) {
      return NotificationCall.dropWebhook(drop.name());
    }
    return NotificationCall.dropSilence(((ProblemStatement.DropSilence) statement).name());
  }

  private StatementResult webhooks(ZoneId zone) throws StatusException {
    ResultTable table =
        new ResultTable()
            .text("Name", "Format", "Server", "Severity")
            .columns(TSDataType.INT64, "IntervalSeconds", "Pending")
            .text("LastDelivery", "Failure");
    for (WebhookInfo hook : notifications().getWebhooks()) {
      table.row(
          hook.getName(),
          hook.getFormat(),
          hook.getUrl(),
          hook.getSeverity(),
          hook.getIntervalMs() / 1_000,
          hook.getPending(),
          hook.getDeliveredAtMs() == 0 ? null : ShownTime.of(hook.getDeliveredAtMs(), zone),
          hook.getFailure());
    }
    return table.result();
  }

  private StatementResult silences(ZoneId zone) throws StatusException {
    ResultTable table =
        new ResultTable().text("Name", "Subject", "Code", "Expires", "CreatedBy", "Only");
    for (SilenceInfo silence : notifications().getSilences()) {
      if (silence.getUntilMs() > clock.nowMs()) {
        table.row(
            silence.getName(),
            silence.getSubjects(),
            silence.getCode().isEmpty() ? null : silence.getCode(),
            ShownTime.of(silence.getUntilMs(), zone),
            silence.getCreator(),
            silence.getOnly());
      }
    }
    return table.result();
  }

  private NotificationsResp notifications() throws StatusException {
    NotificationsResp answer = configNode.read(node -> node.getNotifications());
    RemoteFailure.check(answer.getStatus());
    return answer;
  }

  private static ProblemCode code(ProblemInfo row) {
    return ProblemCode.named(row.getFinding().getCode()).orElse(ProblemCode.OTHER);
  }
}
