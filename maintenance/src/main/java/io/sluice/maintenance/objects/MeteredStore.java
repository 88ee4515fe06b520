package io.sluice.maintenance.objects;

import io.sluice.common.backup.cost.BackupUsage;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjLongConsumer;

/** Counts the requests to a store, and the bytes of the objects that they carry. */
public final class MeteredStore implements ObjectStore {
  private final ObjectStore store;
  private final AtomicReference<BackupUsage> usage = new AtomicReference<>(BackupUsage.NONE);

  public MeteredStore(ObjectStore store) {
    this.store = store;
  }

  public BackupUsage usage() {
    return usage.get();
  }

  private void count(long requests, long uploadedBytes, long downloadedBytes) {
    usage.accumulateAndGet(
        new BackupUsage(requests, uploadedBytes, downloadedBytes, 0), BackupUsage::plus);
  }

  @Override
  public Optional<String> listPage(
      String prefix, Optional<String> page, ObjLongConsumer<String> visitor) throws IOException {
    count(1, 0, 0);
    return store.listPage(prefix, page, visitor);
  }

  @Override
  public Optional<byte[]> get(String name) throws IOException {
    count(1, 0, 0);
    Optional<byte[]> content = store.get(name);
    content.ifPresent(bytes -> count(0, 0, bytes.length));
    return content;
  }

  @Override
  public Optional<Versioned> getVersioned(String name) throws IOException {
    count(1, 0, 0);
    Optional<Versioned> object = store.getVersioned(name);
    object.ifPresent(found -> count(0, 0, found.content().length));
    return object;
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    count(1, content.length, 0);
    store.put(name, content);
  }

  @Override
  public Optional<String> replace(String name, Optional<String> expected, byte[] content)
      throws IOException {
    count(1, content.length, 0);
    return store.replace(name, expected, content);
  }

  @Override
  public void delete(String name) throws IOException {
    count(1, 0, 0);
    store.delete(name);
  }

  @Override
  public String address() {
    return store.address();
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
