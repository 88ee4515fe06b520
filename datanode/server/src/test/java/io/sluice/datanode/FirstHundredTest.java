package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FirstHundredTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final MultiGauge gauge = MultiGauge.builder("bytes").register(registry);
  private final FirstHundred<Integer> first = new FirstHundred<>();

  /** Updates the registry with regions whose value is their number. */
  private void look(List<Integer> regions, DoubleBinaryOperator together) {
    first.see(regions);
    gauge.register(
        first.rows(
            regions,
            region -> region,
            region -> Tags.of("region", region.toString(), "cause", "slow"),
            region -> Tags.of("region", FirstHundred.OTHER, "cause", "slow"),
            region -> region,
            together),
        true);
  }

  private Double value(String region) {
    var found = registry.find("bytes").tags("region", region, "cause", "slow").gauge();
    return found == null ? null : found.value();
  }

  private static List<Integer> upTo(int count) {
    return new ArrayList<>(IntStream.rangeClosed(1, count).boxed().toList());
  }

  @Test
  void aHundredHaveSeriesOfTheirOwnAsEver() {
    look(upTo(100), Double::sum);
    assertThat(registry.getMeters()).hasSize(100);
    assertThat(value("100")).isEqualTo(100);
    assertThat(value("other")).isNull();
  }

  @Test
  void theOthersAreOneTogether() {
    look(upTo(10_000), Double::sum);
    assertThat(registry.getMeters()).hasSize(101);
    assertThat(value("100")).isEqualTo(100);
    assertThat(value("other")).isEqualTo(10_000L * 10_001 / 2 - 100 * 101 / 2);
    look(upTo(10_000), Math::max);
    assertThat(value("other")).isEqualTo(10_000);
    look(upTo(10_000), null);
    assertThat(registry.getMeters()).hasSize(100);
  }

  /** A graph must not end because other series come and go. */
  @Test
  void whoHasASeriesKeepsIt() {
    look(upTo(200), Double::sum);
    List<Integer> later = upTo(200);
    later.remove((Integer) 7);
    Collections.reverse(later);
    look(later, Double::sum);
    assertThat(value("1")).isEqualTo(1);
    assertThat(value("7")).isNull();
    assertThat(value("200")).as("in the place of the one that went").isEqualTo(200);
    assertThat(registry.getMeters()).hasSize(101);
  }
}
