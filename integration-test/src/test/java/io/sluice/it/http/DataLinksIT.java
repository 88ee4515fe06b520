package io.sluice.it.http;

import static io.sluice.it.ExternalProgram.CURL;
import static io.sluice.it.ExternalProgram.DUCKDB;
import static io.sluice.it.ExternalProgram.PANDAS;
import static io.sluice.it.ExternalProgram.PG_CTL;
import static io.sluice.it.ExternalProgram.SOFFICE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.common.tls.TestAuthority;
import io.sluice.it.Build;
import io.sluice.it.ExternalProgram;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Other programs read the data links of one node, with the recipes of the manual. */
@Timeout(300)
@Tag("input")
class DataLinksIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final FreePorts PORTS = new FreePorts();
  private static final String LOGIN = "reports:a-long-password";
  private static final String MANUAL_URL = "https://cloud.example.com:18080";
  private static final int WHOLE_NUMBERS = 50_000;
  private static final long HOUR_MS = 3_600_000;
  private static final String MIXED = "?series=root.mixed.**";

  /** The largest hourly mean of each site. */
  private static final Map<String, Double> PEAKS = new TreeMap<>();

  private static Sql sql;
  private static Path authorityPem;
  private static String plain;
  private static String secure;

  @BeforeAll
  static void start() throws Exception {
    int port = PORTS.take(1).get(0);
    plain = "http://127.0.0.1:" + port;
    secure = "https://127.0.0.1:" + port;
    TestAuthority authority = TestAuthority.create(CLUSTERS.folder(), "plant");
    authorityPem = authority.pem();
    Map<String, String> settings =
        Map.ofEntries(
            Map.entry("enable_rest_service", "true"),
            Map.entry("rest_service_port", Integer.toString(port)),
            Map.entry("enable_thrift_ssl", "true"),
            Map.entry("thrift_ssl_accept_plain_clients", "true"),
            Map.entry("key_store_path", authority.issue("node", "ip:127.0.0.1").toString()),
            Map.entry("key_store_pwd", TestAuthority.PASSWORD));
    LocalNode node = CLUSTERS.named("cloud", settings).addStandalone();
    node.start();
    sql = Sql.at(node);
    sql.run(recipe("CREATE USER", plain).strip().split(";\\s*"));
    writeOvens();
    sql.run(
        "CREATE TIMESERIES root.mixed.`a,b`.heat WITH DATATYPE=FLOAT ATTRIBUTES(unit='°C')",
        "CREATE TIMESERIES root.mixed.`a,b`.id WITH DATATYPE=INT64",
        """
        INSERT INTO root.mixed.`a,b`(time, heat, id, note, running) VALUES
          (2026-10-25T00:30:00Z, 21.1, 7, '=1+1', true), (2026-10-25T01:30:00Z, NaN, 8, 'NA', false)""",
        "INSERT INTO root.mixed.`a,b`(time, note) VALUES (2026-10-25T01:45:00Z, '007; \"°C\"')");
  }

  /**
   * Each site has another type, one point arrives after its neighbors were flushed, and one is NaN.
   */
  private static void writeOvens() throws Exception {
    var random = new Random(1);
    long firstMs = (System.currentTimeMillis() / HOUR_MS - 100) * HOUR_MS;
    List<String> late = new ArrayList<>();
    for (String type : List.of("INT32", "FLOAT", "DOUBLE")) {
      String site = "site_" + type.toLowerCase(Locale.ROOT);
      String insert = "INSERT INTO root.%s.line.oven(time, temp) VALUES ".formatted(site);
      int[] values = random.ints(4 * 90, 0, 1_000).toArray();
      values[41] = 5_000;
      sql.run(
          "CREATE TIMESERIES root.%s.line.oven.temp WITH DATATYPE=%s".formatted(site, type),
          IntStream.range(0, values.length)
              .filter(i -> i != 41)
              .mapToObj(i -> "(%d, %d)".formatted(firstMs + i * HOUR_MS / 4, values[i]))
              .collect(joining(",", insert, "")));
      late.add(insert + "(%d, 5000)".formatted(firstMs + 41 * HOUR_MS / 4));
      for (int i = 0; i < values.length; i += 4) {
        PEAKS.merge(site, Arrays.stream(values, i, i + 4).sum() / 4.0, Math::max);
      }
    }
    sql.run("FLUSH");
    sql.run(
        "INSERT INTO root.site_float.line.oven(time, temp) VALUES (%d, NaN)"
            .formatted(firstMs - 1));
    sql.run(late.toArray(String[]::new));
  }

  @AfterAll
  static void stop() throws Exception {
    if (sql != null) {
      sql.close();
    }
    PORTS.close();
  }

  private static String recipe(String text, String url) throws IOException {
    return Build.codeBlock("fleet/data-links.md", text).replace(MANUAL_URL, url);
  }

  private static List<String> peaks(String format) {
    return PEAKS.entrySet().stream()
        .map(peak -> format.formatted(peak.getKey(), peak.getValue()))
        .toList();
  }

  private static Command python(String script) throws Exception {
    ExternalProgram.assumeInstalled(PANDAS);
    return Command.run(
        Map.of("SSL_CERT_FILE", authorityPem.toString()), PANDAS.path(), "-c", script);
  }

  /** Returns the rows that the manual's call of pandas reads from another link. */
  private static List<String> pandasRows(String link, String columns) throws Exception {
    String script =
        recipe("import pandas", secure)
            .replaceFirst("windows\\.csv[^\"]*", link)
            .replace(
                "parse_dates=[\"time\"]",
                link.startsWith("series") ? "parse_dates=[]" : "parse_dates=[\"time\"]")
            .replaceFirst(
                "print\\(.*",
                "for row in table['%s'.split()].itertuples(index=False): print(*row, sep='|')"
                    .formatted(columns));
    return python(script).lines();
  }

  private static Command duckdb(String script) throws Exception {
    ExternalProgram.assumeInstalled(DUCKDB);
    // The extensions of conda-forge have no signature.
    String offline = "SET autoinstall_known_extensions = false;";
    return Command.run(
        Map.of(), DUCKDB.path(), "-unsigned", "-csv", "-noheader", "-c", offline + script);
  }

  private static Command curl(String login, String url) throws Exception {
    ExternalProgram.assumeInstalled(CURL);
    return Command.run(
        Map.of(),
        "curl",
        "-qsS",
        "--fail-with-body",
        "--cacert",
        authorityPem,
        "--anyauth",
        "-u",
        login,
        url);
  }

  @Test
  void pandasReadsAllTablesOverTls() throws Exception {
    assertThat(python(recipe("import pandas", secure)).lines())
        .containsExactly("{" + String.join(", ", peaks("'%s': %s")) + "}");
    String range = MIXED + "&from=2026-10-25T02:00&to=2026-10-25T03:00&zone=Europe/Berlin";

    assertThat(pandasRows("series.csv" + MIXED, "series device type unit"))
        .containsExactly(
            "root.mixed.`a,b`.heat|a,b|FLOAT|°C",
            "root.mixed.`a,b`.id|a,b|INT64|nan",
            "root.mixed.`a,b`.note|a,b|TEXT|nan",
            "root.mixed.`a,b`.running|a,b|BOOLEAN|nan");
    assertThat(pandasRows("latest.csv" + MIXED, "measurement value text"))
        .containsExactly("heat|nan|NaN", "id|8.0|", "note|nan|007; \"°C\"", "running|0.0|");
    assertThat(pandasRows("readings.csv" + range, "time utc_offset value text"))
        .containsExactly(
            "2026-10-25 02:30:00|120|21.1|",
            "2026-10-25 02:30:00|60|nan|NaN",
            "2026-10-25 02:30:00|120|7.0|",
            "2026-10-25 02:30:00|60|8.0|",
            "2026-10-25 02:30:00|120|nan|=1+1",
            "2026-10-25 02:30:00|60|nan|NA",
            "2026-10-25 02:45:00|60|nan|007; \"°C\"",
            "2026-10-25 02:30:00|120|1.0|",
            "2026-10-25 02:30:00|60|0.0|");
    String held = "&every=1h&hold=true&functions=avg,coverage";
    assertThat(pandasRows("windows.csv" + range.replace("**", "*.running") + held, "avg coverage"))
        .containsExactly("1.0|0.5", "0.5|1.0");
  }

  @Test
  void duckDbKeepsFractionsAfterManyWholeNumbers() throws Exception {
    String script = recipe("LOAD httpfs", plain);
    assertThat(duckdb(script).lines()).containsSequence(peaks("%s,%s"));
    sql.run(
        "CREATE TIMESERIES root.sums.d.a WITH DATATYPE=INT64",
        IntStream.range(0, WHOLE_NUMBERS)
            .mapToObj("(%d, 1)"::formatted)
            .collect(joining(",", "INSERT INTO root.sums.d(time, a) VALUES ", "")),
        "INSERT INTO root.sums.d(time, b) VALUES (1, 0.25), (2, 0.125)",
        "INSERT INTO root.sums.d(time, c) VALUES (1, 'a,b')");
    String sum =
        script
            .replaceFirst(
                "windows\\.csv[^']*", "readings.csv?series=root.sums.d.%2A&from=1970-01-01")
            .replace("site, max(avg)", "sum(value), typeof(max(time)), length(max(text))")
            .replace(", 'avg': 'DOUBLE'", "")
            .replaceFirst("WHERE .*", "");

    assertThat(duckdb(sum).lines()).endsWith(WHOLE_NUMBERS + ".375,TIMESTAMP,3");
  }

  @Test
  void calcReadsDatesAndGermanNumbersAndEvaluatesNoText() throws Exception {
    ExternalProgram.assumeInstalled(SOFFICE);
    Path folder = CLUSTERS.folder().resolve("calc");
    String link = "/data/readings.csv" + MIXED + "&from=2026-10-25&to=2026-10-26&decimal=comma";
    try (var proxy = new LoginProxy(plain, LOGIN)) {
      // Calc reads UTF-8 in German, and then writes raw values in English, with only text in
      // quotes.
      Command.run(
              Map.of(),
              SOFFICE.path(),
              "-env:UserInstallation=" + folder.resolve("profile").toUri(),
              "--headless",
              "--infilter=CSV:59,34,76,1,,1031,true,true",
              "--convert-to",
              "csv:Text - txt - csv (StarCalc):124,34,76,1,,1033,true,true,false",
              "--outdir",
              folder,
              proxy.url() + link)
          .lines();
      assertThat(proxy.downloads).hasValue(1);
    }

    assertThat(Files.readAllLines(folder.resolve("readings.csv")))
        .hasSize(10)
        .startsWith(
            "\"time\"|\"utc_offset\"|\"series\"|\"site\"|\"device\"|\"measurement\"|\"value\"|\"text\"")
        .map(row -> row.replaceFirst("\\|\"root.*\"a,b\"", ""))
        .contains(
            "2026-10-25 00:30:00.000|0|\"heat\"|21.1|",
            "2026-10-25 00:30:00.000|0|\"note\"||\"'=1+1\"",
            "2026-10-25 01:45:00.000|0|\"note\"||\"007; \"\"°C\"\"\"");
  }

  @Test
  void postgresKeepsItsRowsWhenARefreshFails() throws Exception {
    ExternalProgram.assumeInstalled(PG_CTL, CURL);
    sql.run(
        "CREATE USER copy 'a-password'", "GRANT USER copy PRIVILEGES READ_TIMESERIES ON root.**");
    String query = "SELECT site, max(avg) * 4 FROM oven WHERE avg <> 'NaN' GROUP BY 1 ORDER BY 1";
    List<String> sums =
        PEAKS.entrySet().stream()
            .map(peak -> peak.getKey() + "|" + (int) (peak.getValue() * 4))
            .toList();
    try (var postgres =
        new ScratchPostgres(Map.of(".netrc", "machine 127.0.0.1 login copy password a-password"))) {
      postgres.start();
      assertThat(postgres.execute(recipe("file_fdw", plain) + query).lines()).isEqualTo(sums);

      sql.run("DROP USER copy");
      assertThat(postgres.execute("REFRESH MATERIALIZED VIEW oven").output())
          .contains("exit code 22");
      assertThat(postgres.execute(query).lines()).isEqualTo(sums);
    }
  }

  @Test
  void curlAnswersTheChallengeAndSeesOnlyItsSite() throws Exception {
    sql.run(
        "CREATE USER manager 'a-password'",
        "GRANT USER manager PRIVILEGES READ_TIMESERIES ON root.site_float.**");
    String link = secure + "/data/latest.csv?series=root.*.line.oven.temp";
    assertThat(curl(LOGIN, link).lines()).hasSize(1 + PEAKS.size());
    assertThat(curl("manager:a-password", link).lines())
        .hasSize(2)
        .anyMatch(row -> row.contains(",site_float,line.oven,temp,"));

    sql.run("DROP USER manager");
    assertThat(curl("manager:a-password", link).output()).contains("401").doesNotContain("site");
  }

  @Test
  void readersNoticeACutDownload() throws Exception {
    try (var proxy = new LoginProxy(plain, LOGIN)) {
      proxy.cutting = true;

      assertThat(curl(LOGIN, proxy.url() + "/data/series.csv" + MIXED).output())
          .contains("curl: (18)");
      assertThat(python(recipe("import pandas", proxy.url())).output()).contains("IncompleteRead");
      assertThat(duckdb(recipe("LOAD httpfs", proxy.url())).output())
          .contains("Error")
          .doesNotContain("site_double,");
    }
  }
}
