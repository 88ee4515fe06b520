package io.sluice.confignode.core.metadata;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.NamePattern;
import io.sluice.common.time.WeeklyHours;
import java.util.Comparator;
import java.util.List;

/**
 * When the operator expects readings from some devices.
 *
 * @param senders a pattern for names, or a cluster ID
 * @param devices each also stands for everything below it; empty for all
 * @param pauseMs a pause that is always normal; 0 for none
 */
public record WorkingHours(
    String name,
    String senders,
    List<PathPattern> devices,
    WeeklyHours hours,
    long pauseMs,
    long createdAtMs,
    String creator) {

  /** Of the rules that cover a device, the first one in this order applies. */
  public static final Comparator<WorkingHours> PRECEDENCE =
      Comparator.comparing((WorkingHours rule) -> rule.devices.isEmpty())
          .thenComparing(rule -> new NamePattern(rule.senders).hasWildcard())
          .thenComparingLong(rule -> -rule.createdAtMs)
          .thenComparing(WorkingHours::name);

  public boolean covers(Sender.Profile sender) {
    return new SenderScope(senders, "").includes(sender);
  }
}
