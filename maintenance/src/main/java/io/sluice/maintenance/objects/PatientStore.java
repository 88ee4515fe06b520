package io.sluice.maintenance.objects;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.problem.Durations;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Repeats reads while a store is unavailable. An object that keeps failing while the store delivers
 * others is unreadable, and counts as missing. Writes are not repeated.
 */
public final class PatientStore implements ObjectStore {
  /** A store that fails two of three requests fails so many in a row once in 3,000 objects. */
  private static final int FAILURES_MAX = 20;

  /** The limit if the failure is definite, or if the attempts are slow. */
  private static final int FEW_FAILURES = 3;

  /** For so many of the longest pauses, an object may be unavailable without being unreadable. */
  private static final int UNREADABLE_PAUSES = 15;

  /** A store that has never answered may have the wrong address. */
  private static final long FIRST_ANSWER_MS_MAX = 45_000;

  private static final long PAUSE_MS_MAX = 4_000;
  private static final long WARNING_INTERVAL_MS = 30_000;

  private final ObjectStore store;
  private final Duration patience;
  private final long pauseMsMax;
  private final MonotonicClock clock;
  private final Consumer<String> warnings;
  private final Set<String> unreadable = ConcurrentHashMap.newKeySet();

  /** The two smallest objects show whether the store works. One may be unreadable itself. */
  private final List<Listed> probes = new ArrayList<>();

  private volatile boolean hasAnswered;
  private long silentUntilMs = Long.MIN_VALUE;

  private record Listed(String name, long bytes) {}

  /**
   * Wraps a store, and closes it in the end.
   *
   * @param patience how long one read is repeated
   */
  public PatientStore(
      ObjectStore store,
      Duration patience,
      long pauseMsMax,
      MonotonicClock clock,
      Consumer<String> warnings) {
    this.store = store;
    this.patience = patience;
    this.pauseMsMax = pauseMsMax;
    this.clock = clock;
    this.warnings = warnings;
  }

  /** Opens a bucket, or a directory relative to {@code base}. */
  public static PatientStore open(
      String location, Path base, Duration patience, Consumer<String> warnings) throws IOException {
    return new PatientStore(
        ObjectStore.open(location, base), patience, PAUSE_MS_MAX, MonotonicClock.SYSTEM, warnings);
  }

  @Override
  public Optional<String> listPage(
      String prefix, Optional<String> page, ObjLongConsumer<String> visitor) throws IOException {
    var outage = new Outage();
    while (true) {
      try {
        Optional<String> next =
            store.listPage(
                prefix,
                page,
                (name, bytes) -> {
                  considerAsProbe(new Listed(name, bytes));
                  visitor.accept(name, bytes);
                });
        hasAnswered = true;
        return next;
      } catch (StoreUnavailableException e) {
        outage.await(e);
      }
    }
  }

  private synchronized void considerAsProbe(Listed object) {
    // A store can throttle each prefix separately.
    if (!object.name.contains("/")) {
      return;
    }
    probes.add((int) probes.stream().filter(other -> other.bytes < object.bytes).count(), object);
    if (probes.size() > 2) {
      probes.remove(2);
    }
  }

  @Override
  public Optional<Versioned> getVersioned(String name) throws IOException {
    var outage = new Outage();
    Backoff retries = Backoff.endless(pauseMsMax / 4);
    long failingSinceMs = clock.nowMs();
    boolean seemsMissing = false;
    for (int failures = 0; !unreadable.contains(name); ) {
      try {
        Optional<Versioned> object = store.getVersioned(name);
        hasAnswered = true;
        if (object.isPresent() || seemsMissing) {
          return object;
        }
        // The store must also work between two answers that the object is missing.
        Optional<IOException> general =
            probeOtherThan(name).filter(StoreUnavailableException.class::isInstance);
        seemsMissing = general.isEmpty();
        if (general.isPresent()) {
          outage.await(general.get());
        }
      } catch (IOException e) {
        long probedAtMs = clock.nowMs();
        Optional<IOException> general = probeOtherThan(name);
        if (general.isPresent()) {
          outage.await(e instanceof StoreUnavailableException ? e : general.get());
          failingSinceMs += clock.nowMs() - probedAtMs;
        } else if (!isPermanent(e, ++failures, clock.nowMs() - failingSinceMs)) {
          retries.pause(PatientStore::interrupted);
        } else if (unreadable.add(name)) {
          warnings.accept(this + "/" + name + " is unreadable. " + FileTrouble.textOf(e));
        }
      }
    }
    return Optional.empty();
  }

  private synchronized List<Listed> probesOtherThan(String name) {
    return probes.stream().filter(probe -> !probe.name.equals(name)).toList();
  }

  private boolean isPermanent(IOException failure, int failures, long elapsedMs) {
    long enoughMs = UNREADABLE_PAUSES * pauseMsMax;
    if (failure instanceof StoreUnavailableException && elapsedMs < 3 * enoughMs) {
      return failures >= FAILURES_MAX && elapsedMs >= enoughMs;
    }
    return failures >= FEW_FAILURES;
  }

  /** Returns why the store does not deliver other objects either, if it does not. */
  private Optional<IOException> probeOtherThan(String name) {
    List<Listed> others = probesOtherThan(name);
    Optional<IOException> failure = Optional.empty();
    for (Listed probe : others) {
      try {
        if (store.get(probe.name).isPresent()) {
          return Optional.empty();
        }
      } catch (IOException e) {
        failure =
            failure.filter(StoreUnavailableException.class::isInstance).or(() -> Optional.of(e));
      }
    }
    return failure.or(this::probeListing);
  }

  /** An empty mount point lacks every object, but has lost none. */
  private Optional<IOException> probeListing() {
    var found = new AtomicBoolean();
    try {
      store.listPage("", Optional.empty(), (name, bytes) -> found.set(true));
    } catch (IOException e) {
      return Optional.of(e);
    }
    hasAnswered = true;
    return found.get() || probesOtherThan("").isEmpty()
        ? Optional.empty()
        : Optional.of(
            new StoreUnavailableException(this + " has become empty. Mount it again.", true, null));
  }

  /** The time for which one read waits for the store. */
  private final class Outage {
    private final Backoff backoff = Backoff.within(clock, patience.toMillis(), pauseMsMax);
    private final Backoff firstAnswer = Backoff.deadline(clock, FIRST_ANSWER_MS_MAX);

    /** Pauses before the next attempt, or throws the failure if there is none. */
    void await(IOException failure) throws IOException {
      if (!(failure instanceof StoreUnavailableException passing)) {
        throw failure;
      }
      if (passing.wasAnswered()) {
        hasAnswered = true;
      }
      Backoff limit = hasAnswered ? backoff : firstAnswer;
      if (limit.expired()) {
        throw failure;
      }
      warn(failure, limit.leftMs());
      backoff.pause(PatientStore::interrupted);
    }
  }

  private synchronized void warn(IOException failure, long leftMs) {
    if (clock.nowMs() >= silentUntilMs) {
      silentUntilMs = clock.nowMs() + WARNING_INTERVAL_MS;
      warnings.accept(
          failure.getMessage() + " Trying again for up to " + Durations.roughly(leftMs) + ".");
    }
  }

  private static IOException interrupted(InterruptedException cause) {
    return new InterruptedIOException("Interrupted while waiting for the store");
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    store.put(name, content);
  }

  @Override
  public Optional<String> replace(String name, Optional<String> expected, byte[] content)
      throws IOException {
    return store.replace(name, expected, content);
  }

  @Override
  public void delete(String name) throws IOException {
    store.delete(name);
  }

  @Override
  public void close() throws IOException {
    store.close();
  }

  @Override
  public String toString() {
    return store.toString();
  }
}
