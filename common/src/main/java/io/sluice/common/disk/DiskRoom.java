package io.sluice.common.disk;

/**
 * How full a disk is. Shares refer to the space that the node can use, without the files of other
 * programs.
 *
 * <p>Every move leaves its destination with a larger spare share than a disk has that would send
 * data there, so data does not move back and forth.
 *
 * @param dataBytes the size of the logs on the disk
 * @param roomBytes what can be added before the disk rejects writes; may be negative
 */
public record DiskRoom(long dataBytes, long roomBytes) {
  /** The spare share that an optional move leaves, and that relief restores. */
  public static final double AMPLE = 0.2;

  /** The spare share that even a necessary move leaves. */
  public static final double LEAST = 0.05;

  /** A disk with a smaller spare share is relieved. */
  private static final double CROWDED = AMPLE / 2;

  public double spareShare() {
    return isFull() ? 0 : roomBytes / usableBytes();
  }

  private double usableBytes() {
    return Math.max(0, (double) dataBytes + roomBytes);
  }

  public boolean isFull() {
    return roomBytes <= 0;
  }

  public boolean isCrowded() {
    return spareShare() < CROWDED;
  }

  /** Returns the disk with more data, or with less if the amount is negative. */
  public DiskRoom plus(long bytes) {
    return new DiskRoom(dataBytes + bytes, roomBytes - bytes);
  }

  /** Returns the room beyond a spare share; negative if the disk has less. */
  public long roomBeyond(double share) {
    return roomBytes - (long) (share * usableBytes());
  }

  /** Returns the spare share that another disk must keep if it relieves this one. */
  public double shareForRelief() {
    return Math.max(LEAST, 2 * spareShare());
  }
}
