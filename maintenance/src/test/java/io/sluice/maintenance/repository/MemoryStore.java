package io.sluice.maintenance.repository;

import io.sluice.maintenance.objects.ObjectStore;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.ObjLongConsumer;

/** A store with the faults of real ones. */
final class MemoryStore implements ObjectStore {
  final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

  /** The store goes down after it has carried out this many changes, before it answers the last. */
  int changesLeft = Integer.MAX_VALUE;

  /** Whether each conditional write is repeated, so that its answer is a failed condition. */
  boolean repeatsRequests;

  /** Listings silently end before this name. */
  String listsBelow = "~";

  /** How many objects have been listed. */
  int listed;

  String location = "memory";
  boolean ignoresConditions;
  final Set<String> unreadable = new HashSet<>();

  @Override
  public Optional<String> listPage(
      String prefix, Optional<String> page, ObjLongConsumer<String> visitor) {
    for (String name : names(prefix)) {
      if (name.compareTo(listsBelow) < 0) {
        listed++;
        visitor.accept(name, objects.get(name).length);
      }
    }
    return Optional.empty();
  }

  @Override
  public Optional<Versioned> getVersioned(String name) throws IOException {
    if (unreadable.contains(name)) {
      throw new IOException("Input/output error");
    }
    return Optional.ofNullable(objects.get(name))
        .map(content -> new Versioned(content, UUID.nameUUIDFromBytes(content).toString()));
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    change(() -> objects.put(name, content));
  }

  @Override
  public Optional<String> replace(String name, Optional<String> expected, byte[] content)
      throws IOException {
    if (!ignoresConditions && !getVersioned(name).map(Versioned::version).equals(expected)) {
      return Optional.empty();
    }
    put(name, content);
    return getVersioned(name).map(Versioned::version).filter(version -> !repeatsRequests);
  }

  @Override
  public void delete(String name) throws IOException {
    change(() -> objects.remove(name));
  }

  private synchronized void change(Runnable change) throws IOException {
    if (changesLeft > 0) {
      change.run();
      changesLeft--;
    }
    if (changesLeft == 0) {
      throw new IOException("the store is down");
    }
  }

  List<String> names(String prefix) {
    return objects.keySet().stream().filter(name -> name.startsWith(prefix)).toList();
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return location;
  }
}
