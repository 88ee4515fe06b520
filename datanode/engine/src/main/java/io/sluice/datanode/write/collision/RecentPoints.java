package io.sluice.datanode.write.collision;

import io.sluice.datanode.write.collision.Collisions.Claims;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * The recent points of one device, by timestamp. Usually each row has a new timestamp and is never
 * looked at again, so it takes only a few elements of arrays. Not thread-safe.
 */
final class RecentPoints {
  /** Beyond this size, even the points that later rows are likely to meet are forgotten. */
  private static final int BYTES_MAX = 4 << 20;

  /** The elements of the arrays, with room to grow. */
  private static final int SLOT_BYTES = 30;

  private static final int ROW_BYTES = 100;
  private static final int NAME_BYTES = 56;
  private static final int POINT_BYTES = 200;

  private long[] times = new long[2];
  private int[] droppedNanos = new int[2];
  private Slot[] slots = new Slot[2];
  private int[] slotBytes = new int[2];
  private int size;
  private int bytes;

  /** The largest list of names, which later slots can share after its own slot is forgotten. */
  private int sharedBytes;

  private long keptFrom = Long.MIN_VALUE;

  /**
   * A point that was admitted.
   *
   * @param valueHash 0 if its origin has no topic
   * @param index of its row in its message
   */
  record Point(
      int droppedNanos, Origin origin, long valueHash, long message, int index, Claims claims) {}

  /** The points of one timestamp. */
  private sealed interface Slot {
    boolean hasAll(List<String> asked);

    boolean isBeingWritten();
  }

  /** The points of one row. Like rows of one write share an instance if they have no hashes. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Row(
      List<String> names, long[] hashes, Origin origin, long message, int index, Claims claims)
      implements Slot {
    @Override
    public boolean hasAll(List<String> asked) {
      return names.equals(asked) || new HashSet<>(names).containsAll(asked);
    }

    @Override
    public boolean isBeingWritten() {
      return !claims.isFinished();
    }
  }

  private record Points(Map<String, Point> byName) implements Slot {
    @Override
    public boolean hasAll(List<String> asked) {
      return byName.keySet().containsAll(asked);
    }

    @Override
    public boolean isBeingWritten() {
      return byName.values().stream().anyMatch(point -> !point.claims().isFinished());
    }
  }

  int bytes() {
    return bytes + sharedBytes;
  }

  /** Returns the time from which no point has been forgotten. */
  long keptFrom() {
    return keptFrom;
  }

  boolean has(long time) {
    return find(time) >= 0;
  }

  /** Returns the latest of some times at which a name has no point; MIN_VALUE if there is none. */
  @SuppressWarnings("ReferenceEquality") // Like rows share a slot, which is then checked once.
  long lastUnknown(long[] asked, List<String> names) {
    long last = Long.MIN_VALUE;
    Slot complete = null;
    for (long time : asked) {
      int slot = find(time);
      if (slot >= 0 && (slots[slot] == complete || slots[slot].hasAll(names))) {
        complete = slots[slot];
      } else {
        last = Math.max(last, time);
      }
    }
    return last;
  }

  /** Returns null if there is no such point. */
  Point at(long time, String name) {
    int slot = find(time);
    return slot < 0 ? null : points(slot).get(name);
  }

  /** Adds the points of a row that are not refused. They replace those of the same name. */
  void add(SentRow row, Claims claims) {
    if (row.isRefused()) {
      return;
    }
    int slot = find(row.time);
    if (slot < 0 && !row.collides()) {
      addRow(-slot - 1, row, claims);
      return;
    } else if (slot < 0) {
      slot = -slot - 1;
      insert(slot, row, new Points(new HashMap<>()), ROW_BYTES);
    }
    Map<String, Point> points = points(slot);
    for (int field = 0; field < row.names.size(); field++) {
      String name = row.names.get(field);
      if (!row.refuses(name)) {
        long hash = row.origin.topic() == 0 ? 0 : Values.hash(row.value(field));
        var point =
            new Point(row.droppedNanos, row.origin, hash, row.message, row.indexInMessage, claims);
        if (points.put(name, point) == null) {
          charge(slot, POINT_BYTES + name.length());
        }
      }
    }
  }

  private void addRow(int slot, SentRow row, Claims claims) {
    Row before = slot > 0 && slots[slot - 1] instanceof Row last ? last : null;
    boolean sameNames = before != null && before.names().equals(row.names);
    if (sameNames
        && before.claims().equals(claims)
        && before.origin().equals(row.origin)
        && row.origin.topic() == 0
        && row.message == 0
        && before.message() == 0) {
      insert(slot, row, before, 0);
      return;
    }
    int added = ROW_BYTES;
    long[] hashes = null;
    if (row.origin.topic() != 0) {
      hashes = new long[row.names.size()];
      Arrays.setAll(hashes, field -> Values.hash(row.value(field)));
      added += Long.BYTES * hashes.length;
    }
    if (!sameNames) {
      int namesBytes = row.names.stream().mapToInt(name -> NAME_BYTES + name.length()).sum();
      added += size == 0 ? 0 : namesBytes;
      sharedBytes = Math.max(sharedBytes, namesBytes);
    }
    List<String> names = sameNames ? before.names() : row.names;
    insert(
        slot,
        row,
        new Row(names, hashes, row.origin, row.message, row.indexInMessage, claims),
        added);
  }

  /** Forgets the oldest points until the others fit, but none from the time {@code needed} on. */
  void forget(long needed, long bytesMax) {
    int count = 0;
    while (count < size && (times[count] < needed ? bytes() > bytesMax : bytes() > BYTES_MAX)) {
      // The latest slot stays if it can, so that the next row shares its names. So does a point
      // that a lookup cannot find yet.
      if ((count == size - 1 || slots[count].isBeingWritten()) && bytes() <= BYTES_MAX) {
        break;
      }
      bytes -= slotBytes[count++];
    }
    if (count > 0) {
      keptFrom = Math.max(keptFrom, Math.min(times[count - 1], Long.MAX_VALUE - 1) + 1);
      size -= count;
      resize(count);
    }
  }

  /** Returns what {@link Arrays#binarySearch} does. */
  private int find(long time) {
    return size == 0 || time > times[size - 1]
        ? -size - 1
        : Arrays.binarySearch(times, 0, size, time);
  }

  private Map<String, Point> points(int slot) {
    if (slots[slot] instanceof Row row) {
      Map<String, Point> points = new HashMap<>();
      for (int field = 0; field < row.names().size(); field++) {
        String name = row.names().get(field);
        long hash = row.hashes() == null ? 0 : row.hashes()[field];
        points.put(
            name,
            new Point(
                droppedNanos[slot], row.origin(), hash, row.message(), row.index(), row.claims()));
        charge(slot, POINT_BYTES + name.length());
      }
      slots[slot] = new Points(points);
    }
    return ((Points) slots[slot]).byName();
  }

  private void insert(int slot, SentRow row, Slot content, int contentBytes) {
    if (size == times.length) {
      resize(0);
    }
    if (slot < size) {
      for (Object array : List.of(times, droppedNanos, slots, slotBytes)) {
        System.arraycopy(array, slot, array, slot + 1, size - slot);
      }
    }
    size++;
    times[slot] = row.time;
    droppedNanos[slot] = row.droppedNanos;
    slots[slot] = content;
    slotBytes[slot] = 0;
    charge(slot, SLOT_BYTES + contentBytes);
  }

  /** Copies {@link #size} slots, beginning at an index, to arrays with room for more. */
  private void resize(int from) {
    int to = from + size + size / 2 + 2;
    times = Arrays.copyOfRange(times, from, to);
    droppedNanos = Arrays.copyOfRange(droppedNanos, from, to);
    slots = Arrays.copyOfRange(slots, from, to);
    slotBytes = Arrays.copyOfRange(slotBytes, from, to);
  }

  private void charge(int slot, int more) {
    slotBytes[slot] += more;
    bytes += more;
  }
}
