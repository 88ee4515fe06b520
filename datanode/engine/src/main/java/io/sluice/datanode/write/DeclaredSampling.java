package io.sluice.datanode.write;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.Sampling;
import io.sluice.common.value.Quality;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.SamplingWrites;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Stores the sampling that a source declares for the series that it writes. It remembers them, so
 * that only the first write of a series costs a lookup. Thread-safe.
 */
final class DeclaredSampling {
  private static final int HEAP_PART = 64;
  private static final int NAME_BYTES = 48;

  /** A series that another node deletes, and that is written again, is declared after this time. */
  private static final Duration REMEMBERED_FOR = Duration.ofMinutes(5);

  private final ClusterRegions regions;
  private final SeriesTypes types;
  private final Cache<Key, Set<String>> declared =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(Runtime.getRuntime().maxMemory() / HEAP_PART)
          .<Key, Set<String>>weigher(
              (key, names) -> key.device().length() + NAME_BYTES * (4 + names.size()))
          .expireAfterWrite(REMEMBERED_FOR)
          .build();

  /** A deletion of series begins a new {@code generation}. */
  private record Key(String device, Sampling sampling, long generation) {}

  DeclaredSampling(ClusterRegions regions, SeriesTypes types) {
    this.regions = regions;
    this.types = types;
  }

  /**
   * Declares the sampling of the series that a write has named. A rejection, as for a lack of
   * schema memory, does not fail the write.
   *
   * @throws StatusException if the write should be repeated
   */
  <V> void declare(
      Sampling sampling,
      List<V> rows,
      Function<V, String> device,
      Function<V, Stream<String>> measurements)
      throws StatusException {
    if (!regions.features().supports(Feature.SAMPLING)) {
      return;
    }
    long generation = types.generation();
    Map<Key, Set<String>> unknown = new HashMap<>();
    for (V row : rows) {
      var key = new Key(device.apply(row), sampling, generation);
      Set<String> known = remembered(key);
      measurements
          .apply(row)
          .filter(name -> !known.contains(name) && !Quality.isReserved(name))
          .forEach(name -> unknown.computeIfAbsent(key, first -> new HashSet<>()).add(name));
    }
    if (!unknown.isEmpty()) {
      store(unknown);
    }
  }

  private Set<String> remembered(Key key) {
    return Objects.requireNonNullElse(declared.getIfPresent(key), Set.of());
  }

  private void store(Map<Key, Set<String>> unknown) throws StatusException {
    List<SamplingUpdate> updates = new ArrayList<>();
    Map<Key, Set<String>> known = new HashMap<>();
    for (Map.Entry<Key, Set<String>> device : unknown.entrySet()) {
      Key key = device.getKey();
      Set<String> names = new HashSet<>(remembered(key));
      for (SeriesInfo series : types.read(key.device(), device.getValue())) {
        List<String> written =
            Stream.of(series.spec().measurement(), series.properties().alias())
                .filter(device.getValue()::contains)
                .toList();
        names.addAll(written);
        // What a statement has set hides whether the declaration is stored.
        Sampling now = series.sampling();
        if (!written.isEmpty() && (now.setBy().isStatement() || key.sampling().replaces(now))) {
          updates.add(SamplingUpdate.of(series.key(), key.sampling()));
        }
      }
      known.put(key, Set.copyOf(names));
    }
    try {
      SamplingWrites.store(regions, updates);
    } catch (StatusException e) {
      if (WriteOutcome.refused(e).worthRetrying()) {
        throw e;
      }
    }
    declared.putAll(known);
  }
}
