package io.sluice.confignode.core.command;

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

/**
 * Stores the settings of one statement of a receiver, or none of them (ADR 96). Idempotent.
 *
 * @param queries the definitions of all continuous queries that the settings name
 */
public record AcceptSettings(List<ReceivedSetting> settings, List<Query> queries)
    implements Command {
  /**
   * A continuous query.
   *
   * @param replaces the statement of the query of this name that the DataNode has checked, or null
   */
  public record Query(ContinuousQueryCommand.CreateContinuousQuery create, String replaces) {}

  @Override
  public Optional<Feature> requiredFeature() {
    return Optional.of(Feature.MANAGED_KINDS);
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
    List<MetadataRecord> records = new ArrayList<>();
    for (ReceivedSetting next : settings) {
      ReceivedSetting before = image.management().received().get(next.setting().attribute());
      check(image, before, next);
      if (before != null) {
        before.queries().stream()
            .filter(name -> !next.queries().contains(name))
            .forEach(name -> records.add(new MetadataRecord.ContinuousQueryGone(name)));
      }
      records.add(new MetadataRecord.SettingReceived(next));
    }
    ClusterImage changed = image.replay(records);
    for (Query query : queries) {
      List<MetadataRecord> defining = define(query, changed, nowMs);
      records.addAll(defining);
      changed = changed.replay(defining);
    }
    return records;
  }

  private static void check(ClusterImage image, ReceivedSetting before, ReceivedSetting next)
      throws StatusException {
    if (image.pipes().optIn(next.sink()).filter(next::isAllowedBy).isEmpty()) {
      throw new StatusException(
          StatusCode.PIPESINK_ERROR, "The sender no longer allows this setting.");
    }
    Optional<String> obstacle =
        Optional.ofNullable(before).flatMap(one -> one.obstacleFor(next.sink()));
    if (obstacle.isPresent()) {
      throw new StatusException(StatusCode.PIPESINK_ERROR, obstacle.get());
    }
  }

  /** An unchanged query keeps its progress. */
  private static List<MetadataRecord> define(Query query, ClusterImage image, long nowMs)
      throws StatusException {
    ContinuousQuery wanted = query.create().query();
    ContinuousQuery present = image.continuousQueries().get(wanted.name());
    List<MetadataRecord> records = new ArrayList<>();
    if (present != null
        && present.statement().equals(wanted.statement())
        && present.user().equals(wanted.user())) {
      return records;
    }
    if (present != null && present.statement().equals(query.replaces())) {
      records.add(new MetadataRecord.ContinuousQueryGone(present.name()));
    }
    records.addAll(query.create().decide(image.replay(records), nowMs));
    return records;
  }
}
