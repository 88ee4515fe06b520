package io.sluice.common.backup;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of copying one node.
 *
 * @param number of the backup that this copy has completed, or 0
 * @param sizeBytes of the files in that backup
 * @param corruptFiles how many files were already corrupt at the node
 * @param damage what is wrong with the objects in the target; empty if nothing is
 */
public record BackupReport(
    int number, long sizeBytes, long uploadedBytes, long corruptFiles, String damage) {
  private static final Pattern LINE = Pattern.compile("result (\\d+) (\\d+) (\\d+) (\\d+) (.*)");

  /** Returns the line with which the process reports to its node. */
  public String line() {
    return "result "
        + number
        + " "
        + sizeBytes
        + " "
        + uploadedBytes
        + " "
        + corruptFiles
        + " "
        + damage;
  }

  static Optional<BackupReport> parse(String line) {
    return Optional.of(LINE.matcher(line))
        .filter(Matcher::matches)
        .map(
            fields ->
                new BackupReport(
                    Integer.parseInt(fields.group(1)),
                    Long.parseLong(fields.group(2)),
                    Long.parseLong(fields.group(3)),
                    Long.parseLong(fields.group(4)),
                    fields.group(5)));
  }
}
