package io.sluice.datanode.query.operator;

/**
 * One key to sort by.
 *
 * @param column which value column, {@link #TIME} for the time
 * @param nullsFirst where rows without a value stand, whatever the direction
 */
public record SortColumn(int column, boolean descending, boolean nullsFirst) {
  public static final int TIME = -1;
}
