package io.sluice.common.backup;

import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.backup.cost.BackupUsage;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of copying one node.
 *
 * @param number of the backup that this copy has completed, or 0
 * @param sizeBytes of the files in that backup
 * @param corruptFiles how many files were already corrupt at the node
 * @param damage what is wrong with the objects in the target; empty if nothing is
 * @param targetInHome whether the target would be lost with the node's home directory
 */
public record BackupReport(
    int number,
    long sizeBytes,
    long uploadedBytes,
    long corruptFiles,
    BackupCost cost,
    boolean targetInHome,
    String damage) {
  private static final Pattern LINE = Pattern.compile("result ((?:\\d+ ){13}(?:true|false)) (.*)");

  /** Returns the line with which the process reports to its node. */
  public String line() {
    return Stream.of(
            "result",
            number,
            sizeBytes,
            uploadedBytes,
            corruptFiles,
            cost.own().text(),
            cost.month().text(),
            cost.checkDays(),
            targetInHome,
            damage)
        .map(String::valueOf)
        .collect(Collectors.joining(" "));
  }

  static Optional<BackupReport> parse(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String[] fields = parts.group(1).split(" ", -1);
    return Optional.of(
        new BackupReport(
            Integer.parseInt(fields[0]),
            Long.parseLong(fields[1]),
            Long.parseLong(fields[2]),
            Long.parseLong(fields[3]),
            new BackupCost(
                BackupUsage.parse(fields, 4),
                BackupUsage.parse(fields, 8),
                Integer.parseInt(fields[12])),
            Boolean.parseBoolean(fields[13]),
            parts.group(2)));
  }
}
