package io.sluice.datanode.mqtt.payload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.datanode.mqtt.rule.PathTemplate;
import io.sluice.datanode.mqtt.rule.Rule;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.mqtt.rule.TopicFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Keeps a receiver's rules within the managed selection (ADR 96). A rule applies to a message only
 * if the message would be stored in the selection both with and without it. Otherwise the receiver
 * could redirect or discard data that it may not see. Immutable.
 */
public final class RuleConfinement {

  /** These stand for the wildcards of a filter and for keys while a path is built. */
  private static final String ANY_NODE = "_any_";

  private static final String ANY_REST = "_rest_";

  private static final int SPARKPLUG_LEVELS = 4;

  /** Also matches an escaped letter, which could be a part of the key. */
  private static final Pattern IOTDB_JSON =
      Pattern.compile("measurements['\"]?\\s*+:\\s*+\\[\\s*+['\"]|\\\\u00[67]");

  private final TopicPaths paths;

  /** Takes the values of {@code mqtt_path_prefix} and {@code mqtt_confine_to_prefix}. */
  public RuleConfinement(String prefix, boolean confined) throws StatusException {
    this.paths = new TopicPaths(prefix, confined);
  }

  /** Returns the series that the topics of some rules have with them, and with the node's own. */
  public List<PathPattern> affectedSeries(Rules received, Rules own) {
    List<PathPattern> series = new ArrayList<>();
    for (Rule rule : received.list()) {
      String topic =
          rule.filter()
              .toString()
              .replace("+", ANY_NODE)
              .replace("#", String.join("/", Collections.nCopies(SPARKPLUG_LEVELS, ANY_REST)));
      series.addAll(affectedSeries(topic, rule, own.match(topic), false));
    }
    return series;
  }

  private List<PathPattern> affectedSeries(
      String topic, Rule received, Rule own, boolean bareValue) {
    List<PathPattern> series = new ArrayList<>();
    for (Rule rule : received.ignored() ? List.of(own) : List.of(received, own)) {
      List<String> nodes = pathOf(topic, rule);
      series.add(below(nodes));
      // A single value is stored at the path itself.
      boolean single =
          bareValue || (rule.mapping() != null && rule.mapping().valueKeys().size() == 1);
      if (single && nodes.size() > 2 && !nodes.contains(ANY_REST)) {
        series.add(pattern(nodes));
      }
    }
    return series;
  }

  /** Checks each message again, because the node's own rules can change. */
  public Rules.Overrides confine(Rules received, ManagedSelection selection) {
    boolean unlimited = selection.includes(PathPattern.ALL);
    return (topic, payload, own) -> {
      Rule rule = received.match(topic);
      return rule.line() > 0 && (unlimited || isWithin(selection, topic, payload, rule, own))
          ? rule
          : own;
    };
  }

  private boolean isWithin(
      ManagedSelection selection, String topic, byte[] payload, Rule received, Rule own) {
    boolean recognized =
        own.mapping() == null || (received.mapping() == null && !received.ignored());
    boolean bareValue = payload.length > 0 && payload[0] != '{';
    return affectedSeries(topic, received, own, bareValue).stream().allMatch(selection::includes)
        && (!recognized || namedSeries(topic, payload).stream().allMatch(selection::includes));
  }

  /** Returns no nodes if the topic has no valid path. */
  private List<String> pathOf(String topic, Rule rule) {
    var levels = new TopicFilter(TopicFilter.split(topic));
    PathTemplate template = rule.mapping() == null ? null : rule.mapping().path();
    if (levels.isSparkplug() && levels.levels().size() >= SPARKPLUG_LEVELS) {
      template = rule.edgeNodePath();
    }
    try {
      return template == null ? paths.nodes(topic) : paths.nodes(template, topic, key -> ANY_NODE);
    } catch (MalformedPayloadException e) {
      return List.of();
    }
  }

  /** Line protocol and IoTDB's JSON name their own paths. */
  private Optional<PathPattern> namedSeries(String topic, byte[] payload) {
    try {
      if (PayloadParser.isLineProtocol(payload)) {
        return Optional.of(below(PathPattern.split(paths.linePrefix(topic))));
      }
      return IOTDB_JSON.matcher(new String(payload, ISO_8859_1)).find()
          ? Optional.of(below(paths.confinement(topic)))
          : Optional.empty();
    } catch (MalformedPayloadException e) {
      return Optional.empty();
    }
  }

  private static PathPattern below(List<String> nodes) {
    return nodes.isEmpty() ? PathPattern.ALL : pattern(nodes).child("**");
  }

  private static PathPattern pattern(List<String> nodes) {
    return PathPattern.of(
        nodes.stream()
            .takeWhile(node -> !node.equals(ANY_REST))
            .map(node -> node.equals(ANY_NODE) ? "*" : node)
            .toList());
  }
}
