package io.sluice.datanode.collector;

import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.search.Found;
import io.sluice.datanode.collector.search.SearchResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * How the settings of a collector compare with what its server has granted.
 *
 * @param outageMax the outage that can be bridged, in ticks
 * @param shortfalls why values can be missed. These texts name no variable.
 * @param notes what only the collector's status shows
 */
record GrantedTerms(long outageMax, List<String> shortfalls, List<String> notes) {
  static GrantedTerms of(Subscription subscription, SearchResult search) {
    List<String> shortfalls = new ArrayList<>();
    List<String> notes = new ArrayList<>(search.unusedRules());
    List<Subscription.Item> slower =
        subscription.items().values().stream()
            .filter(item -> isSlower(item, search.found().get(item.variable().path())))
            .sorted(
                Comparator.comparingLong(Subscription.Item::sampling)
                    .reversed()
                    .thenComparing(item -> item.variable().path()))
            .toList();
    if (!slower.isEmpty()) {
      String granted = text(slower.get(0).sampling());
      shortfalls.add(
          "the server samples %s only every %s, so shorter values pass unseen. To accept that, set their sampling to %s"
              .formatted(
                  slower.size() == subscription.items().size() ? "all variables" : "some variables",
                  granted,
                  granted));
      if (slower.size() < subscription.items().size()) {
        notes.add(slower.get(0).variable().path() + " is sampled every " + granted);
      }
    }
    long needed = subscription.neededSampling();
    if (needed > 0) {
      shortfalls.add(
          "the queues of the server are too short to deliver all samples. Raise sampling to "
              + text(needed));
    }
    return new GrantedTerms(subscription.outageMax(), shortfalls, notes);
  }

  /** Servers round an interval to their cycle. */
  private static boolean isSlower(Subscription.Item item, Found wanted) {
    return wanted != null && item.sampling() > wanted.sampling() + wanted.sampling() / 10;
  }

  /** Returns a duration as opcua.conf accepts it. */
  private static String text(long ticks) {
    long ms = (ticks + Ticks.MS - 1) / Ticks.MS;
    return ms % 1_000 == 0 ? ms / 1_000 + "s" : ms + "ms";
  }
}
