package io.sluice.datanode.request;

/**
 * The size of a region or a database.
 *
 * @param diskBytes size of the data files of one replica
 */
public record SpaceUsage(long devices, long series, long diskBytes) {
  public static final SpaceUsage NONE = new SpaceUsage(0, 0, 0);

  public SpaceUsage plus(SpaceUsage other) {
    return new SpaceUsage(
        devices + other.devices, series + other.series, diskBytes + other.diskBytes);
  }
}
