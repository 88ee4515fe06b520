package io.sluice.datanode.collector.core;

import io.sluice.common.value.Quality;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The readings of a message, assigned to their series.
 *
 * @param changed the items that the message changes, by handle
 * @param withoutRoom the arrays that have more elements than the collector can take
 */
record MessageValues(
    List<ItemValue> values, Map<Integer, Subscription.Item> changed, Set<Variable> withoutRoom) {

  /** Arrays can grow by {@code room} elements in total. */
  static MessageValues of(
      Notification message, Subscription subscription, long samplingDelay, int room) {
    var result = new MessageValues(new ArrayList<>(), new HashMap<>(), new HashSet<>());
    Map<Integer, Integer> counts = new HashMap<>();
    message.readings().forEach(reading -> counts.merge(reading.handle(), 1, Integer::sum));
    Map<Integer, List<Variable>> elements = new HashMap<>();
    int left = room;
    for (Reading sent : message.readings()) {
      Subscription.Item item =
          result.changed.getOrDefault(sent.handle(), subscription.items().get(sent.handle()));
      // The server keeps an item with an unknown handle if a crash has followed its creation.
      if (item == null) {
        continue;
      }
      int length = sent.value() instanceof List<?> list ? list.size() : 0;
      int growth = Math.max(0, length - Math.max(1, item.elements()));
      boolean fits = growth <= left;
      if (fits) {
        left -= growth;
      } else {
        result.withoutRoom.add(item.variable());
      }
      Subscription.Item after = item.after(message.number(), fits ? length : 0);
      int count = Objects.requireNonNullElse(counts.remove(sent.handle()), 0);
      if (item.elements() == 0 && after.elements() > 0 && item.firstMessage() != 0) {
        // Its series as a scalar ends.
        result.values.add(
            new ItemValue(
                after,
                -1,
                item.variable(),
                sent.with(null, Quality.STALE),
                false,
                false,
                false,
                count,
                0));
      }
      var whole =
          new ItemValue(
              after,
              -1,
              item.variable(),
              fits ? sent : sent.with(null, Quality.BAD),
              count > 0 && after.firstMessage() == message.number(),
              count > 0 && item.firstMessage() == message.number(),
              count > 0,
              count,
              subscription.lagOf(item, samplingDelay));
      if (after.elements() > 0) {
        whole.addElements(
            elements.compute(
                sent.handle(),
                (handle, known) ->
                    known != null && known.size() == after.elements() ? known : after.series()),
            result.values);
      } else if (!(whole.reading().value() instanceof List)) {
        result.values.add(whole);
      }
      if (sent.defect() == Reading.Defect.REMOVED) {
        result.changed.put(sent.handle(), after.orphaned());
      } else if (!after.equals(item)) {
        result.changed.put(sent.handle(), after);
      }
    }
    return result;
  }
}
