package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.server.FakeServer;
import io.sluice.cli.server.FakeTable;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Output that scripts and spreadsheets read. */
class OutputFormatsTest extends ImportFixture {
  private static final String QUERY = "select * from root.a";

  @BeforeEach
  void answerTheQuery() {
    server.answer(
        QUERY,
        new FakeTable(
            true,
            List.of("root.a.v", "root.a.t"),
            List.of(TSDataType.DOUBLE, TSDataType.TEXT),
            List.of(
                new FakeTable.Row(0, -1.5, FakeServer.binary("=\"a\",\n1")),
                new FakeTable.Row(1, Double.NaN, null))));
  }

  private int cli(String... arguments) {
    Stream<String> common = Stream.of("-p", String.valueOf(server.port()), "--time-zone", "Z");
    return console.run(Stream.concat(Stream.of(arguments), common).toArray(String[]::new));
  }

  @Test
  void csvHasOnlyTheRows() {
    assertThat(cli("--format", "csv", "-e", "flush; " + QUERY)).as(console.err()).isZero();

    assertThat(console.out())
        .isEqualTo(
            """
            Time,root.a.v,root.a.t
            1970-01-01T00:00:00.000Z,-1.5,"=""a"",
            1"
            1970-01-01T00:00:00.001Z,NaN,
            """);
  }

  @Test
  void jsonKeepsTypes() {
    assertThat(cli("--format", "json", "-e", "flush; " + QUERY)).as(console.err()).isZero();

    assertThat(console.out())
        .isEqualTo(
            """
            [{"Time":"1970-01-01T00:00:00.000Z","root.a.v":-1.5,"root.a.t":"=\\"a\\",\\n1"},\
            {"Time":"1970-01-01T00:00:00.001Z","root.a.v":"NaN","root.a.t":null}]
            """);
  }

  @Test
  void anExportWarnsOfTextThatWouldBecomeAFormula() {
    assertThat(cli("export", QUERY, "--spreadsheet")).isZero();
    assertThat(console.err()).doesNotContain("WARN");

    assertThat(cli("export", QUERY)).isZero();
    assertThat(console.err()).contains("=, +, - or @: 1.").contains("--spreadsheet");
  }
}
