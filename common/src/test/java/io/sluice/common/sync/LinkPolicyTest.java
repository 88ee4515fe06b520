package io.sluice.common.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.ByteBudget;
import io.sluice.common.path.PathPattern;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkPolicyTest {
  private static LinkAttributes attributes(String name, String value) {
    return new LinkAttributes(Map.of(name, value));
  }

  @ParameterizedTest
  @CsvSource({
    "500MB/day, 500000000, DAY",
    "1.5 GiB / Month, 1610612736, MONTH",
    "2kb/day, 2000, DAY",
    "999999TiB/day, 1099510528264372224, DAY"
  })
  void budgetsHaveDecimalAndBinaryUnits(String text, long bytes, ByteBudget.Period period) {
    assertThat(LinkPolicy.of(attributes("byte_budget", text)).budget())
        .hasValue(new ByteBudget(bytes, period));
  }

  @Test
  void prioritiesKeepTheirOrderAndTheirQuotedCommas() {
    assertThat(
            LinkPolicy.of(attributes("priority", "root.b.`x,y`.**, root.**.`trip`"))
                .backlogOrder()
                .priorities())
        .containsExactly(PathPattern.parse("root.b.`x,y`.**"), PathPattern.parse("root.**.trip"));
    String sixteen =
        IntStream.range(0, 16).mapToObj(i -> "root.a.s" + i).collect(Collectors.joining(","));
    assertThat(LinkPolicy.of(attributes("priority", sixteen)).backlogOrder().priorities())
        .hasSize(16);
    assertThatThrownBy(() -> LinkPolicy.of(attributes("priority", sixteen + ",root.b.c")))
        .hasMessageContaining("more than 16");
  }

  @Test
  void removingTheProxyRemovesItsCredentials() {
    var login =
        new LinkAttributes(
            Map.of("proxy", "[::1]:3128", "proxy_user", "it's", "proxy_password", "secret"));
    assertThat(login).hasToString("proxy='[::1]:3128',proxy_user='it''s'");
    assertThat(LinkPolicy.of(login).toString()).doesNotContain("secret");
    assertThat(login.with(attributes("proxy", ""))).isEqualTo(LinkAttributes.NONE);
    assertThat(login.with(attributes("proxy_user", "")))
        .isEqualTo(attributes("proxy", "[::1]:3128"));
  }

  @Test
  void aZoneThatOnlyAnotherRuntimeKnowsDoesNotStopAPipe() {
    assertThat(LinkPolicy.ofValidated(attributes("time_zone", "Mars/Olympus")).zone())
        .isEqualTo(ZoneOffset.UTC);
  }
}
