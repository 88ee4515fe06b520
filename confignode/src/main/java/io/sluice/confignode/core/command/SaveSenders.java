package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores rows of the table of senders, which the leader keeps in memory.
 *
 * @param evicted the keys of rows to remove
 */
public record SaveSenders(List<Sender> senders, List<String> evicted) implements Command {
  public SaveSenders {
    senders = List.copyOf(senders);
    evicted = List.copyOf(evicted);
  }

  @Override
  public Optional<Feature> requiredFeature() {
    return Optional.of(Feature.SENDER_TABLE);
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
    List<MetadataRecord> records = new ArrayList<>();
    evicted.forEach(key -> records.add(new MetadataRecord.SenderGone(key)));
    senders.forEach(sender -> records.add(new MetadataRecord.SenderSet(sender)));
    return records;
  }
}
