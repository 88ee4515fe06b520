package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.List;
import java.util.Optional;

/** Wishes about continuous queries. Whether one can be meant is the DataNode's to check. */
public sealed interface ContinuousQueryCommand extends Command {
  /** Each run is an entry of the metadata log. */
  int QUERIES_MAX = 1_000;

  int STATEMENT_CHARS_MAX = 100_000;

  /**
   * @param query whose generation and first run are not known yet
   * @param boundaryMs a moment at which a run is due
   */
  record CreateContinuousQuery(ContinuousQuery query, long boundaryMs)
      implements ContinuousQueryCommand {

    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(Feature.CONTINUOUS_QUERIES);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (image.continuousQueries().containsKey(query.name())) {
        throw new StatusException(
            StatusCode.CONTINUOUS_QUERY_EXISTS,
            "CQ %s has already been created.".formatted(query.name()));
      }
      if (image.continuousQueries().size() >= QUERIES_MAX) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "The limit of " + QUERIES_MAX + " continuous queries is reached. Drop one first.");
      }
      if (query.statement().length() > STATEMENT_CHARS_MAX) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "A continuous query must not be longer than " + STATEMENT_CHARS_MAX + " characters");
      }
      ContinuousQuery created =
          new ContinuousQuery(
              query.name(),
              query.statement(),
              query.zone(),
              query.user(),
              query.everyMs(),
              query.startOffsetMs(),
              query.endOffsetMs(),
              query.discards(),
              image.revision(),
              ContinuousQuery.firstDueMs(boundaryMs, query.everyMs(), nowMs));
      return List.of(new MetadataRecord.ContinuousQuerySet(created));
    }
  }

  record DropContinuousQuery(String name) implements ContinuousQueryCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (!image.continuousQueries().containsKey(name)) {
        throw new StatusException(
            StatusCode.NO_SUCH_CONTINUOUS_QUERY, "CQ %s doesn't exist.".formatted(name));
      }
      return List.of(new MetadataRecord.ContinuousQueryGone(name));
    }
  }

  /** The run that was due at {@code ranAtMs} has written all its rows. */
  record PassRun(String name, long generation, long ranAtMs) implements ContinuousQueryCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      ContinuousQuery query = image.continuousQueries().get(name);
      if (query == null || query.generation() != generation || query.dueAtMs() != ranAtMs) {
        return List.of(); // dropped, or another leader had it run too
      }
      return List.of(new MetadataRecord.ContinuousQueryDue(name, query.nextDueMs(nowMs)));
    }
  }
}
