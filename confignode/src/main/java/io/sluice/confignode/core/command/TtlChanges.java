package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides the records of SET TTL and UNSET TTL (ADR 70). A statement changes the TTL of every
 * database that its path matches, unless a narrower or an overlapping path has set it. If the path
 * is a device or ends in {@code .**}, it also changes the rule for that path.
 */
final class TtlChanges {
  /** All rules are in every DataNode's catalog. */
  static final int RULES_MAX = 1_000;

  private static final int PATH_CHARS_MAX = 1_024;

  private TtlChanges() {}

  /**
   * Returns the records of one statement.
   *
   * @param ttlMs {@link Database#NO_TTL} for UNSET TTL, {@link DatabaseTtl#INF} for INF
   */
  static List<MetadataRecord> of(ClusterImage image, PathPattern path, long ttlMs)
      throws StatusException {
    if (path.toString().length() > PATH_CHARS_MAX) {
      throw new StatusException(
          StatusCode.ILLEGAL_PATH,
          "The path of a TTL can have at most %d characters".formatted(PATH_CHARS_MAX));
    }
    long storedMs = ttlMs == DatabaseTtl.INF ? DatabaseTtl.FOREVER : ttlMs;
    List<Database> matching =
        image.databases().databases().values().stream()
            .filter(database -> path.matches(database.name()))
            .toList();
    List<MetadataRecord> records = new ArrayList<>();
    for (Database database : matching) {
      Optional<PathPattern> source = sourceOf(image, database);
      MetadataRecord.DatabaseTtlSet next;
      if (ttlMs == Database.NO_TTL) {
        next = new MetadataRecord.DatabaseTtlSet(database.name(), ttlMs, "");
      } else if (source.isEmpty() || source.get().includes(path)) {
        next = ttlSet(image, database.name(), storedMs, path.toString());
      } else {
        // A source that was only derived is recorded now, because the rules are about to change.
        next = ttlSet(image, database.name(), database.ttlMs(), source.get().toString());
      }
      if (next.ttlMs() != database.ttlMs() || !next.source().equals(database.ttlSource())) {
        records.add(next);
      }
    }

    boolean isDatabase = !matching.isEmpty() && !path.hasWildcard();
    List<String> rules = rulePaths(image, path, isDatabase);
    // The INF of a database is kept as rules, so that a later TTL on root.** does not replace it.
    boolean sets = isDatabase ? ttlMs == DatabaseTtl.INF : ttlMs != Database.NO_TTL;
    List<MetadataRecord> ofRules = sets ? set(image, rules, storedMs) : remove(image, rules);
    if (matching.isEmpty() && ofRules.isEmpty()) {
      String advice =
          path.hasWildcard() && !DatabaseTtl.isRule(path)
              ? ". To set the TTL of devices, use a path without wildcards or one that ends in .**"
              : "";
      throw new StatusException(
          StatusCode.DATABASE_NOT_EXIST, "Path [" + path + "] does not exist" + advice);
    }
    records.addAll(ofRules);
    return records;
  }

  /**
   * Returns the path that set the TTL of a database. If none is recorded, a TTL that equals the
   * nearest rule above the database comes from that rule, and any other is the database's own.
   */
  private static Optional<PathPattern> sourceOf(ClusterImage image, Database database) {
    if (!database.ttlSource().isEmpty()) {
      return Optional.of(PathPattern.parse(database.ttlSource()));
    }
    Map<String, Long> rules = image.databases().ttlRules();
    List<String> nodes = PathPattern.split(database.name());
    return IntStream.range(1, nodes.size())
        .mapToObj(up -> String.join(".", nodes.subList(0, nodes.size() - up)) + ".**")
        .filter(rules::containsKey)
        .findFirst()
        .filter(rule -> rules.get(rule) == database.ttlMs())
        .or(() -> Optional.of(database.name()).filter(own -> database.ttlMs() != Database.NO_TTL))
        .map(PathPattern::parse);
  }

  private static MetadataRecord.DatabaseTtlSet ttlSet(
      ClusterImage image, String database, long ttlMs, String source) {
    boolean recorded = image.featureLevel() >= Feature.TTL_SOURCES.level();
    return new MetadataRecord.DatabaseTtlSet(database, ttlMs, recorded ? source : "");
  }

  /** Returns the records that give a new database its own TTL, or else the inherited one. */
  static List<MetadataRecord> ofNewDatabase(ClusterImage image, String name, long ownMs) {
    List<MetadataRecord> records = new ArrayList<>();
    long ttlMs = ownMs;
    Long ofNameMs = image.databases().ttlRules().get(name);
    if (ownMs == Database.NO_TTL && ofNameMs != null && ofNameMs == DatabaseTtl.FOREVER) {
      // The INF was set before the path was a database. It now has the meaning that it has for one.
      records.add(new MetadataRecord.TtlRuleSet(name + ".**", DatabaseTtl.FOREVER));
    } else if (ownMs == Database.NO_TTL) {
      ttlMs = DatabaseTtl.inheritedMs(name, image.databases().ttlRules());
    } else {
      records.addAll(remove(image, List.of(name, name + ".**")));
    }
    if (ttlMs != Database.NO_TTL) {
      records.add(ttlSet(image, name, ttlMs, ownMs == Database.NO_TTL ? "" : name));
    }
    return records;
  }

  private static List<String> rulePaths(ClusterImage image, PathPattern path, boolean isDatabase) {
    if (image.featureLevel() < Feature.TTL_RULES.level()) {
      return List.of();
    } else if (isDatabase) {
      return List.of(path.toString(), path + ".**");
    }
    return DatabaseTtl.isRule(path) ? List.of(path.toString()) : List.of();
  }

  private static List<MetadataRecord> set(ClusterImage image, List<String> paths, long ttlMs)
      throws StatusException {
    Map<String, Long> rules = image.databases().ttlRules();
    if (rules.size() + paths.stream().filter(path -> !rules.containsKey(path)).count()
        > RULES_MAX) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "The limit of %d TTL rules is reached. Replace rules for single devices by one for a path that ends in .**"
              .formatted(RULES_MAX));
    }
    return paths.stream()
        .<MetadataRecord>map(path -> new MetadataRecord.TtlRuleSet(path, ttlMs))
        .toList();
  }

  private static List<MetadataRecord> remove(ClusterImage image, List<String> paths) {
    return paths.stream()
        .filter(image.databases().ttlRules()::containsKey)
        .<MetadataRecord>map(MetadataRecord.TtlRuleGone::new)
        .toList();
  }
}
