package io.sluice.datanode.collector.core;

import org.apache.tsfile.enums.TSDataType;

/**
 * A changed value. Its times are those of the server, or {@link Ticks#NONE}.
 *
 * @param type null if there is no value to store
 * @param value as in a row, but a TIMESTAMP is in ticks. An array is a list, in which null stands
 *     for an element that cannot be stored.
 * @param overflow whether the server has discarded the values before it
 * @param defect null for none
 */
public record Reading(
    int handle,
    TSDataType type,
    Object value,
    int quality,
    boolean overflow,
    long sourceTime,
    long serverTime,
    Defect defect) {
  public static final int VALUE_BYTES_MAX = 64 << 10;
  public static final int ELEMENTS_MAX = 100;

  /** Why a variable has no value to store. */
  public enum Defect {
    REMOVED("the server no longer has it"),
    FORBIDDEN("the user may not read it"),
    ARRAY("only arrays with one dimension and up to " + ELEMENTS_MAX + " elements are stored"),
    NO_ROOM("its elements exceed the limit of variables. Select fewer nodes"),
    UNSUPPORTED("its data type is not supported"),
    OUT_OF_RANGE("its value exceeds the range of its series"),
    TOO_LARGE("its value is larger than " + (VALUE_BYTES_MAX >> 10) + " KiB");

    private final String cause;

    Defect(String cause) {
      this.cause = cause;
    }

    public String cause() {
      return cause;
    }
  }

  /** Returns a reading with the same times. */
  Reading with(Object otherValue, int otherQuality) {
    return new Reading(
        handle,
        otherValue == null ? null : type,
        otherValue,
        otherQuality,
        overflow,
        sourceTime,
        serverTime,
        defect);
  }
}
