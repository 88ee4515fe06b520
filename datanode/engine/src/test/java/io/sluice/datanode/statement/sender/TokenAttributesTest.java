package io.sluice.datanode.statement.sender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Attribute;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenAttributesTest {
  @Test
  void aTokenIsForOneBoxAndOneDayByDefault() throws StatusException {
    assertThat(TokenAttributes.of(List.of(), 5))
        .isEqualTo(new TokenAttributes(86_400_005, 1, "*", false, "", ""));
    assertThat(TokenAttributes.of(List.of(new Attribute("Expires", "1h30m")), 0).expiresAtMs())
        .isEqualTo(5_400_000);
  }

  @ParameterizedTest
  @CsvSource({
    "expires,0s",
    "expires,11y",
    "expires,999999y999999y",
    "expires,soon",
    "uses,0",
    "uses,-1",
    "name,a.b",
    "name,root",
    "replace,true",
    "replace,yes",
    "colour,red"
  })
  void invalidAttributesAreNamed(String name, String value) {
    assertThatThrownBy(() -> TokenAttributes.of(List.of(new Attribute(name, value)), 0))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "cloud:6667", "0.0.0.0", "::", "*.example.com", "a,,b", "1.2.3", "a b"})
  void invalidHostsAreRejected(String hosts) {
    assertThatThrownBy(() -> JoinStatements.hosts(hosts)).isInstanceOf(StatusException.class);
  }

  @Test
  void hostsAreNamesOrAddresses() throws StatusException {
    assertThat(JoinStatements.hosts("Cloud.example.com, 10.0.0.5,2001:db8::1"))
        .containsExactly("cloud.example.com", "10.0.0.5", "2001:db8::1");
  }

  @Test
  void theCommandAllowsTheKindsOfTheToken() throws StatusException {
    var allow = new Attribute("allow", "LOG, ttl");
    assertThat(TokenAttributes.of(List.of(new Attribute("manage", "root.**"), allow), 0).options())
        .endsWith("--manage 'root.**' --allow ttl,log");
    assertThatThrownBy(() -> TokenAttributes.of(List.of(allow), 0))
        .hasMessageContaining("requires manage");
  }
}
