package io.sluice.datanode.statement.load;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * TsFiles in the order in which IoTDB lets one replace another's points: those below a folder
 * {@code unsequence} come last, since they have what was written late; then by version and time in
 * the names, {@code time-version-merges-merges.tsfile}. Files with other names are behind them, by
 * name.
 */
final class WrittenOrder implements Comparator<Path>, Serializable {
  private static final long serialVersionUID = 1L;
  private static final Path LATE = Path.of("unsequence");
  private static final Pattern NAME = Pattern.compile("(\\d{1,18})-(\\d{1,18})-\\d+-\\d+\\.tsfile");
  private static final int TIME = 1;
  private static final int VERSION = 2;

  @Override
  public int compare(Path a, Path b) {
    Matcher first = NAME.matcher(a.getFileName().toString());
    Matcher second = NAME.matcher(b.getFileName().toString());
    boolean named = first.matches();
    if (named != second.matches()) {
      return named ? -1 : 1;
    }
    int order = 0;
    if (named) {
      order = Boolean.compare(late(a), late(b));
      order = order != 0 ? order : compare(first, second, VERSION);
      order = order != 0 ? order : compare(first, second, TIME);
    }
    return order != 0 ? order : a.compareTo(b);
  }

  private static int compare(Matcher first, Matcher second, int part) {
    return Long.compare(Long.parseLong(first.group(part)), Long.parseLong(second.group(part)));
  }

  private static boolean late(Path file) {
    for (Path name : file) {
      if (name.equals(LATE)) {
        return true;
      }
    }
    return false;
  }
}
