package io.sluice.sync.sender.budget;

import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.common.sync.RateSchedule;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.link.Allowance;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a sink's budget and schedule allow a pipe to send at one time.
 *
 * @param health tells the operator what is not sent and until when
 */
public record Restriction(Allowance mode, Health health) {
  public static final Restriction NONE = new Restriction(Allowance.EVERYTHING, Health.NORMAL);

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mmXXX", Locale.ROOT);

  /**
   * Decides at a time in epoch milliseconds. IoTDB as the receiver gets everything in order or
   * nothing.
   */
  static Restriction of(
      LinkPolicy policy, Optional<BudgetState> budget, boolean iotdb, long nowMs) {
    boolean scheduled = policy.schedule().rateAt(nowMs, policy.zone(), 0) == RateSchedule.PAUSE;
    Optional<BudgetState> usedUp = budget.filter(BudgetState::usedUp);
    boolean priorities = !iotdb && !policy.backlogOrder().priorities().isEmpty();
    Allowance mode = Allowance.EVERYTHING;
    List<Health> notices = new ArrayList<>();
    if (usedUp.isPresent() && !priorities) {
      mode = Allowance.NOTHING;
      notices.add(
          Health.warning(
              ProblemCode.BUDGET_USED,
              "the sink's byte_budget is used up, so sending is paused until "
                  + resumption(policy, usedUp.get().renewsAtMs())));
    } else {
      if (scheduled) {
        mode = Allowance.NOTHING;
        notices.add(
            Health.warning(
                policy.schedule().resumesAt(nowMs, policy.zone()).isPresent()
                    ? ProblemCode.SCHEDULED_PAUSE
                    : ProblemCode.PAUSED,
                "the sink's rate_schedule pauses sending until " + resumption(policy, nowMs)));
      }
      if (usedUp.isPresent()) {
        mode = scheduled ? Allowance.NOTHING : Allowance.PRIORITY_ONLY;
        notices.add(
            Health.warning(
                ProblemCode.BUDGET_USED,
                "the sink's byte_budget is used up, so only priority series are sent until "
                    + resumption(policy, usedUp.get().renewsAtMs())));
      }
    }
    if (iotdb && !policy.backlogOrder().equals(BacklogOrder.IN_ORDER)) {
      notices.add(
          Health.warning(
              ProblemCode.ORDER_IGNORED,
              "backlog_order and priority have no effect because the receiver is IoTDB, so data is sent in order"));
    }
    return new Restriction(mode, notices.stream().reduce(Health.NORMAL, Health::and));
  }

  private static String resumption(LinkPolicy policy, long fromMs) {
    OptionalLong atMs = policy.schedule().resumesAt(fromMs, policy.zone());
    return atMs.isEmpty()
        ? "the rate_schedule is changed"
        : TIME.format(Instant.ofEpochMilli(atMs.getAsLong()).atZone(policy.zone()));
  }
}
