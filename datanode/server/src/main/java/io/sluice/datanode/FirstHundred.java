package io.sluice.datanode;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Limits the label values of a metric, since each costs its readers memory. The first hundred items
 * have series of their own as long as they exist; all others share one, named {@value #OTHER}. Not
 * thread-safe.
 *
 * @param <T> identifies an item from one scrape to the next
 */
final class FirstHundred<T> {
  static final int NAMED_MAX = 100;
  static final String OTHER = "other";

  private final Set<T> named = new LinkedHashSet<>();

  /** Updates which items exist. */
  void see(Collection<T> now) {
    named.retainAll(now instanceof Set ? now : new LinkedHashSet<>(now));
    for (T one : now) {
      if (named.size() == NAMED_MAX) {
        break;
      }
      named.add(one);
    }
  }

  /**
   * @param key identifies an item
   * @param tags labels of an item with a series of its own
   * @param otherTags labels of the series that an item shares
   * @param together combines the values of two items in a shared series; null to leave them out
   */
  <I> List<MultiGauge.Row<?>> rows(
      Collection<I> items,
      Function<I, T> key,
      Function<I, Tags> tags,
      Function<I, Tags> otherTags,
      ToDoubleFunction<I> value,
      DoubleBinaryOperator together) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    Map<Tags, Double> others = new LinkedHashMap<>();
    for (I item : items) {
      if (named.contains(key.apply(item))) {
        rows.add(MultiGauge.Row.of(tags.apply(item), value.applyAsDouble(item)));
      } else if (together != null) {
        others.merge(otherTags.apply(item), value.applyAsDouble(item), together::applyAsDouble);
      }
    }
    others.forEach((other, now) -> rows.add(MultiGauge.Row.of(other, now)));
    return rows;
  }
}
