package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.bench.SimulatedSender;
import io.sluice.tools.demo.LiveFleet;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/**
 * Uses the web console in Chromium, on the fleet of {@code ./sluice demo --live} with one edge.
 * With {@code -Dsluice.screenshots=DIRECTORY}, it saves what it sees in both themes.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  /** Tests without an order run after these, while the cloud notices that the edge is gone. */
  private static final int EDGE_RUNS = 1;

  private static final int LAST = Integer.MAX_VALUE;
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  private static Browser browser;
  private static LiveFleet fleet;

  @BeforeAll
  static void start() throws Exception {
    browser = new Browser(CLUSTERS.folder());
    fleet = new LiveFleet(CLUSTERS::named, 1, new PrintWriter(System.err, true, UTF_8));
    fleet.start();
    logIn(fleet.cloud(), "root", "root");
    logIn(fleet.edge(1), "root", "root");
  }

  @AfterAll
  static void stop() throws Exception {
    if (browser != null) {
      browser.close();
    }
    if (fleet != null) {
      fleet.close();
    }
  }

  @AfterEach
  void thePageRaisedNoError() {
    assertThat(browser.scriptErrors()).isEmpty();
  }

  private static void logIn(LocalNode node, String user, String password) {
    open(node, "fleet");
    browser.type("[name=user]", user, Keys.TAB, password, Keys.ENTER);
    browser.awaitText(".sidebar footer", user);
  }

  private static void open(LocalNode node, String page) {
    browser.open(LiveFleet.console(node) + "#/" + page);
  }

  private static void run(LocalNode node, String... statements) throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run(statements);
    }
  }

  private static void query(String script) {
    browser.type("textarea", script, Keys.chord(Keys.CONTROL, Keys.ENTER));
  }

  private static void screenshot(String name) throws IOException {
    String directory = System.getProperty("sluice.screenshots");
    for (String theme : directory == null ? List.<String>of() : List.of("dark", "light")) {
      browser.evaluate("(await import('./app/theme.js')).toggleTheme()");
      browser.saveScreenshot(Path.of(directory, name + "-" + theme + ".png"));
    }
  }

  @Test
  void aLoginHasItsUsersPrivilegesAndEndsWithThePassword() throws Exception {
    run(fleet.cloud(), "CREATE USER ann 'first-password'");
    open(fleet.cloud(), "fleet");
    browser.click("[aria-label='Log out']");
    browser.type("[name=user]", "ann", Keys.TAB, "wrong", Keys.ENTER);
    browser.awaitText(".login [role=alert]", "Wrong user name or password");
    screenshot("login-error");

    logIn(fleet.cloud(), "ann", "first-password");
    browser.awaitText(".empty", "You do not have access", "SHOW_PIPES");
    assertThat(browser.evaluate("return document.cookie")).isEqualTo("");
    screenshot("no-access");

    run(fleet.cloud(), "ALTER USER ann SET PASSWORD 'second-password'");
    open(fleet.cloud(), "nodes");
    browser.awaitText(".login", "Your session has ended");
    logIn(fleet.cloud(), "root", "root");
  }

  @Test
  @Order(EDGE_RUNS)
  void emptyPagesSayWhereToLook() throws Exception {
    open(fleet.edge(1), "fleet");
    browser.awaitText(".empty", "No edge sends to this cluster");
    screenshot("fleet-empty");
    open(fleet.cloud(), "pipes");
    browser.awaitText(".empty", "no outgoing pipe");
    screenshot("pipes-empty");
  }

  @Test
  @Order(EDGE_RUNS)
  void nodesHaveAStateAndAHistory() throws Exception {
    open(fleet.edge(1), "nodes");
    browser.awaitText("[aria-label=Nodes]", "ConfigNode", "DataNode", "Running");
    browser.awaitText("[aria-label=Replicas]", "root.plant");
    eventually(() -> assertThat(browser.text(".history")).containsPattern("Heap in use\\s+\\d"));
    screenshot("nodes");
  }

  @Test
  @Order(EDGE_RUNS)
  void theTreeWorksByKeyboardAndItsChartIsLive() throws Exception {
    open(fleet.cloud(), "explore?open=root.site01.plant.oven");
    browser.click("[title='root.site01.plant.pump']");
    browser.awaitText("[role=tree]", "temperature", "vibration");
    screenshot("explore-empty");
    browser.keys(Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ENTER);

    browser.awaitText(".series-panel", "root.site01.plant.pump.vibration", "points · drawn in");
    String first = browser.text(".series-panel .last strong");
    eventually(() -> assertThat(browser.text(".series-panel .last strong")).isNotEqualTo(first));

    browser.click("[title^='root.site01.plant.oven.heating']");
    browser.click("[title^='root.site01.plant.oven.state']");
    browser.awaitText("[aria-label='root.site01.plant.oven.heating']", "points · drawn in");
    browser.awaitText("[aria-label='root.site01.plant.oven.state']", "The newest 100 points");
    screenshot("explore");
  }

  @Test
  void aDownsampledChartShowsASpikeAndZooms() throws Exception {
    StringJoiner rows = new StringJoiner(",", "INSERT INTO root.lab.d(time, v) VALUES ", "");
    for (int time = 0; time < 20_000; time++) {
      rows.add("(" + time + "," + (time == 12_345 ? 900 : time % 2) + ")");
    }
    run(fleet.cloud(), rows.toString(), "FLUSH root.lab");

    open(fleet.cloud(), "explore?series=root.lab.d.v");
    browser.awaitText(".series-panel footer", "20,000 points");
    Object buckets =
        browser.evaluate(
            """
            const { loadBuckets } = await import('./explore/downsample.js');
            const buckets = await loadBuckets('root.lab.d.v', 'DOUBLE', { from: 0, to: 19999 });
            return [buckets.length, ...buckets.filter((b) => b.max !== '1.0').map((b) => b.max)];
            """);
    assertThat(buckets).isEqualTo(List.of(1000L, "900.0"));
    screenshot("explore-spike");

    browser.drag(".u-over", 200);
    eventually(() -> assertThat(browser.text(".series-panel footer")).matches("\\d,\\d{3} poi.*"));
    assertThat(browser.url()).containsPattern("range=\\d+_\\d+");
  }

  @Test
  void namesAndValuesStayText() throws Exception {
    String device = "root.odd.`" + MARKUP + " a``b.'c*`";
    run(
        fleet.cloud(),
        "INSERT INTO %s(time, `select`, `a-b`) VALUES (1, 9007199254740993, '%s')"
            .formatted(device, MARKUP));

    open(fleet.cloud(), "explore");
    browser.awaitText("[role=tree]", "odd");
    browser.keys("/", "b.'c");
    browser.awaitText("[role=tree]", MARKUP, "9007199254740993");
    browser.click("[role=treeitem]:nth-child(1)");
    browser.click("[role=treeitem]:nth-child(2)");

    browser.awaitText(".series-stack", device, "9007199254740993", "1 point · drawn");
    browser.awaitText(".series-stack tbody", MARKUP);
    assertThat(browser.count("main img")).isZero();
    screenshot("explore-names");
  }

  @Test
  void theEditorMarksErrorsAndRemembersNoPasswords() throws Exception {
    open(fleet.cloud(), "query");
    query("CREATE USER bob 'a-secret-word'");
    browser.awaitText(".output", "Done in");

    query("SELECT state FROM root.site01.plant.oven WHERE state = 'a;b';\nSELECT v\nFORM root");
    browser.awaitText(".output", "Status 700", "1 earlier statement succeeded");
    assertThat(browser.text(".editor mark")).isEqualTo("FORM");
    assertThat(browser.text(".query-history")).contains("FORM root");
    assertThat((String) browser.evaluate("return JSON.stringify(localStorage)"))
        .doesNotContain("a-secret-word");
    screenshot("query-error");
  }

  @Test
  void aResultIsATableAChartAndAFileWithoutFormulas() throws Exception {
    run(
        fleet.cloud(),
        "CREATE TIMESERIES root.sheet.d.n WITH DATATYPE=INT64",
        "INSERT INTO root.sheet.d(time, n, t) VALUES (1, -9007199254740993, '=1+1'),"
            + " (2, 5, 'a,\"b\"'), (3, null, '@x')");
    open(fleet.cloud(), "query");
    query("SELECT n AS `+n`, t AS t FROM root.sheet.d");
    browser.awaitText(".result", "3 rows", "-9007199254740993", "=1+1");
    screenshot("query");

    browser.press("Download CSV");
    Path file = CLUSTERS.folder().resolve("result.csv");
    eventually(() -> assertThat(file).isNotEmptyFile());
    assertThat(Files.readAllLines(file))
        .containsExactly(
            "\uFEFF\"Time\",\"'+n\",\"t\"",
            "1970-01-01T00:00:00.001Z,-9007199254740993,\"'=1+1\"",
            "1970-01-01T00:00:00.002Z,5,\"a,\"\"b\"\"\"",
            "1970-01-01T00:00:00.003Z,,\"'@x\"");

    query("SELECT pressure, vibration FROM root.site01.plant.pump LIMIT 600");
    browser.awaitText(".result", "600 rows");
    browser.press("Chart");
    browser.awaitText(".legend", "pressure", "vibration");
    assertThat(browser.count(".result canvas")).isOne();
    screenshot("query-chart");
  }

  @Test
  @Order(EDGE_RUNS + 1)
  void aPipeIsCreatedVerifiedAndStoppedAndItsWarningResolved() throws Exception {
    run(fleet.cloud(), "CREATE TIMESERIES root.site01.plant.door.open WITH DATATYPE=BOOLEAN");
    run(
        fleet.edge(1),
        "DROP PIPE to_cloud",
        "INSERT INTO root.plant.door(time, open) VALUES (1, 'ajar')");
    open(fleet.edge(1), "pipes");
    browser.press("Create pipe");
    browser.type("[name=pipe]", "to_cloud", Keys.TAB, "New");
    browser.type("[name=sink]", "it's `second`");
    browser.type("[name=host]", "127.0.0.1");
    browser.type("[name=port]", Integer.toString(fleet.cloud().clientAddress().getPort()));
    screenshot("pipe-create");
    browser.type("[name=prefix]", "not a path", Keys.ENTER);
    browser.awaitText("dialog [role=alert]", "prefix");
    run(fleet.edge(1), "ALTER PIPESINK `it's ``second``` (heartbeat_interval_seconds=1)");
    browser.type("[name=prefix]", "root.site01", Keys.ENTER);

    browser.awaitText("main .notice", "rejects some series", "RETRY PIPE `to_cloud` QUARANTINE");
    screenshot("pipe-warning");
    run(fleet.cloud(), "DELETE TIMESERIES root.site01.plant.door.open");
    browser.press("Open in Query");
    browser.press("Run");
    browser.awaitText(".output", "Done in");

    open(fleet.edge(1), "pipes");
    browser.press("Stop");
    browser.awaitText(".card header .badge", "Stopped");
    browser.press("Start");
    browser.awaitText(".card header .badge", "Running");
    browser.press("Verify");
    browser.awaitText("main", "Both ends have the same data");
    screenshot("pipe-verified");
  }

  @Test
  @Order(EDGE_RUNS + 2)
  void theConsoleOfAnUnpluggedEdgeSaysThatItsDataIsOld() throws Exception {
    open(fleet.edge(1), "pipes?pipe=to_cloud");
    browser.awaitText(".figures", "Lag");
    fleet.edge(1).kill9();

    browser.awaitText(".outdated", "Not updated since", "The node does not answer");
    screenshot("outdated");
    open(fleet.edge(1), "nodes");
    browser.awaitText(".empty", "Cannot load the data");
    screenshot("unreachable");
  }

  @Test
  @Order(LAST)
  void theUnpluggedEdgeIsTheFirstOfAThousand() throws Exception {
    for (int site = 100; site < 1_099; site++) {
      new SimulatedSender(site).heartbeat(fleet.cloud().clientAddress().getPort());
    }

    open(fleet.cloud(), "fleet");
    browser.awaitText(".verdict", "1 of 1,000 edges needs attention", "site01 is silent");
    assertThat(browser.text("tbody tr")).contains("site01", "Silent");
    assertThat(browser.count("tbody tr")).isEqualTo(100);
    screenshot("fleet");

    browser.click("tbody tr button");
    browser.awaitText("dialog", "Check the edge's power");
    screenshot("fleet-details");
    browser.keys(Keys.ESCAPE);
    browser.type("[type=search]", "SITE1098");
    browser.awaitText("tbody tr", "site1098");
    assertThat(browser.count("tbody tr")).isOne();
  }
}
