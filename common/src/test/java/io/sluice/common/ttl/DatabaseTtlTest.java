package io.sluice.common.ttl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseTtlTest {
  private final NavigableMap<String, Long> rules =
      new TreeMap<>(
          Map.of(
              "root.**",
              1L,
              "root.a.x.**",
              20L,
              "root.a.x.y",
              30L,
              "root.a.x.y.**",
              0L,
              "root.a-b.**",
              2L));
  private final DatabaseTtl ttl = new DatabaseTtl("root.a", 10, rules);

  @ParameterizedTest
  @CsvSource({
    "root.a,10",
    "root.a.x,10",
    "root.a.xx.d,10",
    "root.a.`x.y`,10",
    "root.a.x.d.e,20",
    "root.a.x.y,30",
    "root.a.x.y.d,0"
  })
  void theMostSpecificRuleApplies(String device, long ttlMs) {
    assertThat(ttl.ofDevice(device)).isEqualTo(ttlMs);
  }

  @Test
  void onlyRulesInsideTheDatabaseBoundItsTtls() {
    assertThat(ttl.shortestMs()).isEqualTo(10);
    assertThat(ttl.longestMs()).isEqualTo(DatabaseTtl.FOREVER);
    assertThat(new DatabaseTtl("root.a-b", 5, rules).longestMs()).isEqualTo(5);
    assertThat(new DatabaseTtl("root.c", 0, rules).uniform()).isTrue();
    assertThat(new DatabaseTtl("root.a-b", 0, rules).uniform()).isFalse();
  }
}
