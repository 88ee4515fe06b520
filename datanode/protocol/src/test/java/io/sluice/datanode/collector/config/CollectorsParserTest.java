package io.sluice.datanode.collector.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.SettingsException;
import io.sluice.common.sync.ManagedKind;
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
        "nodes = Press/Force | is not a browse path",
        "nodes = ns=2;i=x | is not a node ID",
        "nodes = ns=70000;i=1 | is not a node ID",
        "nodes = ns=2;g=1-2-3-4-5 | is not a node ID",
        "nodes = ns=2;i=1 as Press//Force | is not a name",
        "URL = opc.tcp://other | line 6: URL: it is set twice",
        "user = \"a\" \"b\" | quotes are ambiguous",
        "user = \"a | quotes are ambiguous",
        "user = \"\" | the value is missing",
        "sampling = 1s for !Objects/a | it has no pattern after for",
        "deadband = x for Objects/a | it must be a number",
        "rounding = 2m | from 10ms to 1m",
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
    assertThat(NodeSelection.parse(List.of(patterns)).paths().selects(path)).isEqualTo(selected);
  }

  @Test
  void keysHaveAnyLetterCaseAndValuesMayHaveQuotes() throws Exception {
    String written =
        """
        [press1]
        URL = "opc.tcp://127.0.0.1:4840"
        Security = 'None'
        NODES = "Objects/**", '!Objects/a b', !“Objects/c”
        Nodes = 'ns=3;s="DB1"."x"' AS "Press/x"
        Path = “root.line.press1”
        User = "a reader"
        Password-File = "C:\\pass word"
        Sampling = "250MS" FOR "Objects/d"
        """;

    CollectorSettings settings = CollectorsParser.parse(written).get(0);

    assertThat(settings)
        .usingRecursiveComparison()
        .ignoringFields("samplingMs.exceptions.text")
        .isEqualTo(
            CollectorsParser.parse(
                    VALID
                        + """
                        nodes = !Objects/a b, !Objects/c, ns=3;s="DB1"."x" as Press/x
                        user = a reader
                        password_file = C:\\pass word
                        sampling = 250ms for Objects/d
                        """)
                .get(0));
    assertThat(settings.nodes().roots())
        .containsExactly(
            new NodeSelection.Root("ns=3;s=\"DB1\".\"x\"", List.of("Press", "x"), true));
    assertThat(CollectorsParser.parseChanges(ManagedKind.OPCUA_NODES, "[a]\nNodes = \"i=85\""))
        .containsOnlyKeys("a");
  }

  @Test
  void aReceiversSamplingOverridesOnlyWhatItNames() throws Exception {
    CollectorSettings own =
        CollectorsParser.parse(
                "[a]\nurl = opc.tcp://h\nsecurity = none\npath = root.a\nnodes = Objects/**\nsampling = 2s\nsampling = 5s for Objects/a\ndeadband = 1")
            .get(0);
    CollectorSettings partly = withSampling(own, "sampling = 250ms for Objects/b");
    assertThat(partly.samplingMs().usual()).isEqualTo(2_000);
    assertThat(partly.samplingMs().exceptions())
        .map(VariableSetting.Rule::value)
        .containsExactly(5_000.0, 250.0);

    CollectorSettings wholly = withSampling(own, "sampling = 10s");
    assertThat(wholly.samplingMs()).isEqualTo(new VariableSetting(10_000, List.of()));
    assertThat(wholly).usingRecursiveComparison().ignoringFields("samplingMs").isEqualTo(own);

    assertThatThrownBy(() -> withSampling(own, "nodes = Objects/b"))
        .hasMessageContaining("only nodes in opcua_nodes");
    assertThatThrownBy(
            () ->
                CollectorsParser.parseChanges(
                    ManagedKind.OPCUA_NODES, "[a]\nnodes = Objects/b\nsampling = 1s"))
        .hasMessageContaining("in opcua_sampling");
  }

  private static CollectorSettings withSampling(CollectorSettings own, String line)
      throws SettingsException {
    return CollectorsParser.parseChanges(ManagedKind.OPCUA_SAMPLING, "[a]\n" + line)
        .get("a")
        .apply(own);
  }

  @Test
  void onlyAChangedRuleChangesTheTermsOfVersion050() throws Exception {
    assertThat(CollectorsParser.parse(VALID + "rounding = 1s").get(0).terms())
        .isEqualTo("sampling=1000 deadband=0.0");
    assertThat(CollectorsParser.parse(VALID + "deadband = 1 for Objects/a").get(0).terms())
        .isNotEqualTo(CollectorsParser.parse(VALID + "deadband = 1 for Objects/b").get(0).terms());
  }

  @Test
  void theQuotesWithinAnIdProtectItsNames() {
    assertThat(
            NodeSelection.parse(
                    List.of("ns=2;s=\"DB1\".\"gas as a.b\", i=5 as Objects/x, s=gas\\ as fuel"))
                .roots())
        .extracting(NodeSelection.Root::names)
        .containsExactly(List.of("DB1", "gas as a.b"), List.of("x"), List.of("gas as fuel"));
  }
}
