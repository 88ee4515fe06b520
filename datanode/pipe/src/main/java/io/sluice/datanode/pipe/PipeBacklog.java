package io.sluice.datanode.pipe;

import io.sluice.common.config.Parameters;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.routing.DiskSpace;
import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.report.Shipped;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how much pipes, running or not, have yet to send of the files of regions led here, and
 * enforces the limit. Until a receiver has said in this process what it has, all of a region may
 * have to be sent. Only data since the start counts against the limit, so that neither a restart
 * nor a new pipe makes a node refuse writes. {@link #look} is called by one thread; the rest is
 * thread-safe and does not block.
 */
public final class PipeBacklog implements DiskSpace.Backlog {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final long LOOK_EVERY_MS = 1_000;
  private static final double WARN_SHARE = 0.8;

  /** Files are dropped until the backlog is this fraction of the limit. */
  private static final double KEPT_SHARE = 0.9;

  private final Supplier<List<SourceRegion>> led;
  private final Function<UUID, List<Shipped>> shipped;
  private final MonotonicClock clock;
  private final Map<UUID, Excess> excesses = new ConcurrentHashMap<>();
  private Map<PipeRegion, Position> positions = Map.of();
  private long lookedAtMs = Long.MIN_VALUE;
  private boolean warned;
  private volatile LongSupplier missingBytes = () -> 0;
  private volatile BooleanSupplier dropSupported = () -> true;
  private volatile ExpiredBytes expiredBytes = (region, scope) -> 0;
  private volatile Limit limit = new Limit(0, false);
  private volatile List<Unsent> unsent = List.of();

  /** Whether dropping expired files will end the excess, so that writes need not be refused. */
  private volatile boolean belowLimitWithoutExpired;

  /**
   * The operator's settings.
   *
   * @param bytesMax backlog of one pipe, at most; 0: limited by the disk only
   * @param dropOldest whether unsent files are dropped at the limit; otherwise writes are refused
   */
  public record Limit(long bytesMax, boolean dropOldest) {}

  /** Measures the expired files that are kept because a pipe has not sent them. */
  @FunctionalInterface
  public interface ExpiredBytes {
    /** Returns the size of the expired files that an excess of this scope can remove. */
    long of(UUID region, Excess scope);
  }

  private record PipeRegion(long pipe, UUID region) {}

  /**
   * Log indexes in a region.
   *
   * @param received end of the last changeset that the receiver has applied; 0 when unknown
   * @param countedFrom files that end behind this index count against the limit
   */
  private record Position(long received, long countedFrom) {
    /**
     * A stopped pipe reports no position. What a restored receiver has lost does not count against
     * the limit, which would drop the only copy.
     */
    Position of(Shipped pipe) {
      return pipe.passedTo() == 0
          ? this
          : new Position(pipe.passedTo(), Math.max(countedFrom, pipe.position()));
    }
  }

  /**
   * Of one pipe and region.
   *
   * @param bytes it may have to send
   * @param countedBytes the part of them that counts against the limit
   * @param storedBytes size of all files of the region; computed only when some may have to be
   *     dropped
   */
  private record Unsent(
      Shipped pipe,
      UUID region,
      Position position,
      long bytes,
      long countedBytes,
      long storedBytes) {
    /** Returns an excess over the limit, or else over the space on the disk. */
    Excess excess(boolean limited, long freedBytes, boolean expiredOnly) {
      return new Excess(
          Map.of(pipe.pipeNumber(), position.received()),
          limited ? position.countedFrom() : RegionImage.NOTHING,
          freedBytes,
          expiredOnly);
    }
  }

  public PipeBacklog(
      Supplier<List<SourceRegion>> led,
      Function<UUID, List<Shipped>> shipped,
      MonotonicClock clock) {
    this.led = led;
    this.shipped = shipped;
    this.clock = clock;
  }

  public void limit(Limit allowed) {
    limit = allowed;
  }

  /** While the condition is false, writes are refused at the limit whatever the policy is. */
  public void dropOnlyIf(BooleanSupplier supported) {
    dropSupported = supported;
  }

  private boolean drops(Limit allowed) {
    return allowed.dropOldest() && dropSupported.getAsBoolean();
  }

  /**
   * @param bytes how many bytes the disk lacks
   */
  public void dropFor(LongSupplier bytes) {
    missingBytes = bytes;
  }

  /** When space runs out, expired files are dropped first, whatever the policy is. */
  public void dropExpiredFirst(ExpiredBytes bytes) {
    expiredBytes = bytes;
  }

  /** Updates the backlog; to be called regularly. */
  public void look() {
    long nowMs = clock.nowMs();
    if (lookedAtMs != Long.MIN_VALUE && nowMs - lookedAtMs < LOOK_EVERY_MS) {
      return;
    }
    lookedAtMs = nowMs;
    Map<PipeRegion, Position> known = new HashMap<>();
    List<Unsent> now = new ArrayList<>();
    for (SourceRegion region : led.get()) {
      for (Shipped pipe : shipped.apply(region.id())) {
        PipeRegion key = new PipeRegion(pipe.pipeNumber(), region.id());
        Position before =
            positions.getOrDefault(key, new Position(0, Math.max(0, region.logEnd())));
        Position at = before.of(pipe);
        known.put(key, at);
        long counted = region.backlog(key.pipe(), at.received(), at.countedFrom()).bytes();
        boolean all = pipe.position() >= at.countedFrom();
        long bytes = all ? counted : region.backlog(key.pipe(), at.received(), 0).bytes();
        boolean sentSome = drops(limit) && at.received() > 0;
        long stored = sentSome ? region.backlog(key.pipe(), 0, 0).bytes() : bytes;
        now.add(new Unsent(pipe, region.id(), at, bytes, counted, stored));
      }
    }
    positions = known;
    belowLimitWithoutExpired = belowLimitWithoutExpired(now);
    unsent = List.copyOf(now);
    findExcesses();
    warn();
  }

  private boolean belowLimitWithoutExpired(List<Unsent> feeds) {
    long bytesMax = limit.bytesMax();
    if (bytesMax == 0
        || !dropSupported.getAsBoolean()
        || largestOfAPipe(feeds, Unsent::countedBytes) < bytesMax) {
      return false;
    }
    return largestOfAPipe(feeds, one -> one.countedBytes() - expiredBytes(one, true)) < bytesMax;
  }

  private void warn() {
    Limit allowed = limit;
    boolean much = allowed.bytesMax() > 0 && countedBytes() >= WARN_SHARE * allowed.bytesMax();
    if (much && !warned) {
      LOG.warn(
          "a pipe has nearly as much to send as it may, then {}{}",
          drops(allowed) ? "the oldest of it is dropped" : "writes are refused",
          text());
    }
    warned = much;
  }

  /**
   * Distributes what has to be dropped over the regions, in proportion to their size. For a full
   * disk, a region drops its oldest files whether sent or not, since sent ones are at the receiver.
   */
  private void findExcesses() {
    excesses.clear();
    Limit allowed = limit;
    if (!dropSupported.getAsBoolean()) {
      return;
    }
    if (!overLimit(allowed)) {
      free(unsent, missingBytes.getAsLong(), /* limited= */ false);
    }
    for (List<Unsent> pipe :
        unsent.stream().collect(Collectors.groupingBy(one -> one.pipe().pipeNumber())).values()) {
      long counted = pipe.stream().mapToLong(Unsent::countedBytes).sum();
      if (allowed.bytesMax() > 0 && counted >= allowed.bytesMax()) {
        free(pipe, counted - (long) (KEPT_SHARE * allowed.bytesMax()), /* limited= */ true);
      }
    }
  }

  private void free(List<Unsent> feeds, long bytes, boolean limited) {
    if (bytes <= 0) {
      return;
    }
    long[] shares = feeds.stream().mapToLong(one -> expiredBytes(one, limited)).toArray();
    boolean expiredOnly = Arrays.stream(shares).sum() > 0 || !limit.dropOldest();
    if (!expiredOnly) {
      shares =
          feeds.stream().mapToLong(limited ? Unsent::countedBytes : Unsent::storedBytes).toArray();
    }
    long all = Arrays.stream(shares).sum();
    for (int i = 0; i < shares.length; i++) {
      if (shares[i] > 0) {
        Unsent one = feeds.get(i);
        excesses.merge(
            one.region(),
            one.excess(limited, 1 + (long) ((double) bytes * shares[i] / all), expiredOnly),
            Excess::and);
      }
    }
  }

  private long expiredBytes(Unsent one, boolean limited) {
    return expiredBytes.of(one.region(), one.excess(limited, 0, /* expiredOnly= */ true));
  }

  boolean hasExcess(UUID region) {
    return excesses.containsKey(region);
  }

  /** See {@link io.sluice.storage.region.compact.PipeFloors#takeExcess}. */
  Optional<Excess> takeExcess(UUID region) {
    // A pipe below the limit can lose the files too, so its loss must be recorded.
    Map<Long, Long> all =
        unsent.stream()
            .filter(one -> one.region().equals(region))
            .collect(
                Collectors.toMap(one -> one.pipe().pipeNumber(), one -> one.position().received()));
    return Optional.ofNullable(excesses.remove(region))
        .map(excess -> excess.and(new Excess(all, excess.after(), 0, excess.expiredOnly())));
  }

  private boolean overLimit(Limit allowed) {
    return allowed.bytesMax() > 0 && countedBytes() >= allowed.bytesMax();
  }

  /** The largest backlog of a pipe that counts against the limit. */
  private long countedBytes() {
    return largestOfAPipe(unsent, Unsent::countedBytes);
  }

  private static long largestOfAPipe(List<Unsent> feeds, ToLongFunction<Unsent> bytes) {
    Map<String, Long> byPipe = new HashMap<>();
    feeds.forEach(one -> byPipe.merge(one.pipe().pipe(), bytes.applyAsLong(one), Long::sum));
    return byPipe.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /** The backlog of each pipe, in bytes of files. */
  public Map<String, Long> bytes() {
    Map<String, Long> bytes = new HashMap<>();
    unsent.forEach(one -> bytes.merge(one.pipe().pipe(), one.bytes(), Long::sum));
    return bytes;
  }

  @Override
  public boolean full() {
    Limit allowed = limit;
    return !drops(allowed) && overLimit(allowed) && !belowLimitWithoutExpired;
  }

  @Override
  public String text() {
    return bytes().entrySet().stream()
        .filter(pipe -> pipe.getValue() > 0)
        .max(Map.Entry.comparingByValue(Comparator.naturalOrder()))
        .map(
            pipe ->
                "; pipe %s has up to %,d bytes of this node's files to send (%s=%d)"
                    .formatted(
                        pipe.getKey(),
                        pipe.getValue(),
                        Parameters.DN_SYNC_BACKLOG_BYTES_MAX.key(),
                        limit.bytesMax()))
        .orElse("");
  }
}
