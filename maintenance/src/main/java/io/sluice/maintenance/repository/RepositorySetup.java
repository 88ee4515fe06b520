package io.sluice.maintenance.repository;

import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.repository.core.BackupCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Creates a repository and its key. It never replaces either of them. */
public final class RepositorySetup {
  private static final String PROBE = "probe";

  private RepositorySetup() {}

  /**
   * Prepares an empty store, or checks that the key fits its repository. Returns whether it has
   * created the key.
   */
  public static boolean run(ObjectStore store, Path keyFile) throws IOException {
    Set<String> entries = new HashSet<>();
    store.list("", (name, bytes) -> entries.add(name.split("/", 2)[0]));
    entries.remove(PROBE);
    if (entries.contains(StoredCatalog.NAME) || entries.contains("indexes")) {
      new StoredCatalog(new Repository(store, BackupKey.read(keyFile))).require();
      return false;
    } else if (!entries.isEmpty()) {
      throw new IOException(
          store
              + " is not empty and holds no scheduled backups. Choose an empty directory or prefix.");
    }
    requireConditionalWrites(store);
    boolean newKey = Files.notExists(keyFile, LinkOption.NOFOLLOW_LINKS);
    if (newKey) {
      BackupKey.generate().write(keyFile);
    }
    byte[] catalog =
        BackupKey.read(keyFile).encrypt(StoredCatalog.NAME, CatalogText.write(BackupCatalog.EMPTY));
    if (store.replace(StoredCatalog.NAME, Optional.empty(), catalog).isEmpty()) {
      throw new IOException("Another command has just prepared " + store + ". Use its key.");
    }
    return newKey;
  }

  /** Some stores ignore the condition, and one run could then delete the objects of another. */
  private static void requireConditionalWrites(ObjectStore store) throws IOException {
    store.delete(PROBE);
    Optional<String> first = store.replace(PROBE, Optional.empty(), new byte[] {1});
    boolean supported =
        first.isPresent()
            && store.replace(PROBE, Optional.empty(), new byte[] {2}).isEmpty()
            && store.replace(PROBE, first, new byte[] {3}).isPresent()
            && store.replace(PROBE, first, new byte[] {4}).isEmpty();
    store.delete(PROBE);
    if (!supported) {
      throw new IOException(
          store
              + " does not support conditional writes (If-Match and If-None-Match), which keep backups from damaging each other. Use another store, or a directory.");
    }
  }
}
