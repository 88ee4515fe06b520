package io.sluice.common.ttl;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A cluster's own TTL rules, overlaid with those of its receiver (ADR 96). Immutable. */
public final class TtlRules {
  private static final long NONE = -1;

  private final NavigableMap<String, Long> own;

  private final NavigableMap<String, Long> all;

  /** The received rules. An own rule counts as NONE, because its databases have their own TTL. */
  private final NavigableMap<String, Long> forDatabases;

  /** Null stands for no rules, as in a Thrift struct. */
  public TtlRules(Map<String, Long> own, Map<String, Long> received) {
    this.own = own == null ? new TreeMap<>() : new TreeMap<>(own);
    Map<String, Long> overlay = received == null ? Map.of() : received;
    all = new TreeMap<>(this.own);
    all.putAll(overlay);
    forDatabases = new TreeMap<>(this.own);
    forDatabases.replaceAll((path, ttlMs) -> NONE);
    forDatabases.putAll(overlay);
  }

  /** Returns the rules that are in force. */
  public Map<String, Long> all() {
    return Collections.unmodifiableMap(all);
  }

  /** Returns the TTLs that are in force in a database whose own TTL is {@code ownMs}. */
  public DatabaseTtl of(String database, long ownMs) {
    long receivedMs =
        forDatabases.isEmpty() ? NONE : DatabaseTtl.nearest(database + ".", 0, forDatabases, NONE);
    return new DatabaseTtl(database, receivedMs == NONE ? ownMs : receivedMs, all);
  }

  /** Returns the TTLs that a database would have without the receiver. */
  public DatabaseTtl ownOf(String database, long ownMs) {
    return new DatabaseTtl(database, ownMs, own);
  }
}
