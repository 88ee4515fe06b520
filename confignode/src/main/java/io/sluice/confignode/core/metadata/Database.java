package io.sluice.confignode.core.metadata;

import java.util.List;
import java.util.Optional;

/**
 * A database and its regions.
 *
 * @param generation tells a re-created database from the one before: it is higher
 * @param regionIds in dealing order: slot s belongs to {@code regionIds.get(s % size)}
 * @param ttlMs points older than this are not to be seen, {@link #NO_TTL} for ever
 * @param ttlSource the path of the statement that set the TTL; empty if that is not recorded
 */
public record Database(
    String name,
    long generation,
    int replicationFactor,
    List<Integer> regionIds,
    long createdAtMs,
    long ttlMs,
    String ttlSource) {
  /** Of {@link #ttlMs}: points never expire. */
  public static final long NO_TTL = 0;

  public Database {
    regionIds = List.copyOf(regionIds);
  }

  /** One whose points never expire. */
  public Database(
      String name,
      long generation,
      int replicationFactor,
      List<Integer> regionIds,
      long createdAtMs) {
    this(name, generation, replicationFactor, regionIds, createdAtMs, NO_TTL, "");
  }

  /** Returns the record of the TTL, which the record of the database does not contain. */
  public Optional<MetadataRecord> ttlRecord() {
    return ttlMs == NO_TTL && ttlSource.isEmpty()
        ? Optional.empty()
        : Optional.of(new MetadataRecord.DatabaseTtlSet(name, ttlMs, ttlSource));
  }

  Database withTtl(long changedMs, String source) {
    return new Database(
        name, generation, replicationFactor, regionIds, createdAtMs, changedMs, source);
  }
}
