package io.sluice.datanode.statement.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossSettingsTest {
  private static Map<String, String> deadband(String settings) throws StatusException {
    Map<String, String> given = new TreeMap<>();
    for (String setting : settings.split(" ")) {
      String[] pair = setting.split("=");
      given.put(pair[0], pair[1]);
    }
    return LossSettings.deadband("root.d.s", given);
  }

  @Test
  void theParametersOfADeadbandAreKept() throws Exception {
    assertThat(deadband("LOSS=SDT COMPDEV=0.01 COMPMINTIME=2 COMPMAXTIME=15 MAX_POINT_NUMBER=q"))
        .isEqualTo(Map.of("compdev", "0.01", "compmintime", "2", "compmaxtime", "15"));
    assertThat(deadband("deadband=sdt compdev=0")).isEqualTo(Map.of("compdev", "0"));
    assertThat(deadband("compdev=-1 max_string_length=9")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "loss=sdt, SDT compression deviation is required",
    "loss=sdt compdev=x, SDT compression deviation formatting error",
    "loss=sdt compdev=-2, SDT compression deviation cannot be negative",
    "loss=sdt compdev=NaN, SDT compression deviation cannot be negative",
    "loss=sdt compdev=1 compmintime=1.5, SDT compression minimum time formatting error",
    "loss=sdt compdev=1 compmaxtime=-1, SDT compression maximum time formatting error",
    "loss=sdt compdev=1 compmintime=5 compmaxtime=5,"
        + " SDT compression maximum time needs to be greater than compression minimum time",
  })
  void whatMakesNoSenseIsRefused(String settings, String why) {
    assertThatThrownBy(() -> deadband(settings))
        .hasMessage(why + ". Failed to create timeseries for path root.d.s")
        .isInstanceOfSatisfying(StatusException.class, e -> assertThat(e.code()).isEqualTo(303));
  }

  @ParameterizedTest
  @CsvSource({
    "loss=other, Unsupported loss: other. Only SDT is supported.",
    "color=red, color is not a legal prop."
  })
  void otherNamesAndLossesAreRefused(String settings, String why) {
    assertThatThrownBy(() -> deadband(settings))
        .hasMessage(why)
        .isInstanceOfSatisfying(StatusException.class, e -> assertThat(e.code()).isEqualTo(701));
  }
}
