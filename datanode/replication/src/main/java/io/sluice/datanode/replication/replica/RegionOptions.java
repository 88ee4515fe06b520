package io.sluice.datanode.replication.replica;

/**
 * When a region seals, and what its node allows it.
 *
 * @param sealBytes an open memtable of this many bytes is sealed
 * @param sealAgeMs an open memtable is sealed this long after its first row
 * @param sealSoonMs after {@link io.sluice.storage.region.replica.LocalRegion#sealSoon}, at the
 *     latest this much later
 * @param memtableBytesMax memtables of all regions of this node together; at this limit writers
 *     wait, then are refused
 * @param inFlightBytesMax bytes of proposed entries not yet applied, all regions together; likewise
 * @param writeWaitMs how long a writer waits at a limit, or for a leader, before it is refused
 * @param keptLogBytesMax log behind the manifest that stays for members that are behind; who is
 *     further behind copies the region instead
 * @param retiredLogBytes seals at this many bytes of log since the last one, whatever they hold,
 *     unless {@link LogAllowance} allows more
 * @param unsealedLogBytesMax what {@link LogAllowance} divides among the logs of this node
 */
public record RegionOptions(
    long sealBytes,
    long sealAgeMs,
    long sealSoonMs,
    long memtableBytesMax,
    long inFlightBytesMax,
    long writeWaitMs,
    long retiredLogBytes,
    long keptLogBytesMax,
    long unsealedLogBytesMax) {

  /** For a heap of 256 MB and more. */
  public static final RegionOptions DEFAULT =
      new RegionOptions(32L << 20, 600_000, 300, 96L << 20, 32L << 20, 5_000, 64L << 20, 64L << 20);

  /** Creates options with which every log has the limit {@code retiredLogBytes}. */
  public RegionOptions(
      long sealBytes,
      long sealAgeMs,
      long sealSoonMs,
      long memtableBytesMax,
      long inFlightBytesMax,
      long writeWaitMs,
      long retiredLogBytes,
      long keptLogBytesMax) {
    this(
        sealBytes,
        sealAgeMs,
        sealSoonMs,
        memtableBytesMax,
        inFlightBytesMax,
        writeWaitMs,
        retiredLogBytes,
        keptLogBytesMax,
        0);
  }
}
