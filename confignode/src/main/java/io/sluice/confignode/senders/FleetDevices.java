package io.sluice.confignode.senders;

import io.sluice.common.device.DeviceReport;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderDeviceInfo;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.value.Fields;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.WorkingHours;
import io.sluice.confignode.core.problem.DeviceProblems;
import io.sluice.confignode.core.problem.DeviceRoster;
import io.sluice.confignode.core.problem.Expectations;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Connects the senders' lists of devices with their reports and with statements. Not thread-safe.
 */
final class FleetDevices {
  /** Limits the memory of all lists. A thousand series take about 3 KB. */
  private static final long BYTES_MAX = 64 << 20;

  private static final int ROWS_MAX = 100_000;

  private final SenderTable table;
  private final Random serials = new SecureRandom();

  /** Valid for the present rules and minimum. */
  private final Map<Sender.Profile, Expectations> expectations = new HashMap<>();

  private List<WorkingHours> rules = List.of();

  private long limitMsMin;

  private long bytes;

  FleetDevices(SenderTable table) {
    this.table = table;
  }

  /** Takes over the operator's present expectations. */
  void update(Collection<WorkingHours> workingHours, long pauseMs) {
    List<WorkingHours> sorted = workingHours.stream().sorted(WorkingHours.PRECEDENCE).toList();
    if (!sorted.equals(rules)
        || pauseMs != limitMsMin
        || expectations.size() > 2 * table.tracked().size()) {
      rules = sorted;
      limitMsMin = pauseMs;
      expectations.clear();
    }
    bytes = table.tracked().values().stream().mapToLong(FleetDevices::bytesOf).sum();
  }

  private static int bytesOf(TrackedSender row) {
    return row.watch().roster().memo().entries().remaining();
  }

  Expectations expectationsOf(TrackedSender row) {
    return expectations.computeIfAbsent(
        row.profile(), profile -> Expectations.of(profile, rules, limitMsMin));
  }

  /** Applies the reports of devices, and returns the lists that senders need, by channel. */
  Map<String, ByteBuffer> answer(SendersReport report, long epochMs) {
    Map<String, ByteBuffer> lists = new HashMap<>();
    for (SenderContact contact : report.getContacts()) {
      TrackedSender row = contact.isSetDevices() ? table.rowOf(contact).orElse(null) : null;
      if (row == null || row.retired()) {
        continue;
      }
      List<DeviceReport> reports =
          contact.getDevices().stream()
              .map(one -> Fields.decode(Fields.bytesOf(one), DeviceReport::read))
              .toList();
      long heardMs = epochMs - (report.getNowMs() - contact.getHeardAtMs());
      bytes -= bytesOf(row);
      row.watch()
          .roster()
          .report(
              reports,
              new DeviceRoster.Contact(heardMs, row.timeoutMs(), limitMsMin, bytes < BYTES_MAX),
              () -> serials.nextLong(1, Long.MAX_VALUE / 2))
          .ifPresent(known -> lists.put(contact.getChannel(), Fields.encode(known::write)));
      bytes += bytesOf(row);
    }
    return lists;
  }

  /** Returns the rows of SHOW SENDER DEVICES, with the stopped devices first. */
  List<SenderDeviceInfo> list(SenderScope scope, long epochMs) throws StatusException {
    List<TrackedSender> senders =
        table.tracked().values().stream()
            .filter(row -> !row.retired() && scope.includes(row.profile()))
            .toList();
    long count =
        senders.stream()
            .map(row -> row.watch().roster().memo())
            .mapToLong(memo -> Math.max(memo.devices(), memo.quiet()))
            .sum();
    if (count > ROWS_MAX) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "These senders have more than %d devices. Name fewer, as in SHOW SENDER DEVICES 'site1*'."
              .formatted(ROWS_MAX));
    }
    List<SenderDeviceInfo> rows = new ArrayList<>();
    for (TrackedSender sender : senders) {
      String id = sender.profile().clusterId().toString();
      for (DeviceProblems.Row row :
          sender.watch().deviceRows(expectationsOf(sender), sender.isDescribed(), epochMs)) {
        rows.add(
            new SenderDeviceInfo(
                    sender.profile().clusterName(),
                    id,
                    row.path(),
                    row.state(),
                    row.sinceMs(),
                    row.limitMs())
                .setCause(row.cause())
                .setWorkingHours(row.rule().map(WorkingHours::name).orElse(null)));
      }
    }
    rows.sort(
        Comparator.comparing(
                (SenderDeviceInfo row) -> !row.getState().equals(DeviceProblems.STOPPED))
            .thenComparing(SenderDeviceInfo::getSender)
            .thenComparing(SenderDeviceInfo::getPath));
    return rows;
  }

  /** Runs RETIRE DEVICE, and returns the memos that it has changed. */
  List<ProblemMemo> retire(List<PathPattern> patterns) throws StatusException {
    List<ProblemMemo> changed = new ArrayList<>();
    boolean any = false;
    for (TrackedSender row : table.tracked().values()) {
      if (row.watch().retire(patterns, expectationsOf(row).prefix())) {
        any = true;
        changed.addAll(row.watch().memos(limitMsMin));
      }
    }
    if (!any) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "No device or series at %s has stopped delivering. Use a Path from SHOW SENDER DEVICES whose State is not DELIVERING."
              .formatted(PatternList.join(patterns)));
    }
    return changed;
  }
}
