package io.sluice.datanode.write.collision;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.memtable.MalformedTabletException;
import io.sluice.storage.region.memtable.TabletColumns;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Decides which points may be written, for the devices whose rows all pass this node. Thread-safe.
 */
public final class Collisions {
  /** A row without a timestamp moves ahead by less than this number of timestamps. */
  public static final int MOVES_MAX = 1_000;

  /** A writer whose privileges are already checked. */
  public static final Writer AUTHORIZED =
      new Writer() {
        @Override
        public String user() {
          return "";
        }

        @Override
        public List<? extends SentRow> permitted(List<? extends SentRow> rows) {
          return rows;
        }
      };

  /** Holds about 10,000 lines of one device. */
  private static final int DEVICE_BYTES_MAX = 256 << 10;

  private final long bytesMax;
  private final Cache<String, DeviceHistory> histories;
  private final AtomicLong finishedWrites = new AtomicLong();

  /** Whoever writes the rows. */
  public interface Writer {
    /** Returns the name under which the answer of {@link #permitted} is remembered. */
    String user();

    /** Returns those rows of one device that can be written. The others claim no place. */
    List<? extends SentRow> permitted(List<? extends SentRow> rows) throws StatusException;
  }

  /** The stored points. */
  @FunctionalInterface
  public interface Store {
    /** Answers lookups. */
    void read(List<Lookup> lookups) throws StatusException;
  }

  /** The claims of the rows of one write. */
  final class Claims implements Permit {
    private volatile long finishedAs = Long.MAX_VALUE;

    private Claims() {}

    boolean isFinished() {
      return finishedAs != Long.MAX_VALUE;
    }

    /** Returns whether the points that were written are part of the answer to a lookup. */
    boolean finishedBefore(Lookup lookup) {
      return finishedAs <= lookup.finishedWrites;
    }

    @Override
    public void close() {
      finishedAs = finishedWrites.incrementAndGet();
    }
  }

  /** Creates an instance that remembers recent rows in about this much memory. */
  public Collisions(long bytesMax) {
    this.bytesMax = bytesMax;
    this.histories =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(bytesMax)
            .<String, DeviceHistory>weigher((device, history) -> device.length() + history.bytes())
            .build();
  }

  /**
   * Decides about rows as if nothing else had ever been written.
   *
   * @param devices as from {@link SentRow#byDevice}
   */
  public static void preview(List<? extends List<? extends SentRow>> devices) {
    try (Claims claims = new Collisions(0).new Claims()) {
      for (List<? extends SentRow> rows : devices) {
        new DeviceHistory(0).admit(rows, null, claims);
      }
    }
  }

  /**
   * Moves the rows that need a free timestamp, and marks the points that must not be written. It
   * blocks if it must read stored points.
   *
   * @param devices as from {@link SentRow#byDevice}
   * @param tenures returns a number for a device. When it rises, the device's rows are forgotten.
   * @throws StatusException if the writer or the store does. Nothing must be written then.
   */
  Claims admit(
      List<? extends List<? extends SentRow>> devices,
      Writer writer,
      Store store,
      ToLongFunction<String> tenures)
      throws StatusException {
    var admission = new Admission(writer, tenures);
    try {
      for (List<? extends SentRow> rows : devices) {
        if (!admission.tryRows(rows, /* permitted= */ false, null)) {
          List<? extends SentRow> permitted = writer.permitted(rows);
          if (!permitted.isEmpty()) {
            admission.tryRows(permitted, /* permitted= */ true, null);
          }
        }
      }
      if (!admission.lookups.isEmpty()) {
        store.read(admission.lookups);
        admission.lookups.forEach(one -> admission.tryRows(one.rows, /* permitted= */ true, one));
      }
      return admission.claims;
    } catch (StatusException | RuntimeException e) {
      admission.claims.close();
      throw e;
    }
  }

  /** Notes the points of an entry, because a writer with exact times claims none. */
  void written(LogEntry entry) {
    if (entry instanceof LogEntry.Restricted restricted) {
      written(restricted.entry());
    } else if (entry instanceof LogEntry.InsertTablet tablet) {
      written(tablet.device(), () -> times(tablet), tablet.columns());
    } else if (entry instanceof LogEntry.InsertRows insert && histories.estimatedSize() > 0) {
      for (LogEntry.Row row : insert.rows()) {
        written(row.device(), () -> new long[] {row.time()}, row.columns());
      }
    }
  }

  private void written(String device, Supplier<long[]> times, List<SeriesSpec> columns) {
    DeviceHistory history = histories.policy().getIfPresentQuietly(device);
    if (history != null) {
      synchronized (history) {
        history.written(times, columns);
      }
    }
  }

  private static long[] times(LogEntry.InsertTablet tablet) {
    try {
      return TabletColumns.times(tablet);
    } catch (MalformedTabletException refusedByItsRegion) {
      return new long[0];
    }
  }

  /** Returns the memory of all histories. */
  long bytes() {
    return histories.policy().eviction().orElseThrow().weightedSize().orElseThrow();
  }

  /** One call of {@link #admit}. */
  private final class Admission {
    final Claims claims = new Claims();
    final List<Lookup> lookups = new ArrayList<>(0);
    private final Writer writer;
    private final ToLongFunction<String> tenures;

    /** Half of the memory is left for the devices that are above their share. */
    private final long deviceBytes =
        Math.min(DEVICE_BYTES_MAX, bytesMax / 2 / Math.max(1, histories.estimatedSize()));

    private boolean decided;

    Admission(Writer writer, ToLongFunction<String> tenures) {
      this.tenures = tenures;
      this.writer = writer;
    }

    /**
     * Returns whether the rows of a device are decided. If they are not although they are
     * permitted, it has added their lookup.
     *
     * @param answer null if the stored points were not read
     */
    boolean tryRows(List<? extends SentRow> rows, boolean permitted, Lookup answer) {
      decided = false;
      histories
          .asMap()
          .compute(
              rows.get(0).device,
              (device, known) -> {
                if (!permitted && (known == null || !writer.user().equals(known.user))) {
                  return known;
                }
                long tenure = tenures.applyAsLong(device);
                DeviceHistory history =
                    known == null || known.tenure < tenure ? new DeviceHistory(tenure) : known;
                synchronized (history) {
                  history.user = writer.user();
                  decided = answer != null || !history.needsLookup(rows);
                  if (decided) {
                    history.forget(rows, deviceBytes);
                    history.admit(rows, answer, claims);
                  } else if (permitted) {
                    lookups.add(history.lookup(rows, finishedWrites.get()));
                  }
                }
                return history;
              });
      return decided;
    }
  }
}
