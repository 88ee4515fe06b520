package io.sluice.datanode.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.HttpProxy;
import io.sluice.common.sync.LinkPolicy;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandWordsTest {
  private static final String LINE =
      "cloud.example.com:443 sluice1.%08d.%032d.%040d --name site1 ".formatted(1, 2, 3);

  private static JoinRequest parse(String line) throws RejectedException {
    return JoinRequest.of(CommandWords.join(CommandWords.split(line), "", Optional.empty()));
  }

  @Test
  void quotesGroupWords() throws Exception {
    String line = "sudo sluice join " + LINE + "--select 'root.a.**, root.b.*' --select=root.c.d";
    assertThat(parse(line).select())
        .map(Object::toString)
        .containsExactly("root.a.**", "root.b.*", "root.c.d");
    assertThat(parse('"' + line + '"').select()).hasSize(3);
  }

  @Test
  void aProxyCanBeAUrl() throws Exception {
    JoinRequest request = parse(LINE + "--proxy http://ann:p@s+s:%25@gate:3128/");
    assertThat(LinkPolicy.of(request.link()).proxy())
        .contains(new HttpProxy(new HostPort("gate", 3128), "ann", "p@s+s:%"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--proxy gate",
        "--proxy ann:secret@",
        "--proxy socks5://ann:secret@gate:1",
        "--proxy ann:secret%@gate:1",
        "--select line.**",
        "--manage root..a"
      })
  void anInvalidOptionIsNamedWithoutItsPassword(String option) {
    assertThatThrownBy(() -> parse(LINE + option))
        .hasMessageStartingWith(option.substring(0, option.indexOf(' ')))
        .hasMessageNotContaining("secret");
  }
}
