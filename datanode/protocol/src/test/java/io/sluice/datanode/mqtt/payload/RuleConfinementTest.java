package io.sluice.datanode.mqtt.payload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.SettingsException;
import io.sluice.common.path.PatternList;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.datanode.mqtt.rule.Rules;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleConfinementTest {
  private static final String OWN =
      "[plant/secret];path = root.recipe.x;[tele/+];path = root.plant.{2}";

  private static Rules rules(String lines) throws SettingsException {
    return Rules.parse(lines.replace(';', '\n'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      [recipe/#];path = root.plant.{#}.v    | root.plant.**, root.recipe.**
      [tele/+];path = root.{site}.{2}       | root.*.*.**, root.plant.*.**
      [#];ignore = true                     | root.**
      [spBv1.0/g/+/+/#];path = root.a.{4}   | root.a.*.**, root.g.*.**
      [spBv1.0/#];ignore = true             | root.**
      """)
  void aRuleAffectsItsOwnPathAndThatOfItsTopics(String rule, String series) throws Exception {
    assertThat(
            PatternList.join(
                new RuleConfinement("root", false).affectedSeries(rules(rule), rules(OWN))))
        .isEqualTo(series);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      root.plant.**   | plant/a      | 1                                           | true
      root.plant.**   | tele/a       | 1                                           | true
      root.plant.**   | plant/secret | 1                                           | false
      root.plant.**   | root/r/d     | 1                                           | false
      root.plant.**   | plant/a      | {"device":"root.r.d","measurements":["v"]} | false
      root.plant.**   | plant/a      | {"device":"d","measurements":{"v":1}}       | true
      root.plant.**   | plant/a      | other v=1                                   | true
      root.plant.a.** | plant/a      | 1                                           | false
      root.plant.a.** | plant/a      | {"v":1}                                     | true
      root.plant.**   | plant/a      | {"device":"d","measurement\\u0073":["v"]}   | false
      root.plant.a.** | plant/a/b    | other v=1                                   | false
      root.**         | plant/secret | 1                                           | true
      """)
  void aRuleTakesOnlyMessagesOfTheSelection(
      String selection, String topic, String payload, boolean taken) throws Exception {
    var combined =
        new Rules(
            rules(OWN).list(),
            new RuleConfinement("root", false)
                .confine(rules("[#];ignore = true"), ManagedSelection.parse(selection)));
    assertThat(combined.match(topic, payload.getBytes(UTF_8)).ignored()).isEqualTo(taken);
  }
}
