package io.sluice.confignode.core.command;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultState;
import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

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
      var definition = new MetadataRecord.ContinuousQuerySet(created);
      if (image.featureLevel() < Feature.RESULT_STATES.level()) {
        return List.of(definition);
      }
      // Empty windows that ended before the query existed get no result.
      long fromMs = Math.max(created.progressOrStart().finishedToMs(), nowMs - query.endOffsetMs());
      return List.of(
          definition,
          new MetadataRecord.ContinuousQueryProgressSet(
              query.name(), QueryProgress.from(fromMs).with(ResultState.CREATED)));
    }
  }

  record DropContinuousQuery(String name) implements ContinuousQueryCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      for (ReceivedSetting received : image.management().received().values()) {
        if (received.queries().contains(name)) {
          throw new StatusException(
              StatusCode.EXECUTE_ERROR,
              "Cannot drop continuous query %s because the receiver of the sink %s manages it. Use ALTER SENDERS there, or remove continuous_queries from the sink's managed_kinds."
                  .formatted(name, received.sink()));
        }
      }
      return List.of(new MetadataRecord.ContinuousQueryGone(existing(image, name).name()));
    }
  }

  /**
   * Asks the next run, which is due at once, to compute windows again. A run in progress is
   * repeated.
   */
  record Recompute(String name, ResultState.Recomputation request)
      implements ContinuousQueryCommand {
    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(Feature.RESULT_STATES);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      ContinuousQuery query = existing(image, name);
      if (!query.active()) {
        throw refusal("its user was dropped. Create the query again.");
      } else if (!query.hasRun() && query.dueAtMs() - nowMs > query.everyMs()) {
        throw refusal("its BOUNDARY is in the future.");
      } else if (!query.request().orElse(request).equals(request)) {
        throw refusal("an earlier recomputation has not finished. See SHOW CONTINUOUS QUERIES.");
      }
      QueryProgress progress = query.progressOrStart();
      return List.of(
          new MetadataRecord.ContinuousQueryProgressSet(
              name, progress.with(progress.results().with(request))));
    }

    private StatusException refusal(String cause) {
      return new StatusException(
          StatusCode.EXECUTE_ERROR,
          "Cannot recompute continuous query " + name + " because " + cause);
    }
  }

  private static ContinuousQuery existing(ClusterImage image, String name) throws StatusException {
    ContinuousQuery query = image.continuousQueries().get(name);
    if (query == null) {
      throw new StatusException(
          StatusCode.NO_SUCH_CONTINUOUS_QUERY, "CQ %s doesn't exist.".formatted(name));
    }
    return query;
  }

  /**
   * A run has written all its rows.
   *
   * @param before the query as it was when the run began
   * @param ranAtMs the moment that the run stood for
   * @param progress empty below feature level 4
   */
  record PassRun(ContinuousQuery before, long ranAtMs, Optional<QueryProgress> progress)
      implements ContinuousQueryCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      if (!before.equals(image.continuousQueries().get(before.name()))) {
        return List.of(); // dropped, or another leader had it run too
      }
      var due = new MetadataRecord.ContinuousQueryDue(before.name(), ranAtMs + before.everyMs());
      return progress.isEmpty()
          ? List.of(due)
          : List.of(
              due, new MetadataRecord.ContinuousQueryProgressSet(before.name(), progress.get()));
    }
  }

  /**
   * Returns the records that tell the queries of a restored cluster what they have lost (ADR 82).
   *
   * @param backupMs when the backup began
   * @param stoppedMs when the restored ConfigNode was last stopped, if that is known
   */
  static List<MetadataRecord> afterRestore(
      ClusterImage backup, long backupMs, OptionalLong stoppedMs, long nowMs) {
    // Another ConfigNode could have continued the queries.
    boolean endIsKnown =
        backup.nodes().configNodes().size() == 1 && stoppedMs.orElse(Long.MIN_VALUE) >= backupMs;
    long ranToMs = endIsKnown ? stoppedMs.getAsLong() : Long.MAX_VALUE;
    long sentToMs = backup.pipes().sinks().isEmpty() ? Long.MIN_VALUE : ranToMs;
    List<MetadataRecord> records = new ArrayList<>();
    for (ContinuousQuery query : backup.continuousQueries().values()) {
      if (query.hasRun() || query.dueAtMs() - query.everyMs() <= Math.max(backupMs, nowMs)) {
        // The query runs at once, because its first run ends the lost period.
        records.add(
            new MetadataRecord.ContinuousQueryDue(query.name(), query.dueAtMs() - query.everyMs()));
        records.add(
            new MetadataRecord.ContinuousQueryProgressSet(
                query.name(), query.progressOrStart().restored(backupMs, sentToMs)));
      }
    }
    return records;
  }
}
