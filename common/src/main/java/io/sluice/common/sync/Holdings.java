package io.sluice.common.sync;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.common.ttl.ExpiryCutoffs;
import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a receiver still has of the points that one region has sent to it (ADR 123). Paths are the
 * receiver's, and timestamps are the sender's.
 *
 * @param position it has applied the pipe's changesets up to this log index
 * @param cutoffs its TTLs and its clock
 * @param expired what it has removed, whatever its TTLs are now
 * @param lost the times of its corrupt files, and of the files that it has given up
 */
public record Holdings(long position, ExpiryCutoffs cutoffs, ExpiredPoints expired, TimeSet lost) {
  private static final int DEVICES_MAX = 4_096;
  private static final int RANGES_MAX = 16;

  /** Limits the size, by counting more points as expired or lost. */
  public Holdings {
    if (expired.byDevice().size() > DEVICES_MAX) {
      expired = ExpiredPoints.before(expired.ofAny());
    }
    lost = lost.coarsened(RANGES_MAX);
  }

  /** Describes a receiver that has nothing of the region. */
  public static Holdings nothingOf(String database) {
    var ttl = new DatabaseTtl(database, DatabaseTtl.FOREVER, new TreeMap<>());
    return new Holdings(0, new ExpiryCutoffs(ttl, 0), ExpiredPoints.NONE, TimeSet.EMPTY);
  }

  public void write(DataOutput out) throws IOException {
    out.writeLong(position);
    cutoffs.write(out);
    out.writeLong(expired.ofAll());
    out.writeInt(expired.byDevice().size());
    for (Map.Entry<Integer, Long> device : new TreeMap<>(expired.byDevice()).entrySet()) {
      out.writeInt(device.getKey());
      out.writeLong(device.getValue());
    }
    out.writeInt(lost.ranges().size());
    for (TimeRange range : lost.ranges()) {
      out.writeLong(range.first());
      out.writeLong(range.last());
    }
  }

  public static Holdings read(DataInput in) throws IOException {
    long position = in.readLong();
    ExpiryCutoffs cutoffs = ExpiryCutoffs.read(in);
    long ofAll = in.readLong();
    Map<Integer, Long> byDevice = new HashMap<>();
    Fields.readList(in, DEVICES_MAX, item -> Map.entry(item.readInt(), item.readLong()))
        .forEach(device -> byDevice.merge(device.getKey(), device.getValue(), Math::max));
    return new Holdings(
        position,
        cutoffs,
        new ExpiredPoints(ofAll, byDevice),
        new TimeSet(
            Fields.readList(
                in, RANGES_MAX, item -> new TimeRange(item.readLong(), item.readLong()))));
  }
}
