package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.value.SeriesPath;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Columns of qualities become the series that HOLD reads. In the files, a slash ends a line. */
class ImportQualitiesTest extends ImportFixture {
  private int load(String lines, String options) throws Exception {
    return run(
        lines.replace("/", "\n") + "\n",
        ("--into root.a.b --time-unit ms " + (options == null ? "" : options))
            .strip()
            .split(" ", -1));
  }

  private String points() {
    var byName = new TreeMap<String, Object>();
    server
        .points()
        .forEach(
            (path, points) ->
                byName.put(SeriesPath.nodeNames(path).getLast(), new TreeMap<>(points)));
    return byName.entrySet().stream()
        .map(one -> one.getKey() + one.getValue().toString().replace(" ", ""))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Tag,Time,Value,Quality/T,1,5.5,192/T,2,0,0/T,3,,24 | | T{1=5.5,2=0.0} T@quality{1=192,2=0,3=24}
          Tag,Time,Quality,Value/T,1,192,5.5 | | T{1=5.5} T@quality{1=192}
          Tag,Time,Rate,Value/T,1,7,5.5 | | T{1=5.5} T.Rate{1=7}
          Tag,Time,Value,Quality/T 1.PV,1,5.5,Good/7,1,6.5,Good | | 7{1=6.5} 7@quality{1=192} T 1.PV{1=5.5} T 1.PV@quality{1=192}
          Tag,Time,Value,Status/T,1,1.5,GOOD/T,2,2.5,Uncertain/T,3,2.5,Uncertain_LastKnownValue/T,4,,Bad_NotConnected | | T{1=1.5,2=2.5,3=2.5} T@quality{1=192,2=64,3=500,4=0}
          Tag,Time,Value,Quality/T,1,1.5,192/T,2,,192/T,3,N-A,/T,4,NULL,192/T,5,2.5, | --null N-A | T{1=1.5,5=2.5} T@quality{1=192,2=0,4=0}
          Tag,Time,Value,StatusCode/T,1,1.5,0/T,2,,2150694912/T,3,1.5,0x408F0000 | | T{1=1.5,3=1.5} T@quality{1=192,2=-2144272384,3=1083113472}
          Tag,Time,Value,Quality/T,1,1.5,192/T,2,1.5,-2147483126/T,3,1.5,0 | | T{1=1.5,2=1.5,3=1.5} T@quality{1=192,2=-2147483126,3=0}
          Tag,Time,Value,Quality/T,1,1.5,0/T,2,1.5,1 | --good-quality 0 | T{1=1.5,2=1.5} T@quality{1=192,2=0}
          Tag,Time,Value,Quality/T,1,1.5,fine/T,2,1.5,broken | --good-quality Fine | T{1=1.5,2=1.5} T@quality{1=192,2=0}
          VarName,Time,VarValue,Validity/T,1,1.5,1/T,2,0,2 | | T{1=1.5,2=0.0} T@quality{1=192,2=0}
          Tag,Time,Value,Status/T,1,1.5,192 | --quality Status | T{1=1.5} T@quality{1=192}
          Tag,Time,Value,Quality/T,1,1.5,192 | --type Quality=INT64 | T{1=1.5} T.Quality{1=192}
          Time,a,a Quality,b (bar),b.Quality/1,1.5,192,2.5,0/2,,8,,0 | | a{1=1.5} a@quality{1=192,2=8} b (bar){1=2.5} b (bar)@quality{1=0,2=0}
          Time,a.Value,a.Quality/1,1.5,Bad | | a.Value{1=1.5} a.Value@quality{1=0}
          Time,a,Quality,b,Quality/1,1.5,Good,2.5,Bad | | a{1=1.5} a@quality{1=192} b{1=2.5} b@quality{1=0}
          Time,a,b,Quality/1,1.5,,192/2,,,0 | --quality Quality | a{1=1.5} a@quality{1=192,2=0} b@quality{2=0}
          Time,a,b,q/1,1.5,2.5,192 | --quality q=b | a{1=1.5} b{1=2.5} b@quality{1=192}
          Time,a,a@quality/1,1.5,0/2,,Good | | a{1=1.5} a@quality{1=0,2=192}
          Time,Speed,Quality,Air quality/1,1.5,0.98,3 | | Air quality{1=3} Quality{1=0.98} Speed{1=1.5}
          """)
  void storesQualitiesBesideTheirValues(String lines, String options, String expected)
      throws Exception {
    assertThat(load(lines, options)).as(console.err()).isZero();

    assertThat(points()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Tag,Time,Value,Quality/T,1,1.5,0/T,2,2.5,0 | --good-quality
          Tag,Time,Value,Quality/T,1,1.5,1/T,2,2.5,0/T,3,2.5,-1 | --good-quality
          Tag,Time,Value,Quality/T,1,1.5,192/T,2,2.5,broken | line 3, column Quality
          Tag,Time,Value,Status/T,1,1.5,3 | --quality Status
          Tag,Time,Value,Quality,OpcQuality/T,1,1.5,0,192 | with --quality
          Time,a,b,Quality/1,1.5,2.5,192 | --quality Quality=COLUMN
          Time,a,Quality/1,1.5,97 | --type Quality=INT64
          """)
  void stopsAtAnAmbiguousColumnAndNamesTheOption(String lines, String expected) throws Exception {
    assertThat(load(lines, null)).isEqualTo(1);

    assertThat(console.err()).contains(expected);
    assertThat(server.points()).isEmpty();
  }
}
