package io.sluice.storage.upkeep;

import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.RollupWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Collects a rollup in memory, and chooses the finest buckets that fit into its room. Not
 * thread-safe.
 */
public final class NewRollup implements RollupWriter.Content {
  /**
   * Below the limit of a region, so that a rollup is not rewritten for every input that expires.
   */
  static final double SHARE = 0.028;

  /** Limits the heap that a very large file needs. */
  private static final double FILE_ROOM_BYTES_MAX = 8 << 20;

  /** At about 300 bytes each, the series of a file take at most a tenth of the heap. */
  private static final int SERIES_MAX =
      (int) Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 3_000);

  /** About half a second of work, during which no file of the region can be removed. */
  private static final long POINTS_ENOUGH = 10_000_000;

  private static final long SEGMENT_BYTES_ENOUGH = 2 << 20;

  private static final double[] SHARES_TRIED = {
    FileSegments.SHARES_MAX, 3, 2, 1.5, 1.2, 1, 0.7, 0.4, 0
  };

  private final List<Long> widths;
  private final double share;
  private final List<SealedFile> inputs = new ArrayList<>();
  private final NavigableMap<SeriesKey, Holders> series = new TreeMap<>();
  private int choices;
  private long points;
  private long segmentBytes;

  /** How many times its share a series may take. */
  private double shares = FileSegments.SHARES_MAX;

  private static final class Holders {
    private final Map<Integer, FileSegments.Series> withSegments = new HashMap<>();
    private long inputs;
  }

  /** Begins a rollup whose room is the given share of its inputs. */
  public NewRollup(List<Long> widths, double share) {
    this.widths = widths;
    this.share = share;
  }

  /** Reads a further input. A failure leaves the rollup unchanged. */
  public void add(SealedFile file) throws IOException, StatusException {
    double roomBytes = Math.min(FILE_ROOM_BYTES_MAX, share * (double) file.lengthBytes());
    for (FileSegments.Series one : FileSegments.read(file, widths, roomBytes, SERIES_MAX)) {
      Holders holders = series.computeIfAbsent(one.key(), first -> new Holders());
      points += one.points();
      holders.inputs |= 1L << inputs.size();
      if (!one.segments().isEmpty()) {
        holders.withSegments.put(inputs.size(), one);
        choices++;
        segmentBytes += one.segments().get(0).length;
      }
    }
    inputs.add(file);
  }

  /** Returns whether a further input would need too much time or memory. */
  boolean isFull() {
    return series.size() + choices >= SERIES_MAX / 4
        || points >= POINTS_ENOUGH
        || segmentBytes >= SEGMENT_BYTES_ENOUGH;
  }

  /** Chooses the segments. Returns false if not even the list of the series fits. */
  public boolean fit() throws IOException {
    for (double tried : SHARES_TRIED) {
      shares = tried;
      if ((double) RollupWriter.lengthOf(this) <= share * (double) RollupPlan.bytesOf(inputs)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public List<SealedFile> inputs() {
    return inputs;
  }

  @Override
  public void addTo(RollupWriter writer) throws IOException {
    for (Map.Entry<SeriesKey, Holders> one : series.entrySet()) {
      byte[][] segments = new byte[inputs.size()][];
      one.getValue()
          .withSegments
          .forEach((input, own) -> segments[input] = own.finestWithin(shares));
      writer.add(one.getKey(), one.getValue().inputs, segments);
    }
  }
}
