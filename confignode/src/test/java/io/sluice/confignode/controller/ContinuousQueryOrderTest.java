package io.sluice.confignode.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ContinuousQueryOrderTest {
  private final ContinuousQueryOrder order = new ContinuousQueryOrder();

  @Test
  void aSummaryOfASummaryWaitsForItUnlessEachReadsTheOther() {
    order.learn("hours", List.of("root.minutes.*.v"), List.of("root.hours.*.v"));
    order.learn("minutes", List.of("root.raw.**"), List.of("root.minutes.oven.v"));
    assertThat(order.readsAny("hours", Set.of("hours", "minutes"))).isTrue();
    assertThat(order.readsAny("hours", Set.of("hours"))).isFalse();
    assertThat(order.readsAny("minutes", Set.of("hours", "minutes"))).isFalse();

    order.learn("minutes", List.of("root.**"), List.of("root.minutes.oven.v"));

    assertThat(order.readsAny("hours", Set.of("minutes"))).isFalse();
    assertThat(order.readsAny("minutes", Set.of("hours"))).isFalse();
  }
}
