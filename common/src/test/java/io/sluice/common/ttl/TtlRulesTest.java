package io.sluice.common.ttl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TtlRulesTest {
  @ParameterizedTest
  @CsvSource({
    "root.a, root.a.d, 7",
    "root.a, root.a, 7",
    "root.a, root.a.own.d, 3",
    "root.a, root.a.both.d, 8",
    "root.kept, root.kept.d, 0",
    "root.b.db, root.b.db.d, 100",
    "root.c, root.c, 9"
  })
  void theNearestRuleAppliesAndTheReceiversWinsATie(String database, String device, long ttlMs) {
    var rules =
        new TtlRules(
            Map.of("root.a.own.**", 3L, "root.a.both.**", 4L, "root.kept.**", 0L, "root.b.**", 1L),
            Map.of("root.**", 7L, "root.a.both.**", 8L, "root.c.**", 9L));
    assertThat(rules.of(database, 100).ofDevice(device)).isEqualTo(ttlMs);
  }

  @Test
  void otherPathsKeepTheirTtl() {
    var rules = new TtlRules(Map.of("root.**", 0L), Map.of("root.a.**", 7L, "root.ab.x.**", 7L));
    assertThat(rules.of("root.ab", 100).ofDevice("root.ab.d")).isEqualTo(100);
  }
}
