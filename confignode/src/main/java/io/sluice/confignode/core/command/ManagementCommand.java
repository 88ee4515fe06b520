package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.SenderHistory;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.metadata.StoredDirective;
import io.sluice.confignode.core.settings.Edge;
import io.sluice.confignode.core.settings.SettingsPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Commands about the management of senders (ADR 80). */
public sealed interface ManagementCommand extends Command {
  /** Beyond this number, the oldest requests are forgotten. */
  int REQUESTS_MAX = 500;

  @Override
  default Optional<Feature> requiredFeature() {
    return Optional.of(Feature.SENDER_MANAGEMENT);
  }

  /** Stores a request. */
  record Ask(SenderScope scope, Directive request) implements ManagementCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      List<MetadataRecord> records =
          gone(
              requests(image)
                  .sorted(StoredDirective.OLDEST_FIRST.reversed())
                  .skip(REQUESTS_MAX - 1));
      records.add(new MetadataRecord.DirectiveSet(new StoredDirective(scope, request)));
      return records;
    }
  }

  /**
   * Runs ALTER SENDERS.
   *
   * @param statement its number is assigned here
   * @param values those of SET, in the order of its attributes
   * @param edges the senders in its scope
   */
  record Alter(SettingsVersion statement, List<String> values, List<Edge> edges)
      implements ManagementCommand {
    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(
          statement.action() == SettingsVersion.Action.REVERT
              ? Feature.SETTING_VERSIONS
              : Feature.SENDER_MANAGEMENT);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      var plan =
          new SettingsPlan(
              image,
              statement.numbered(image.management().past().latest() + 1, statement.id()),
              edges);
      return switch (statement.action()) {
        case SET -> plan.set(values);
        case RESET -> plan.reset();
        case REVERT -> plan.revert();
      };
    }
  }

  /** Removes a request. */
  record Stop(long id) implements ManagementCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      List<MetadataRecord> records =
          gone(requests(image).filter(stored -> stored.directive().id() == id));
      if (records.isEmpty()) {
        throw new StatusException(
            StatusCode.PIPE_ERROR,
            "Request " + id + " does not exist. Use an Id from SHOW SENDER REQUESTS.");
      }
      return records;
    }
  }

  /** Stores histories that the leader keeps in memory, by the key of their sender. */
  record SaveHistories(Map<String, SenderHistory> histories) implements ManagementCommand {
    public SaveHistories {
      histories = Map.copyOf(histories);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      return new TreeMap<>(histories)
          .entrySet().stream()
              .filter(entry -> image.senders().containsKey(entry.getKey()))
              .<MetadataRecord>map(
                  entry -> new MetadataRecord.SenderHistorySet(entry.getKey(), entry.getValue()))
              .toList();
    }
  }

  private static Stream<StoredDirective> requests(ClusterImage image) {
    return image.management().directives().values().stream()
        .filter(stored -> stored.directive() instanceof Directive.Request);
  }

  private static List<MetadataRecord> gone(Stream<StoredDirective> directives) {
    List<MetadataRecord> records = new ArrayList<>();
    directives.forEach(stored -> records.add(new MetadataRecord.DirectiveGone(stored.key())));
    return records;
  }
}
