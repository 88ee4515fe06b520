package io.sluice.maintenance.repository;

import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.repository.core.ListingSample;
import io.sluice.maintenance.repository.core.ObjectName;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.ObjLongConsumer;

/** A store in memory, for {@link CostBench}. It can pretend to hold terabytes of zeros. */
final class MockBucket implements ObjectStore {
  private static final byte[] PRETENDED = {};

  private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
  private final BackupKey key;
  private long listedObjects;

  MockBucket(BackupKey key) {
    this.key = key;
  }

  /** Adds an object whose content is computed when it is read. */
  void pretend(ObjectName name) {
    objects.put(name.toString(), PRETENDED);
  }

  long listedObjects() {
    return listedObjects;
  }

  @Override
  public Optional<String> listPage(
      String prefix, Optional<String> page, ObjLongConsumer<String> visitor) {
    List<String> names =
        objects.subMap(page.orElse(prefix), false, prefix + "~", false).keySet().stream()
            .limit(ListingSample.PAGE_OBJECTS)
            .toList();
    names.forEach(name -> visitor.accept(name, lengthOf(name)));
    listedObjects += names.size();
    return names.size() < ListingSample.PAGE_OBJECTS
        ? Optional.empty()
        : Optional.of(names.get(names.size() - 1));
  }

  private int lengthOf(String name) {
    return ObjectName.parse(name).map(ObjectName::bytes).orElse(objects.get(name).length);
  }

  @Override
  public Optional<Versioned> getVersioned(String name) {
    return Optional.ofNullable(objects.get(name))
        .map(
            object ->
                object.length > 0
                    ? object
                    : key.encrypt(name, new byte[lengthOf(name) - BackupKey.OVERHEAD_BYTES]))
        .map(object -> new Versioned(object, ""));
  }

  @Override
  public void put(String name, byte[] content) {
    // The benchmark parses no stored index, because its runs share one cache.
    objects.put(name, name.startsWith(ObjectName.INDEXES) ? PRETENDED : content);
  }

  @Override
  public Optional<String> replace(String name, Optional<String> expected, byte[] content) {
    put(name, content);
    return Optional.of("");
  }

  @Override
  public void delete(String name) {
    objects.remove(name);
  }

  @Override
  public void close() {}
}
