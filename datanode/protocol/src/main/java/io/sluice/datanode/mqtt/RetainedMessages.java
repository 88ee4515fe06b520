package io.sluice.datanode.mqtt;

import io.sluice.common.collect.LastUsed;
import io.sluice.datanode.mqtt.rule.Rule;
import java.util.Map;

/**
 * Decides which retained messages repeat an old value. For {@link Rule.Retained#CHANGED}, it
 * remembers a hash of the last message of each topic. Thread-safe.
 */
final class RetainedMessages {
  /** Beyond it, a repeated message can be stored again. */
  private static final int TOPICS_MAX = 50_000;

  private final Map<Long, Last> topics = new LastUsed<>(TOPICS_MAX);

  private record Last(long payloadHash, boolean stored) {}

  /** Returns whether a message is to be skipped. It must see the messages of a topic in order. */
  boolean skips(Message message, Rule.Retained policy, boolean fromBroker) {
    return switch (policy) {
      // A broker sets the flag only on the old messages that it sends after SUBSCRIBE.
      case DEFAULT -> message.retained && fromBroker;
      case STORE -> false;
      case IGNORE -> message.retained;
      case CHANGED -> repeats(message);
    };
  }

  private boolean repeats(Message message) {
    long topic = message.topicHash();
    long payload = message.payloadHash();
    synchronized (topics) {
      if (message.retained && new Last(payload, true).equals(topics.get(topic))) {
        return true;
      }
      topics.put(topic, new Last(payload, false));
      return false;
    }
  }

  /** Records that a message is durable. Before that, its repetition must not be skipped. */
  void stored(Message message, Rule.Retained policy) {
    if (policy == Rule.Retained.CHANGED) {
      long topic = message.topicHash();
      long payload = message.payloadHash();
      synchronized (topics) {
        topics.replace(topic, new Last(payload, false), new Last(payload, true));
      }
    }
  }
}
