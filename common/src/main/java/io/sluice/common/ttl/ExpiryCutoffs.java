package io.sluice.common.ttl;

import io.sluice.common.time.TimePrecision;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The TTLs of a database and the time at which they are evaluated. */
public record ExpiryCutoffs(DatabaseTtl ttl, long nowMs) {
  /** Returns the first timestamp of a device that has not expired; Long.MIN_VALUE without a TTL. */
  public long firstShownTime(String device, TimePrecision precision) {
    return DatabaseTtl.firstTime(ttl.ofDevice(device), nowMs, precision);
  }

  /** Returns a copy with only the rules that can apply to the devices at or below a path. */
  public ExpiryCutoffs below(String path) {
    NavigableMap<String, Long> rules = new TreeMap<>();
    for (String rule : ttl.rulePaths()) {
      boolean above = rule.endsWith(".**") && path.startsWith(rule.substring(0, rule.length() - 2));
      if (above || rule.equals(path) || rule.startsWith(path + ".")) {
        rules.put(rule, ttl.rules().get(rule));
      }
    }
    return new ExpiryCutoffs(new DatabaseTtl(ttl.database(), ttl.databaseMs(), rules), nowMs);
  }
}
