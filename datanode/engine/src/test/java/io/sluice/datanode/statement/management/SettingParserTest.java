package io.sluice.datanode.statement.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.OptIn;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.sql.statement.ContinuousQueryStatement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingParserTest {
  private static final OptIn OPT_IN =
      new OptIn(
          ManagedSelection.parse("root.a.**, root.`1`.**, root.part.d.t*"),
          Set.of(ManagedKind.TTL, ManagedKind.CONTINUOUS_QUERIES),
          List.of(
              new PipeSelection(ManagedSelection.parsePatterns("root.a.sent.**"), TimeRange.ALL)));

  private static List<ParsedSetting> parse(String attribute, String value) throws StatusException {
    return new SettingParser(
            rules -> List.of(),
            (kind, nodes) -> Set.of(),
            () -> TimePrecision.MILLISECOND,
            WallClock.SYSTEM)
        .parse(List.of(new Directive.Setting(1, "ann", attribute, value)));
  }

  private static String verdict(String attribute, String value) {
    try {
      return ParsedSetting.obstacle(parse(attribute, value), OPT_IN, Optional.empty())
          .orElse("accepted");
    } catch (StatusException e) {
      return e.getMessage();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      root.a.sent 1d, root.a.sent.x.** INF | accepted
      root.a.** 1d                         | their only copy
      root.** 1d                           | is outside
      root.a.sent 30                       | needs a unit
      root.a.sent 6M                       | needs a unit
      root.a.*.d 1d                        | Only the last node
      root.a.sent 1d, root.a.sent.** 2d    | listed twice
      root.a.sent 1d; DROP DATABASE root.a | is not a path and a duration
      """)
  void ttls(String value, String expected) {
    assertThat(verdict("ttl", value)).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      avg(**) INTO root.`1`.::(::) FROM root.a                   | accepted
      avg(v) INTO root.a.s(v) FROM root.b.d                      | root.b.d.* is outside
      avg(v) INTO root.b.s(v) FROM root.a.d                      | root.b.s.* is outside
      avg(v) INTO root.${2}.s(v) FROM root.a.*                   | root.*.s.* is outside
      avg(v) INTO root.a.s(v) FROM root.a.d WHERE root.b.d.v > 1 | root.b.d.* is outside
      avg(temp) INTO root.a.s(v) FROM root.part.d                | root.part.d.* is outside
      """)
  void queries(String select, String expected) {
    assertThat(
            verdict(
                "continuous_queries", "CREATE CQ q BEGIN SELECT " + select + " GROUP BY (1m) END"))
        .contains(expected);
  }

  @Test
  void aScriptFromAnEditorCanHaveOnlyQueries() throws StatusException {
    String query =
        "CREATE CQ `a;b` BEGIN SELECT count(v) INTO root.a.s(v) FROM root.a.d WHERE t = ';' GROUP BY (1m) END";
    assertThat(
            parse("continuous_queries", "\uFEFF-- it's one\r\n" + query + ";\r\n").get(0).queries())
        .extracting(ContinuousQueryStatement.Create::text)
        .containsExactly(query.replace(" WHERE", " RAW WHERE"));
    assertThat(verdict("continuous_queries", query + "; DROP DATABASE root.a"))
        .contains("statement 2 is not CREATE");
    assertThat(verdict("continuous_queries", query + ";" + query)).contains("two queries");
  }

  @Test
  void aStoredCapitalMKeepsItsMeaning() throws StatusException {
    ParsedSetting stored = parse("ttl", "root.6M.** 1M30s").get(0);
    assertThat(stored.ttlRules()).containsEntry("root.6M.**", 90_000L);
  }

  @Test
  void freeingNeedsTheKindTtlAndAllThatIsSent() throws StatusException {
    var withoutTtl = new OptIn(OPT_IN.selection(), Set.of(), OPT_IN.sent());
    var sendingMore = new OptIn(OPT_IN.selection(), OPT_IN.kinds(), List.of(PipeSelection.ALL));
    List<ParsedSetting> on = parse("free_delivered", "TRUE");
    assertThat(ParsedSetting.obstacle(on, OPT_IN, Optional.empty())).isEmpty();
    assertThat(ParsedSetting.obstacle(on, withoutTtl, Optional.empty()))
        .contains(ManagedKind.TTL.notAllowed());
    assertThat(
            ParsedSetting.obstacle(parse("free_delivered", "auto"), withoutTtl, Optional.empty()))
        .contains(ManagedKind.TTL.notAllowed());
    assertThat(ParsedSetting.obstacle(on, sendingMore, Optional.empty()).orElseThrow())
        .contains("outside");
    assertThat(
            ParsedSetting.obstacle(parse("free_delivered", "false"), withoutTtl, Optional.empty()))
        .isEmpty();
  }
}
