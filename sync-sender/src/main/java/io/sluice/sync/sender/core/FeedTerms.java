package io.sluice.sync.sender.core;

import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.LinkPolicy;
import java.util.Optional;

/**
 * The attributes of a sink that its feeds follow while they run.
 *
 * @param liveFirst whether a feed must notice the return of its link within seconds
 * @param metered whether the sink trades lag for traffic
 * @param priorityLinger empty unless a priority series ends a linger early
 */
public record FeedTerms(boolean liveFirst, boolean metered, Optional<Linger> priorityLinger) {
  static final FeedTerms DEFAULT = of(Linger.NONE, LinkPolicy.DEFAULT);

  private static final int METERED_LINGER_MS_MIN = 1_000;

  public static FeedTerms of(Linger linger, LinkPolicy link) {
    BacklogOrder order = link.backlogOrder();
    return new FeedTerms(
        order.liveFirst(),
        linger.ms() >= METERED_LINGER_MS_MIN,
        link.priorityLinger()
            .filter(shorter -> shorter.ms() < linger.ms() && !order.priorities().isEmpty()));
  }
}
