package io.sluice.datanode.collector.core;

import io.sluice.common.value.Quality;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * A reading for one series: the value of an item, or one element of its array.
 *
 * @param element -1 unless the item is an array
 * @param initial whether it is the first value of its item
 * @param replayed whether that has arrived before, on an earlier connection
 * @param leading whether it is the first value of its item in its message
 * @param count the number of values that its item has in its message
 * @param lag how much older than those of the other items the values of its item can be
 */
record ItemValue(
    Subscription.Item item,
    int element,
    Variable variable,
    Reading reading,
    boolean initial,
    boolean replayed,
    boolean leading,
    int count,
    long lag) {
  /** Identifies a series within a subscription. */
  record Key(int handle, int element) {}

  Key key() {
    return new Key(reading.handle(), element);
  }

  /** Not every server sets the flag, so a full queue counts as an overflow too. */
  boolean followsOverflow() {
    return reading.overflow() || (leading && item.queueSize() > 1 && count >= item.queueSize());
  }

  /** An array is reported as a whole, also with the elements that have not changed. */
  boolean repeats(Reading last) {
    return (element >= 0 || reading.sourceTime() == last.sourceTime())
        && reading.quality() == last.quality()
        && Objects.equals(reading.value(), last.value());
  }

  void addElements(List<Variable> elements, List<ItemValue> values) {
    for (int index = 0; index < elements.size(); index++) {
      values.add(
          new ItemValue(
              item,
              index,
              elements.get(index),
              elementAt(index),
              initial,
              replayed,
              leading,
              count,
              lag));
    }
  }

  /** An element that the array no longer has is stale. */
  private Reading elementAt(int index) {
    List<?> values =
        reading.value() instanceof List<?> list ? list : Collections.singletonList(reading.value());
    if (reading.type() == null) {
      return reading;
    } else if (index >= values.size()) {
      return reading.with(null, Quality.STALE);
    }
    return reading.with(
        values.get(index), values.get(index) == null ? Quality.BAD : reading.quality());
  }
}
