package io.sluice.datanode.mqtt.sparkplug.core;

import org.apache.tsfile.utils.Binary;

/**
 * One value of a message. Each member of a template instance is a metric of its own.
 *
 * @param alias null if it has none
 * @param name null if it has none
 * @param member the path within the named template instance, beginning with a slash; or empty
 * @param datatype Sparkplug's number; 0 if the message omits it
 * @param time {@link #NO_TIME} if the message has none. It is in milliseconds on the wire, and in
 *     the cluster's unit once the message has been read.
 * @param value Integer, Long, Float, Double, Boolean, String or Binary, as on the wire; or null
 * @param stored false if the metric only defines an alias
 */
public record Metric(
    Long alias,
    String name,
    String member,
    int datatype,
    long time,
    int quality,
    Object value,
    boolean stored,
    boolean historical) {
  public static final long NO_TIME = Long.MIN_VALUE;

  private static final int OVERHEAD_BYTES = 250;

  /** Returns the metric with another time. */
  public Metric at(long other) {
    return new Metric(alias, name, member, datatype, other, quality, value, stored, historical);
  }

  /** Returns the metric as one that only defines its alias. */
  public Metric unstored() {
    return new Metric(alias, name, member, datatype, NO_TIME, quality, value, false, historical);
  }

  /** Returns an estimate of the heap that the metric occupies. */
  public long heapBytes() {
    long valueBytes =
        value instanceof Binary bytes
            ? bytes.getLength()
            : value instanceof String text ? text.length() : 0;
    return OVERHEAD_BYTES + (name == null ? 0 : name.length()) + member.length() + valueBytes;
  }
}
