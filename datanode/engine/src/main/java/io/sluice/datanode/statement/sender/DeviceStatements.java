package io.sluice.datanode.statement.sender;

import static io.sluice.datanode.statement.sender.TokenAttributes.invalid;

import io.sluice.common.path.PatternList;
import io.sluice.common.rpc.NotificationCall;
import io.sluice.common.rpc.NotificationsResp;
import io.sluice.common.rpc.SenderDeviceInfo;
import io.sluice.common.rpc.SenderDevicesResp;
import io.sluice.common.rpc.WorkingHoursInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WeeklyHours;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.sender.Listing.Column;
import io.sluice.sql.statement.ProblemStatement;
import io.sluice.sql.time.DurationText;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;

/** Executes SHOW SENDER DEVICES, RETIRE DEVICE and the statements about working hours. */
record DeviceStatements(ConfigNodeClient configNode) {
  private static final int PATTERNS_MAX = 100;
  private static final int SENDERS_CHARS_MAX = 256;
  private static final int HOURS_CHARS_MAX = 1_000;
  private static final long PAUSE_MS_MAX = 366 * 86_400_000L;

  private static final Listing<SenderDeviceInfo> DEVICES =
      new Listing<>(
          "SHOW SENDER DEVICES",
          "State = 'STOPPED'",
          List.of(
              new Column<>("Name", Listing.Type.TEXT, SenderDeviceInfo::getSender),
              new Column<>("Path", Listing.Type.TEXT, SenderDeviceInfo::getPath),
              new Column<>("State", Listing.Type.KEYWORD, SenderDeviceInfo::getState),
              new Column<>("Since", Listing.Type.TIME, SenderDeviceInfo::getSinceMs),
              new Column<>("Cause", Listing.Type.TEXT, SenderDeviceInfo::getCause),
              new Column<>("LimitSeconds", Listing.Type.NUMBER, row -> row.getLimitMs() / 1_000),
              new Column<>("WorkingHours", Listing.Type.TEXT, SenderDeviceInfo::getWorkingHours),
              new Column<>("ClusterId", Listing.Type.TEXT, SenderDeviceInfo::getClusterId)));

  StatementResult execute(ProblemStatement.OfDevices statement, String user, TimeBase base)
      throws StatusException {
    if (statement instanceof ProblemStatement.ShowDevices show) {
      SenderDevicesResp answer = configNode.read(node -> node.getSenderDevices(show.senders()));
      RemoteFailure.check(answer.getStatus());
      return DEVICES.show(answer.getDevices().stream(), show.where(), show.rows(), base);
    } else if (statement instanceof ProblemStatement.ShowWorkingHours) {
      return workingHours();
    }
    NotificationCall call = call(statement, user, base.zone());
    RemoteFailure.check(configNode.call(node -> node.manageNotifications(call)));
    return new StatementResult.Done();
  }

  private static NotificationCall call(
      ProblemStatement.OfDevices statement, String user, ZoneId zone) throws StatusException {
    if (statement instanceof ProblemStatement.CreateWorkingHours create) {
      return NotificationCall.createWorkingHours(workingHours(create, user, zone));
    } else if (statement instanceof ProblemStatement.RetireDevices retire) {
      if (retire.patterns().size() > PATTERNS_MAX) {
        throw invalid(
            "RETIRE DEVICE accepts at most %d paths. Use wildcards.".formatted(PATTERNS_MAX));
      }
      return NotificationCall.retireDevices(
          retire.patterns().stream().map(nodes -> String.join(".", nodes)).toList());
    }
    return NotificationCall.dropWorkingHours(
        ((ProblemStatement.DropWorkingHours) statement).name());
  }

  private static WorkingHoursInfo workingHours(
      ProblemStatement.CreateWorkingHours create, String user, ZoneId sessionZone)
      throws StatusException {
    Map<String, String> given =
        TokenAttributes.byName(
            create.attributes(), List.of("senders", "devices", "hours", "time_zone", "pause"));
    if (!given.containsKey("hours") && !given.containsKey("pause")) {
      throw invalid("Specify hours, such as hours='mon-fri 06-22', or pause, such as pause='12h'.");
    }
    String senders = given.getOrDefault("senders", "*");
    if (senders.isEmpty() || senders.length() > SENDERS_CHARS_MAX || senders.contains(",")) {
      throw invalid(
          "senders must be one name, pattern or cluster ID of at most %d characters. * matches any characters."
              .formatted(SENDERS_CHARS_MAX));
    }
    WeeklyHours hours =
        hours(
            given.getOrDefault("hours", "daily 00-24"), zone(given.get("time_zone"), sessionZone));
    return new WorkingHoursInfo(
        create.name(),
        senders,
        given.containsKey("devices") ? devices(given.get("devices")) : List.of(),
        hours.text(),
        hours.zone().getId(),
        given.containsKey("pause") ? pauseMs(given.get("pause")) : 0,
        user);
  }

  private static WeeklyHours hours(String text, ZoneId zone) throws StatusException {
    if (text.length() > HOURS_CHARS_MAX) {
      throw invalid("hours must have at most %d characters.".formatted(HOURS_CHARS_MAX));
    }
    try {
      return new WeeklyHours(text, zone);
    } catch (IllegalArgumentException e) {
      throw invalid("hours is invalid because " + e.getMessage() + ".");
    }
  }

  private static ZoneId zone(String name, ZoneId otherwise) throws StatusException {
    try {
      return name == null ? otherwise : ZoneId.of(name);
    } catch (DateTimeException e) {
      throw invalid(
          "time_zone must be a name such as 'Europe/Berlin', or an offset such as '+01:00'.");
    }
  }

  private static List<String> devices(String list) throws StatusException {
    try {
      // A device can be directly below root, which a series cannot.
      return PatternList.split(list, PATTERNS_MAX).stream()
          .map(text -> PatternList.pattern(text + ".*").nodes())
          .map(nodes -> String.join(".", nodes.subList(0, nodes.size() - 1)))
          .toList();
    } catch (IllegalArgumentException e) {
      throw invalid(
          "devices must list at most %d paths, such as 'root.*.plant.press*, root.site1.lab'. Put a node with other characters than letters, digits and underscores in back-quotes."
              .formatted(PATTERNS_MAX));
    }
  }

  private static long pauseMs(String duration) throws StatusException {
    long pauseMs = DurationText.fixedTicks(duration, TimePrecision.MILLISECOND).orElse(0);
    if (pauseMs < 1_000 || pauseMs > PAUSE_MS_MAX) {
      throw invalid("pause must be a duration from 1s to 366d, such as '45m' or '12h'.");
    }
    return pauseMs;
  }

  private StatementResult workingHours() throws StatusException {
    NotificationsResp answer = configNode.read(node -> node.getNotifications());
    RemoteFailure.check(answer.getStatus());
    ResultTable table =
        new ResultTable()
            .text("Name", "Senders", "Devices", "Hours", "TimeZone")
            .columns(TSDataType.INT64, "PauseSeconds")
            .text("CreatedBy");
    for (WorkingHoursInfo rule : answer.getWorkingHours()) {
      table.row(
          rule.getName(),
          rule.getSenders(),
          rule.getDevices().isEmpty() ? null : String.join(", ", rule.getDevices()),
          rule.getHours(),
          rule.getZone(),
          rule.getPauseMs() == 0 ? null : rule.getPauseMs() / 1_000,
          rule.getCreator());
    }
    return table.result();
  }
}
