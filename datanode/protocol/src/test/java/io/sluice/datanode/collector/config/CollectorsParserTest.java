package io.sluice.datanode.collector.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectorsParserTest {
  private static final String VALID =
      """
      [press1]
      url = opc.tcp://127.0.0.1:4840
      security = none
      nodes = Objects/**
      path = root.line.press1
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sampling = 1000 | line 6: sampling: '1000' is not a duration",
        "sampling = 1ms | from 10ms to 1h",
        "repeat = 30s | from 1m to 24h",
        "deadband = -1 | line 6: deadband",
        "password = x | line 6: password: unknown setting",
        "path = root.other | line 6: path: it is set twice",
        "nodes = ns=2;s=Force | is not a browse path",
        "server_certificate = sha256:12 | 64 hexadecimal digits",
        "user = reader | line 1: user and password_file",
        "[press1] | line 6: [press1] occurs twice",
        "[press2] | line 6: [press2] needs the setting url"
      })
  void aMistakeIsNamed(String line, String message) {
    assertThatThrownBy(() -> CollectorsParser.parse(VALID + line)).hasMessageContaining(message);
  }

  @Test
  void encryptionIsTheDefaultAndNeedsAPinnedCertificate() {
    assertThatThrownBy(() -> CollectorsParser.parse(VALID.replace("security = none", "")))
        .hasMessageContaining("needs the setting server_certificate");
  }

  @Test
  void twoCollectorsCannotShareSeries() {
    assertThatThrownBy(
            () ->
                CollectorsParser.parse(
                    VALID + VALID.replace("[press1]", "[line]").replace(".press1", "")))
        .hasMessageContaining("[press1] and [line] overlap");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Objects/Press/** | Objects/Press/Motor/rpm | true",
        "Objects/Press/** | Objects/Press | false",
        "Objects/Press/* | Objects/Press/Motor/rpm | false",
        "Objects/**/rpm | Objects/Press/Motor/rpm | true",
        "Objects/P*s*s/r* | Objects/Press/rpm | true",
        "Objects/Pre*ess | Objects/Press | false",
        "Objects/**, !Objects/*/Motor/** | Objects/Press/Motor/rpm | false",
        "Objects/m\\/s\\, max | Objects/m\\/s\\, max | true",
        "Objects/a\\* | Objects/ab | false"
      })
  void patternsSelectBrowsePaths(String patterns, String path, boolean selected) {
    assertThat(NodePatterns.parse(List.of(patterns)).selects(path)).isEqualTo(selected);
  }
}
