package io.sluice.cli.load;

/**
 * Finds lines of one device that replace earlier ones, as long as its times go one way: then equal
 * times are neighbours, and one row is all that has to be remembered.
 */
final class SameTimes {
  private boolean any;
  private long lastTime;
  private long lastResidue;
  private Object[] lastValues;

  /** 1 upwards, -1 downwards, 0 while there is one time only. */
  private int direction;

  /**
   * Checks the next row.
   *
   * @param values null where there is none; not changed
   * @param found counts what the row replaces
   * @return false if the order of times has changed: equal ones may be anywhere then, and this
   *     class cannot find them
   */
  boolean see(RowReader.Row row, Object[] values, Replacements found) {
    long time = row.time();
    int step = any ? Long.compare(time, lastTime) : 0;
    if (!any || step != 0) {
      if (step * direction < 0) {
        return false;
      }
      direction = step == 0 ? direction : step;
      any = true;
      lastTime = time;
      lastResidue = row.residue();
      lastValues = values;
      return true;
    }
    Object[] merged = lastValues.clone();
    int same = 0;
    int other = 0;
    for (int i = 0; i < values.length; i++) {
      if (values[i] != null) {
        // An equal value is another reading if its time was different before it was rounded.
        boolean repeats = values[i].equals(merged[i]) && row.residue() == lastResidue;
        same += repeats ? 1 : 0;
        other += merged[i] != null && !repeats ? 1 : 0;
        merged[i] = values[i];
      }
    }
    lastValues = merged;
    lastResidue = row.residue();
    found.sameRow(row.line(), same, other);
    return true;
  }
}
