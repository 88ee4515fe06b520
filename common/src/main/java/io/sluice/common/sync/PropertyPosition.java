package io.sluice.common.sync;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * How far a receiving region has applied the tags, attributes and aliases of a source.
 *
 * @param pipeNumber negated if the receiver has passed a sampling that it was too old to store
 * @param revision the last revision of the source's property journal that was applied
 * @param logIndex the index of the source's log at which that journal was read
 * @param epoch the epoch of {@code logIndex}, by which a restored sender detects that it has lost
 *     this part of its log
 */
public record PropertyPosition(long pipeNumber, long revision, long logIndex, long epoch) {
  /** The position of a region that has received no properties from the source. */
  public static final PropertyPosition NONE = new PropertyPosition(0, 0, 0, EpochHistory.NONE);

  /** Returns the revision after which a pipe continues, or 0 if it must start again. */
  public long revisionFor(long pipe, EpochHistory epochs, long logEnd) {
    boolean valid =
        pipe == Math.abs(pipeNumber) && logIndex <= logEnd && epochs.numberAt(logIndex) == epoch;
    return valid ? revision : 0;
  }

  /** Writes the form that frames, log entries and manifests share. */
  public void write(DataOutput out) throws IOException {
    out.writeLong(pipeNumber);
    out.writeLong(revision);
    out.writeLong(logIndex);
    out.writeLong(epoch);
  }

  /** Reads what {@link #write} wrote. */
  public static PropertyPosition read(DataInput in) throws IOException {
    return new PropertyPosition(in.readLong(), in.readLong(), in.readLong(), in.readLong());
  }
}
