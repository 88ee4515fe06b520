package io.sluice.datanode.mqtt;

import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.TopicFilter;
import java.util.List;
import java.util.Optional;

/**
 * Where the messages of one source may write. Immutable.
 *
 * <p>Privileges limit a client, and a subscription that writes as an ordinary user. Nothing limits
 * root, so its subscription is confined instead: a message writes only below the path of its topic,
 * the topic must be one of {@code mqtt_broker_topics}, and no wildcard there may select the
 * database. The path of a rule is the operator's choice, and is not limited.
 */
public final class WriteScope {
  private final PayloadParser parser;

  /** Empty if privileges are the limit. */
  private final List<TopicFilter> topics;

  private WriteScope(PayloadParser parser, List<TopicFilter> topics) {
    this.parser = parser;
    this.topics = topics;
  }

  /** Returns the scope of a user, whom only privileges limit. */
  public static WriteScope ofUser(PayloadParser parser) {
    return new WriteScope(parser, List.of());
  }

  /** Returns the scope of the subscription to a broker. */
  public static WriteScope of(BrokerOptions broker, PayloadParser parser) {
    return broker.writesAsRoot()
        ? new WriteScope(parser.confined(), broker.filters())
        : ofUser(parser);
  }

  /** Returns the parser that keeps the paths of a message within this scope. */
  public PayloadParser parser() {
    return parser;
  }

  /** Returns why the node must not subscribe, and the remedy. */
  public Optional<String> obstacle() {
    if (parser.hasPrefixBelowRoot()) {
      return Optional.empty();
    }
    return topics.stream()
        .filter(TopicFilter::leavesFirstNodeOpen)
        .findFirst()
        .map(
            filter ->
                ("the topic filter %s lets publishers write to any database as root. Narrow"
                        + " mqtt_broker_topics, set mqtt_path_prefix to a path below root, or set"
                        + " mqtt_broker_write_user to another user, and restart the node")
                    .formatted(filter));
  }

  /** Returns why a topic is rejected. A broker's session keeps the topics of earlier settings. */
  public Optional<String> refusal(String topic) {
    if (topics.isEmpty()) {
      return Optional.empty();
    }
    List<String> levels = TopicFilter.split(topic);
    return topics.stream().anyMatch(filter -> filter.matches(levels))
        ? Optional.empty()
        : Optional.of(
            "the topic is not in mqtt_broker_topics. Add it there, or set a new"
                + " mqtt_broker_client_id if the broker still sends a topic that you have removed");
  }
}
