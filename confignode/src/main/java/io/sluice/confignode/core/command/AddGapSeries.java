package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.sync.PipeSelection;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import java.util.ArrayList;
import java.util.List;

/**
 * Widens the pipes of earlier versions by the series that record gaps, once every node supports
 * that. Each pipe gets a new revision, and sends the added history as after ALTER PIPE (ADR 129).
 */
public record AddGapSeries() implements Command {
  /** Returns a selection with the gaps of its series, unless a node would not send them. */
  static PipeSelection supportedBy(ClusterImage image, PipeSelection selection) {
    return image.featureLevel() >= Feature.SELECTED_GAPS.level() && !selection.addsGaps()
        ? selection.withGaps()
        : selection;
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
    List<MetadataRecord> records = new ArrayList<>();
    for (Pipe pipe : image.pipes().pipes().values()) {
      PipeSelection next = supportedBy(image, pipe.scope().selection());
      if (!next.equals(pipe.scope().selection())
          && pipe.status() != Pipe.Status.DROP
          && image.pipes().procedureOn(pipe.name()).isEmpty()) {
        records.add(
            new MetadataRecord.PipeSet(
                pipe.with(pipe.scope().alteredTo(next))
                    .with(pipe.status(), image.pipes().version() + 1)));
      }
    }
    return records;
  }
}
