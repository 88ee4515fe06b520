package io.sluice.datanode.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.TtlRules;
import io.sluice.storage.region.compact.FileExpiry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the TTLs of older metadata from deleting files. If an operator accepts the metadata of a
 * backup, a TTL that was raised since then applies again. Such a TTL hides points, but removes none
 * until it is changed. Thread-safe.
 */
public final class RevertedTtls {
  private static final Logger LOG = LoggerFactory.getLogger(RevertedTtls.class);
  private static final String VERSION = "version=1\n";

  private final Path file;
  private final Supplier<Catalog> catalog;
  private long catalogVersion = -1;
  private boolean compared;
  private volatile SortedSet<String> reverted = new TreeSet<>();

  /** By the hash of a database's name. */
  private Map<UUID, Known> known = new HashMap<>();

  /** The hash of all TTLs of a database, and whether older metadata has brought them. */
  private record Known(UUID ttls, boolean reverted) {}

  /** Reads the file. Without it, all TTLs are in force. */
  public RevertedTtls(Path systemDirectory, Supplier<Catalog> catalog) throws IOException {
    this.file = systemDirectory.resolve("known-ttls");
    this.catalog = catalog;
    if (Files.exists(file)) {
      ChecksummedText.open(new String(Files.readAllBytes(file), UTF_8))
          .filter(text -> text.startsWith(VERSION))
          .ifPresent(text -> parse(text.lines().toList()));
    }
  }

  private void parse(List<String> lines) {
    catalogVersion = Long.parseLong(lines.get(1));
    lines.stream()
        .skip(2)
        .map(line -> line.split(" ", -1))
        .forEach(
            fields ->
                known.put(
                    UUID.fromString(fields[0]),
                    new Known(UUID.fromString(fields[1]), Boolean.parseBoolean(fields[2]))));
  }

  /** Returns an expiry that removes nothing from the databases whose TTLs have reverted. */
  public FileExpiry guard(FileExpiry expiry) {
    return database -> expiry.of(database).filter(any -> !reverted.contains(database));
  }

  /**
   * Follows the catalog, and returns the databases whose TTLs have reverted. Call it before any
   * file can expire, and then regularly.
   */
  public synchronized SortedSet<String> update() {
    Catalog now = catalog.get();
    if (compared && now.getVersion() == catalogVersion) {
      return reverted;
    }
    var rules = new TtlRules(now.getTtlRules(), now.getReceivedTtlRules());
    Map<UUID, Known> next = new HashMap<>();
    SortedSet<String> names = new TreeSet<>();
    for (DatabaseInfo database : now.getDatabases()) {
      DatabaseTtl ttl = rules.of(database.getName(), database.getTtlMs());
      UUID ttls =
          hash(
              ttl.databaseMs()
                  + " "
                  + ttl.rulePaths().stream()
                      .map(path -> path + "=" + ttl.rules().get(path))
                      .toList());
      Known before = known.getOrDefault(hash(database.getName()), new Known(ttls, false));
      boolean hasReverted =
          before.ttls.equals(ttls)
              ? before.reverted
              : now.getVersion() <= catalogVersion && ttl.shortestMs() != DatabaseTtl.FOREVER;
      next.put(hash(database.getName()), new Known(ttls, hasReverted));
      if (hasReverted) {
        names.add(database.getName());
      }
    }
    known = next;
    reverted = names;
    catalogVersion = now.getVersion();
    compared = true;
    write();
    return names;
  }

  private static UUID hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
  }

  private void write() {
    var text = new StringBuilder(VERSION + catalogVersion + "\n");
    known.forEach(
        (database, one) -> text.append(database + " " + one.ttls + " " + one.reverted + "\n"));
    try {
      DurableFiles.replace(file, ChecksummedText.seal(text.toString()));
    } catch (IOException e) {
      LOG.warn("Cannot write {}: {}", file, FileTrouble.textOf(e));
    }
  }
}
