package io.sluice.datanode.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.file.StateFile;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.TtlRules;
import io.sluice.storage.region.compact.FileExpiry;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Keeps the TTLs of older metadata from deleting files. If an operator accepts the metadata of a
 * backup, a TTL that was raised since then applies again. Such a TTL hides points, but removes none
 * until it is changed. Thread-safe.
 */
public final class RevertedTtls {
  private static final String IF_LOST = "A TTL that older metadata brings back is not noticed.";

  private static final long ABSENT = -1;

  private final StateFile file;
  private final Supplier<Catalog> catalog;
  private long catalogVersion = -1;
  private boolean compared;

  /** The paths of the reverted TTLs, by database. */
  private volatile Map<String, List<String>> reverted = Map.of();

  /** By database, and by the path of a rule. The database's own TTL has the empty path. */
  private Map<String, Map<String, Known>> known = new HashMap<>();

  /**
   * A TTL, and whether older metadata has brought it. A rule that this metadata lacks is {@link
   * #ABSENT}.
   */
  private record Known(long ms, boolean reverted) {}

  /** Reads the file. Without it, all TTLs are in force. */
  public RevertedTtls(Path systemDirectory, Supplier<Catalog> catalog) throws IOException {
    this.file = new StateFile(systemDirectory.resolve("known-ttls"));
    this.catalog = catalog;
    parse(file.readIfIntact(lines -> lines).orElse(List.of()));
  }

  private void parse(List<String> lines) {
    catalogVersion = lines.isEmpty() ? -1 : Long.parseLong(lines.get(0));
    lines.stream()
        .skip(1)
        .map(line -> line.split(" ", -1))
        .forEach(
            fields ->
                known
                    .computeIfAbsent(URLDecoder.decode(fields[0], UTF_8), any -> new TreeMap<>())
                    .put(
                        URLDecoder.decode(fields[1], UTF_8),
                        new Known(Long.parseLong(fields[2]), Boolean.parseBoolean(fields[3]))));
  }

  /** Returns an expiry that removes nothing from the databases whose TTLs have reverted. */
  public FileExpiry guard(FileExpiry expiry) {
    return database -> expiry.of(database).filter(any -> !reverted.containsKey(database));
  }

  /**
   * Follows the catalog, and returns the paths whose TTLs have reverted. Call it before any file
   * can expire, and then regularly.
   */
  public synchronized List<String> update() {
    Catalog now = catalog.get();
    if (!compared || now.getVersion() != catalogVersion) {
      compare(now);
      write();
    }
    return reverted.values().stream().flatMap(List::stream).toList();
  }

  private void compare(Catalog now) {
    var rules = new TtlRules(now.getTtlRules(), now.getReceivedTtlRules());
    Map<String, Map<String, Known>> next = new HashMap<>();
    Map<String, List<String>> paths = new TreeMap<>();
    for (DatabaseInfo database : now.getDatabases()) {
      String name = database.getName();
      next.put(
          name,
          follow(
              known.getOrDefault(name, Map.of()),
              rules.of(name, database.getTtlMs()),
              known.containsKey(name) && now.getVersion() <= catalogVersion));
      next.get(name)
          .forEach(
              (path, ttl) -> {
                if (ttl.reverted) {
                  paths
                      .computeIfAbsent(name, any -> new ArrayList<>())
                      .add(path.isEmpty() ? name : path);
                }
              });
    }
    known = next;
    reverted = paths;
    catalogVersion = now.getVersion();
    compared = true;
  }

  /** Each TTL stays reverted until that TTL itself changes. */
  private static Map<String, Known> follow(
      Map<String, Known> before, DatabaseTtl ttl, boolean older) {
    Map<String, Long> values = new HashMap<>();
    before.keySet().forEach(path -> values.put(path, ABSENT));
    ttl.rulePaths().forEach(path -> values.put(path, ttl.rules().get(path)));
    values.put("", ttl.databaseMs());
    var absent = new Known(ABSENT, false);
    Map<String, Known> after = new TreeMap<>();
    values.forEach(
        (path, ms) -> {
          Known last = before.getOrDefault(path, absent);
          after.put(path, last.ms == ms ? last : new Known(ms, older && ms != DatabaseTtl.FOREVER));
        });
    after.values().removeIf(absent::equals);
    return after;
  }

  private void write() {
    var text = new StringBuilder(catalogVersion + "\n");
    known.forEach(
        (database, ttls) ->
            ttls.forEach(
                (path, ttl) ->
                    text.append(
                        "%s %s %s %s\n"
                            .formatted(
                                URLEncoder.encode(database, UTF_8),
                                URLEncoder.encode(path, UTF_8),
                                ttl.ms,
                                ttl.reverted))));
    file.writeHint(text, IF_LOST);
  }
}
