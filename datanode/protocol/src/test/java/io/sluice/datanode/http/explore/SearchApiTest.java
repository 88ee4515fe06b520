package io.sluice.datanode.http.explore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchApiTest extends ExploreFixture {
  @BeforeEach
  void createSeries() throws StatusException {
    run(
        "CREATE TIMESERIES root.site17.oven.TI_4711(exhaust) DOUBLE TAGS(area='North')"
            + " ATTRIBUTES(description='Kühler, Straße 3')");
    for (String site : List.of("site1", "site17")) {
      run(
          "INSERT INTO root.%s.oven(time, Temperature, TI_4711, `flow 2`, Temperature@quality) VALUES (1, 1, 1, 1, 192)"
              .formatted(site));
    }
    run("INSERT INTO root.site1.hall(time, AirTemperatures) VALUES (1, 1)");
  }

  /** Returns each group with its sites, or with a wildcard if it is complete and has several. */
  private String found(String text) throws Exception {
    StringJoiner groups = new StringJoiner(" ");
    for (JsonNode group : call("search", 200, Map.of("text", text)).get("groups")) {
      boolean all = group.get("complete").asBoolean() && group.get("count").asInt() > 1;
      groups.add((all ? "*" : group.at("/sites/0").asText()) + "." + group.get("suffix").asText());
    }
    return groups.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          temperature              | *.oven.Temperature site1.hall.AirTemperatures
          TEMP  Oven               | *.oven.Temperature
          oven, temp; site17       | site17.oven.Temperature
          site17*TI_4711           | site17.oven.TI_4711
          root.*.oven.temperature  | *.oven.Temperature
          root.site1.**.ti_4711    | site1.oven.TI_4711
          EXHAUST                  | site17.oven.TI_4711
          north                    | site17.oven.TI_4711
          area=north               | site17.oven.TI_4711
          strasse KUHLER           | site17.oven.TI_4711
          oven.`flow 2`            | *.oven.`flow 2`
          "flow 2"                 | *.oven.`flow 2`
          temperature@             | *.oven.Temperature@quality
          description              | ~~
          oven hall                | ~~
          (a[+\\ ') OR 1=1 --      | ~~
          """)
  void everyWordMustOccur(String text, String expected) throws Exception {
    assertThat(found(text)).isEqualTo(expected);
  }

  @Test
  void aUserFindsOnlyReadableSeries() throws Exception {
    cluster.grant("manager", "root.site1.**", Privilege.READ_TIMESERIES);
    cluster.grant("manager", "root.site17.**", Privilege.READ_SCHEMA);
    logInAs("manager");

    assertThat(found("4711")).isEqualTo("site1.oven.TI_4711");
    assertThat(found("exhaust")).isEmpty();
  }

  @Test
  void aLongTextIsRefused() throws Exception {
    assertThat(call("search", 400, Map.of("text", "a".repeat(201))).get("message").asText())
        .contains("200 characters");
  }
}
