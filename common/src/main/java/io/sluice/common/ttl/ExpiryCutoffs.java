package io.sluice.common.ttl;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The TTLs of a database and the time at which they are evaluated. */
public record ExpiryCutoffs(DatabaseTtl ttl, long nowMs) {
  private static final int RULES_MAX = 65_536;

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

  public void write(DataOutput out) throws IOException {
    out.writeLong(nowMs);
    out.writeUTF(ttl.database());
    out.writeLong(ttl.databaseMs());
    out.writeInt(ttl.rules().size());
    for (Map.Entry<String, Long> rule : ttl.rules().entrySet()) {
      out.writeUTF(rule.getKey());
      out.writeLong(rule.getValue());
    }
  }

  public static ExpiryCutoffs read(DataInput in) throws IOException {
    long nowMs = in.readLong();
    String database = in.readUTF();
    long databaseMs = in.readLong();
    NavigableMap<String, Long> rules = new TreeMap<>();
    Fields.readList(in, RULES_MAX, item -> Map.entry(item.readUTF(), item.readLong()))
        .forEach(rule -> rules.put(rule.getKey(), rule.getValue()));
    return new ExpiryCutoffs(new DatabaseTtl(database, databaseMs, rules), nowMs);
  }
}
