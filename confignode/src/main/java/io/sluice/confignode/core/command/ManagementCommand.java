package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.SenderHistory;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Commands about the management of senders (ADR 80). */
public sealed interface ManagementCommand extends Command {
  int SETTINGS_MAX = 10_000;

  /** The limit of all stored values together. */
  int VALUE_CHARS_MAX = SETTINGS_MAX * Directive.VALUE_CHARS_MAX;

  /** Beyond this number, the oldest requests are forgotten. */
  int REQUESTS_MAX = 500;

  @Override
  default Optional<Feature> requiredFeature() {
    return Optional.of(Feature.SENDER_MANAGEMENT);
  }

  /** Stores the directives of one statement, and removes the settings that they supersede. */
  record Direct(SenderScope scope, List<Directive> directives) implements ManagementCommand {
    public Direct {
      directives = List.copyOf(directives);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      List<String> attributes = attributes(directives.stream()).toList();
      List<MetadataRecord> records = gone(settings(image, scope::includes, attributes::contains));
      long settings = settings(image, any -> true, any -> true).count();
      if (settings - records.size() + attributes.size() > SETTINGS_MAX) {
        throw new StatusException(
            StatusCode.PIPE_ERROR,
            "The limit of %d stored settings is reached. Use patterns, or remove settings with ALTER SENDERS ... RESET."
                .formatted(SETTINGS_MAX));
      }
      long chars =
          chars(settings(image, any -> true, any -> true).map(StoredDirective::directive))
              - chars(
                  settings(image, scope::includes, attributes::contains)
                      .map(StoredDirective::directive));
      if (chars + chars(directives.stream()) > VALUE_CHARS_MAX) {
        throw new StatusException(
            StatusCode.PIPE_ERROR,
            "The stored settings would exceed %d characters. Use patterns, or remove settings with ALTER SENDERS ... RESET."
                .formatted(VALUE_CHARS_MAX));
      }
      int newRequests = directives.size() - attributes.size();
      records.addAll(
          gone(
              requests(image)
                  .sorted(Comparator.comparingLong(stored -> -stored.directive().id()))
                  .skip(REQUESTS_MAX - newRequests)));
      for (Directive directive : directives) {
        records.add(new MetadataRecord.DirectiveSet(new StoredDirective(scope, directive)));
      }
      return records;
    }
  }

  /** Removes the settings that were made for a scope or for a part of it. */
  record Reset(SenderScope scope, List<String> attributes) implements ManagementCommand {
    public Reset {
      attributes = List.copyOf(attributes);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      List<MetadataRecord> records = gone(settings(image, scope::includes, attributes::contains));
      if (records.isEmpty()) {
        throw new StatusException(
            StatusCode.PIPE_ERROR,
            "No such setting is stored for %s. Use a pattern that SHOW SENDER SETTINGS lists."
                .formatted(scope));
      }
      requireWholeStatements(image);
      return records;
    }

    /** Without its invalid part, the rest of a rejected statement would take effect. */
    private void requireWholeStatements(ClusterImage image) throws StatusException {
      Set<Long> statements =
          settings(image, scope::includes, attributes::contains)
              .map(StoredDirective::directive)
              .filter(Directive::isDocument)
              .map(Directive::id)
              .collect(Collectors.toSet());
      List<String> rest =
          ManagementCommand.attributes(
                  settings(image, scope::includes, name -> !attributes.contains(name))
                      .map(StoredDirective::directive)
                      .filter(one -> statements.contains(one.id())))
              .distinct()
              .toList();
      if (!rest.isEmpty()) {
        throw new StatusException(
            StatusCode.PIPE_ERROR,
            "The same statement has also set %s. Reset that too, or first set it again in a statement of its own."
                .formatted(String.join(", ", rest)));
      }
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

  private static long chars(Stream<Directive> directives) {
    return directives
        .mapToLong(one -> one instanceof Directive.Setting setting ? setting.value().length() : 0)
        .sum();
  }

  private static Stream<String> attributes(Stream<Directive> directives) {
    return directives
        .filter(Directive.Setting.class::isInstance)
        .map(directive -> ((Directive.Setting) directive).attribute());
  }

  private static Stream<StoredDirective> settings(
      ClusterImage image, Predicate<SenderScope> scope, Predicate<String> attribute) {
    return image.management().directives().values().stream()
        .filter(
            stored ->
                stored.directive() instanceof Directive.Setting setting
                    && attribute.test(setting.attribute())
                    && scope.test(stored.scope()));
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
