package io.sluice.maintenance.repository.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.BackupRetention;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Simulates runs that overlap, pause for any time and crash. Each request to the store is one step.
 * A run uses the recorded listing whenever the catalog allows it.
 */
class OverlappingRunsTest {
  private static final BackupCatalog.Owner OWNER =
      new BackupCatalog.Owner(new UUID(1, 1), new UUID(1, 1));
  private static final BackupRetention KEEP = BackupRetention.parse("2");

  /** Few, so that the same content often disappears and returns. */
  private static final int CONTENTS = 6;

  private final Set<ObjectName> objects = new HashSet<>();
  private final Map<ObjectName, Set<Long>> indexes = new HashMap<>();
  private final Map<ObjectName, Inventory> listings = new HashMap<>();
  private BackupCatalog stored;

  @Test
  void everyListedBackupStaysWholeAndQuietRunsLeaveNoGarbage() {
    for (int seed = 0; seed < 500; seed++) {
      var random = new Random(seed);
      objects.clear();
      indexes.clear();
      listings.clear();
      stored = BackupCatalog.EMPTY;
      List<Run> runs = new ArrayList<>();
      for (int turn = 0; turn < 100; turn++) {
        runs.removeIf(run -> run.steps.isEmpty() || random.nextInt(50) == 0);
        if (runs.isEmpty() || random.nextBoolean()) {
          runs.add(new Run(random, random.nextInt(4) > 0));
        }
        Run chosen = runs.get(random.nextBoolean() ? runs.size() - 1 : random.nextInt(runs.size()));
        advance(chosen, random.nextInt(12), seed);
      }
      // Only a sample reveals the late upload of an abandoned run.
      for (int quiet = 0; quiet < 16; quiet++) {
        advance(new Run(random, true), Integer.MAX_VALUE, seed);
      }
      assertThat(objects.stream().filter(name -> !listings.containsKey(name)))
          .as("seed %d", seed)
          .hasSize(stored.indexes().size() + referenced(stored).size());
    }
  }

  private void advance(Run run, int steps, int seed) {
    for (int step = 0; step < steps && !run.steps.isEmpty(); step++) {
      run.steps.remove().run();
      var now = new Inventory(objects, Set.of());
      assertThat(
              stored.indexes().stream().allMatch(now::isIntact)
                  && referenced(stored).stream().allMatch(now::hasChunk))
          .as("all backups are whole with seed %d", seed)
          .isTrue();
    }
  }

  private Set<Long> referenced(BackupCatalog catalog) {
    return catalog.indexes().stream()
        .flatMap(index -> indexes.get(index).stream())
        .collect(Collectors.toSet());
  }

  private final class Run {
    final Deque<Runnable> steps = new ArrayDeque<>();
    final Set<Long> contents;
    BackupCatalog seen = stored;
    Inventory inventory;

    Run(Random random, boolean completes) {
      contents = random.longs(2, 0, CONTENTS).boxed().collect(Collectors.toSet());
      steps.add(
          () ->
              commit(
                  seen.claimedBy(OWNER)
                      .retaining(random.nextInt(8) == 0 ? BackupRetention.parse("1") : KEEP)));
      Optional<Inventory> recorded =
          seen.currentListing().map(BackupCatalog.Listing::changes).map(listings::get);
      steps.add(() -> inventory = list(recorded));
      if (random.nextBoolean()) {
        steps.add(this::deleteGarbage);
      }
      contents.forEach(id -> steps.add(() -> addChunk(id)));
      if (completes || random.nextBoolean()) {
        steps.add(() -> addIndex(completes));
        steps.add(this::deleteGarbage);
      }
      steps.add(this::record);
    }

    Inventory list(Optional<Inventory> recorded) {
      var all = new Inventory(objects, Set.of());
      return recorded
          .filter(
              chunks ->
                  ListingSample.of(0, seen.run(), 0)
                      .agrees(chunks, all.only(OverlappingRunsTest::isChunk)))
          .map(chunks -> all.only(name -> !isChunk(name)).with(chunks.objects()))
          .orElse(all);
    }

    void record() {
      var name = new ObjectName(ObjectName.Kind.INDEX, 0, 4, seen.run(), 1);
      listings.put(name, inventory.only(OverlappingRunsTest::isChunk));
      put(name);
      steps.addFirst(
          () -> commit(seen.withListing(Optional.of(new BackupCatalog.Listing(name, name)))));
    }

    void addChunk(long id) {
      var name = new ObjectName(ObjectName.Kind.CHUNK, id, 0, seen.run(), 1);
      if (!inventory.isReusable(name, seen, referenced(seen)::contains)) {
        put(name);
      }
    }

    void addIndex(boolean completes) {
      var name =
          new ObjectName(
              ObjectName.Kind.INDEX, completes ? seen.nextNumber() : 0, 0, seen.run(), 1);
      indexes.put(name, contents);
      put(name);
      steps.addFirst(
          () ->
              commit(
                  completes
                      ? seen.completed(new BackupCatalog.Entry(name, 0)).retaining(KEEP)
                      : seen.with(new BackupCatalog.Pending(name, 0))));
    }

    void put(ObjectName name) {
      objects.add(name);
      inventory = inventory.with(List.of(name));
    }

    void commit(BackupCatalog next) {
      if (stored.equals(seen)) {
        stored = next;
        seen = next;
      } else {
        steps.clear();
      }
    }

    void deleteGarbage() {
      List<ObjectName> garbage = inventory.garbage(seen, referenced(seen)::contains);
      garbage.forEach(name -> steps.addFirst(() -> objects.remove(name)));
      inventory = inventory.only(name -> !garbage.contains(name));
    }
  }

  private static boolean isChunk(ObjectName name) {
    return name.kind() == ObjectName.Kind.CHUNK;
  }
}
