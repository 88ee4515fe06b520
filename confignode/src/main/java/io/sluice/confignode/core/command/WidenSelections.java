package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeSelection;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Widens the pipes of earlier versions by the series that record gaps (ADR 129) and by names in
 * back-quotes (ADR 134), once every node supports that. Each pipe gets a new revision, and sends
 * the added history as after ALTER PIPE.
 */
public record WidenSelections() implements Command {
  /** Returns a selection with these series, unless a node would not send them. */
  static PipeSelection supportedBy(ClusterImage image, String sink, PipeSelection selection) {
    if (image.featureLevel() < Feature.SELECTED_GAPS.level()) {
      return selection;
    }
    if (selection.patterns().stream().noneMatch(PathPattern::skipsQuoted)) {
      return selection.addsGaps() ? selection : selection.withGaps();
    }
    // A receiver may have chosen the selection, so it must not outgrow the limit for that receiver.
    Optional<ManagedSelection> limit =
        Optional.ofNullable(image.pipes().sinks().get(sink))
            .flatMap(found -> ManagedSelection.of(found.options().link()));
    return selection
        .map(
            pattern -> {
              PathPattern widened = PathPattern.of(pattern.nodes());
              return limit.filter(one -> one.lacksQuotedNamesOf(widened)).isPresent()
                  ? pattern
                  : widened;
            })
        .withGaps();
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
    List<MetadataRecord> records = new ArrayList<>();
    for (Pipe pipe : image.pipes().pipes().values()) {
      PipeSelection next = supportedBy(image, pipe.sink(), pipe.scope().selection());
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
