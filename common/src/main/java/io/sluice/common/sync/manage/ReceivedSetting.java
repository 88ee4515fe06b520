package io.sluice.common.sync.manage;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * MQTT rules, OPC UA variables, TTLs or continuous queries that a sender has accepted from a
 * receiver (ADR 96).
 *
 * @param sink the name of the sink that leads to the receiver
 * @param paths all series on which the setting can act
 * @param ttlRules as in {@link io.sluice.common.ttl.DatabaseTtl}
 * @param queries the names of its continuous queries
 */
public record ReceivedSetting(
    String sink,
    Directive.Setting setting,
    List<PathPattern> paths,
    Map<String, Long> ttlRules,
    List<String> queries) {
  /** The limit of each list. */
  public static final int ITEMS_MAX = ManagementBytes.ITEMS_MAX;

  public ReceivedSetting {
    ttlRules = Collections.unmodifiableMap(new TreeMap<>(ttlRules));
  }

  public boolean isAllowedBy(OptIn optIn) {
    return optIn.obstacle(setting, paths).isEmpty();
  }

  /** Returns why the receiver of a sink cannot replace this setting. */
  public Optional<String> obstacleFor(String otherSink) {
    return sink.equals(otherSink)
        ? Optional.empty()
        : Optional.of(
            "The receiver of the sink %s has set %s. Remove that kind from its managed_kinds first."
                .formatted(sink, setting.attribute()));
  }

  /** Writes the fields that {@code docs/formats/confignode-records.md} describes. */
  public void write(DataOutput out) throws IOException {
    out.writeUTF(sink);
    ManagementBytes.write(out, setting);
    Fields.writeTexts(out, StoredPatterns.write(paths));
    out.writeInt(ttlRules.size());
    for (Map.Entry<String, Long> rule : ttlRules.entrySet()) {
      out.writeUTF(rule.getKey());
      out.writeLong(rule.getValue());
    }
    Fields.writeTexts(out, queries);
  }

  public static ReceivedSetting read(DataInput in) throws IOException {
    String sink = in.readUTF();
    if (!(ManagementBytes.readDirective(in) instanceof Directive.Setting setting)) {
      throw new IOException("a received setting contains a request");
    }
    return new ReceivedSetting(
        sink,
        setting,
        ManagementBytes.readList(in, next -> StoredPatterns.read(next.readUTF())),
        ManagementBytes.readList(in, next -> Map.entry(next.readUTF(), next.readLong())).stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
        ManagementBytes.readList(in, DataInput::readUTF));
  }
}
