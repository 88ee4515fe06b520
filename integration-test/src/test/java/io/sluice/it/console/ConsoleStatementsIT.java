package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.it.HostInterfaces;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The console runs the statements that the user meant: all of them, in that zone, as that user. */
@Tag("fleet")
@ExtendWith(HostInterfaces.Stable.class)
class ConsoleStatementsIT extends PageSteps {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final FreePorts PORTS = new FreePorts();
  private static final String LOG_OUT = "[aria-label='Log out']";

  private static Browser shared;
  private static LocalNode node;

  ConsoleStatementsIT() {
    super(shared);
  }

  @BeforeAll
  static void start() throws Exception {
    shared = new Browser(CLUSTERS.folder());
    node = CLUSTERS.named("edge").addStandalone();
    node.set("enable_rest_service", "true");
    node.set("rest_service_port", PORTS.take(1).getFirst().toString());
    node.start();
  }

  @AfterAll
  static void stop() throws Exception {
    if (shared != null) {
      shared.close();
    }
    PORTS.close();
  }

  @BeforeEach
  void openQueryAsRoot() {
    logIn(node, "root", "root");
    open(node, "query");
  }

  @AfterEach
  void thePageRaisedNoError() {
    browser.evaluate("localStorage.removeItem('sluice.login')");
    browser.open("about:blank");
    assertThat(browser.scriptErrors()).isEmpty();
  }

  @Test
  void setTimeZoneAppliesToStatementsAndResultsUntilTheLoginEnds() throws Exception {
    run(
        node,
        "INSERT INTO root.zone.d(time, v) VALUES (2026-01-05T08:30:00Z, 1), (2026-01-05T12:00:00Z, 2)");
    query(
        "SET TIME_ZONE = 'America/St_Johns';\n"
            + "DELETE FROM root.zone.d.v WHERE time >= 2026-01-05T08:00:00 AND time < 2026-01-05T09:00:00");
    browser.press("Run anyway");
    browser.awaitText(".output", "2 statements succeeded");
    assertThat(count("root.zone.d WHERE time = 2026-01-05T08:30:00Z")).isEqualTo("1");
    assertThat(count("root.zone.d")).isEqualTo("1");

    browser.evaluate("location.reload()");
    browser.awaitText(".query footer", "Time zone: America/St_Johns");
    query("INSERT INTO root.zone.d(time, v) VALUES (2026-01-05T10:00:00, 3)");
    browser.awaitText(".output", "Done in");
    assertThat(count("root.zone.d WHERE time = 2026-01-05T13:30:00Z")).isEqualTo("1");
    query("SELECT v FROM root.zone.d");
    browser.awaitText(".result", "2026-01-05 05:00:00.000", "2026-01-05 10:00:00.000");
    screenshot("query-zone");
    browser.press("Chart");
    browser.point(".u-over", 100, 0);
    browser.awaitText(".tooltip", "2026-01-05 10:00:00.000");
    screenshot("query-zone-chart");

    for (String unknown : List.of("Mars/Base", "america/lima")) {
      query("SET TIME_ZONE = " + unknown);
      browser.awaitText(".output [role=alert]", unknown, "unknown");
      browser.awaitText(".query footer", "America/St_Johns");
    }
    query("set time_zone=+ 05:45");
    browser.awaitText(".query footer", "Time zone: +05:45");

    switchUser(node, "root", "root");
    open(node, "query");
    browser.awaitText(".query footer", "Time zone");
    assertThat(browser.text(".query footer")).doesNotContain("+05:45");
  }

  @Test
  void aScriptShowsItsProgressAndFinishesOnAnotherPage() throws Exception {
    assertThat(asksBeforeUnloading()).isFalse();
    startHeldScript("root.whole.d");
    screenshot("query-progress");
    assertThat(asksBeforeUnloading()).isTrue();

    browser.click("nav a[href='#/nodes']");
    browser.awaitText(".run-banner", "Running statement 19 of 40");
    screenshot("script-progress");
    browser.evaluate("release()");
    browser.awaitText(".run-banner", "40 statements succeeded");
    assertThat(count("root.whole.d")).isEqualTo("40");
    assertThat(asksBeforeUnloading()).isFalse();

    browser.back();
    browser.awaitText(".output", "Done in");
    browser.click("nav a[href='#/nodes']");
    browser.awaitText("h1", "Nodes");
    assertThat(browser.text(".run-banner")).isEmpty();
  }

  @Test
  void aFailureIsShownOnAnotherPage() throws Exception {
    startHeldScript("root.failing.d");
    browser.click("nav a[href='#/nodes']");
    run(
        node,
        "DELETE TIMESERIES root.failing.d.v",
        "CREATE TIMESERIES root.failing.d.v WITH DATATYPE=BOOLEAN");
    browser.evaluate("release()");
    browser.awaitText(
        ".run-banner [role=alert]", "in line 19", "21 later statements did not run", "BOOLEAN");
    screenshot("script-failed");
    browser.press("Dismiss");
    assertThat(browser.text(".run-banner")).isEmpty();
  }

  @Test
  void aLogoutAsksBeforeItStopsAScript() throws Exception {
    startHeldScript("root.stopped.d");
    browser.click(LOG_OUT);
    browser.awaitText("dialog", "Stop the script and log out?");
    screenshot("script-logout");
    browser.press("Stop and log out");
    browser.awaitText(".login", "18 earlier statements succeeded");
    screenshot("script-stopped");
    assertThat(count("root.stopped.d")).isEqualTo("18");
  }

  @Test
  void aScriptIsCancelledFromAnotherPage() throws Exception {
    startHeldScript("root.cancelled.d");
    browser.click("nav a[href='#/nodes']");
    browser.press("Cancel script");
    browser.awaitText(".run-banner", "18 earlier statements succeeded");
    assertThat(count("root.cancelled.d")).isEqualTo("18");
  }

  @Test
  void commentsAndASemicolonBeforeEndAreAccepted() throws Exception {
    query(
        "-- means\nCREATE CQ means BEGIN SELECT avg(v) INTO root.cq.h(v) FROM root.cq.d GROUP BY (1h);\nEND; -- done");
    browser.press("Run anyway");
    browser.awaitText(".output", "Done in");
    assertThat(table(node, "SHOW CONTINUOUS QUERIES").rows().toString())
        .contains("means")
        .doesNotContain(";");
  }

  @Test
  void everyCompletedNameIsValidInAQuery() throws Exception {
    run(node, "INSERT INTO root.site-2.d(time, temp-1, temp) VALUES (1, 7, 100)");
    browser.type("textarea", "SELECT  FROM root.site-");
    browser.awaitText(".completions", "site-2");
    browser.keys(Keys.TAB, ".d", Keys.HOME, Keys.ARROW_RIGHT.toString().repeat(7), "te");
    browser.awaitText(".completions", "`temp-1`");
    browser.keys(Keys.TAB);
    browser.press("Run");
    browser.awaitText(".result td.number", "7");

    Path lexer =
        Path.of(
            System.getProperty("sluice.root"),
            "sql-grammar/src/main/antlr4/io/sluice/sql/grammar/SqlLexer.g4");
    List<String> words =
        Pattern.compile("'([A-Z_]+)'")
            .matcher(Files.readString(lexer))
            .results()
            .map(word -> word.group(1))
            .filter(word -> !word.matches("TIME|TIMESTAMP"))
            .distinct()
            .toList();
    run(
        node,
        "INSERT INTO root.words.d(time, `%s`) VALUES (1%s)"
            .formatted(String.join("`, `", words), ", 7".repeat(words.size())));
    assertThat(
            browser.evaluate(
                """
                const { execute } = await import('./app/api.js');
                const names = await (await import('./query/names.js')).contextAt('SELECT a FROM root.words.d', 8).load();
                const misread = names.length > 100 ? [] : ['too few names'];
                for (const name of names) {
                  const result = await execute(`SELECT ${name} FROM root.words.d`).catch(() => null);
                  misread.push(...(Number(result?.rows[0]?.[1]) === 7 ? [] : [name]));
                }
                return misread;
                """))
        .isEqualTo(List.of());
  }

  @Test
  void aTabShowsTheLoginOfAnotherAndRunsNoStatementAsThatUser() throws Exception {
    run(
        node,
        "CREATE DATABASE root.tabs",
        "CREATE USER ann 'a-password'",
        "GRANT WRITE ON root.** TO USER ann");
    switchUser(node, "ann", "a-password");
    open(node, "query");
    startHeldScript("root.tabs.d");

    browser.inAnotherTab(() -> switchUser(node, "root", "root"));

    browser.awaitText(".sidebar footer", "root");
    browser.awaitText(".run-banner", "21 later statements did not run");
    assertThat(count("root.tabs.d")).isEqualTo("18");
    assertThat(browser.evaluate("return document.querySelector('textarea').value")).isEqualTo("");
  }

  @Test
  void aPasswordChangesOnlyWithTheCurrentOne() throws Exception {
    run(node, "CREATE USER bob 'first-password'");
    browser.click("[aria-label='Change your password']");
    browser.keys("a-guess", Keys.TAB, "new-password", Keys.TAB, "new-password", Keys.ENTER);
    browser.awaitText("dialog", "Current password of root", "Wrong user name or password");
    screenshot("change-password");
    browser.press("Cancel");

    query("ALTER USER bob SET PASSWORD 'second-password'");
    browser.type("[name=current]", "a-guess", Keys.ENTER);
    browser.awaitText(".output", "Wrong user name or password");
    Sql.as("bob", "first-password", node).close();

    query("ALTER USER bob SET PASSWORD 'second-password'");
    browser.type("[name=current]", "root", Keys.ENTER);
    browser.awaitText(".output", "Done in");
    Sql.as("bob", "second-password", node).close();
  }

  @Test
  void everyStatementThatRemovesOrOverwritesAsksFirst() throws Exception {
    run(node, "INSERT INTO root.a.h(time, v) VALUES (1, 5)");
    query("-- It's the first;\nSELECT v*0 /* ; ' */ INTO root.a.h(v) FROM root.a.h");
    browser.awaitText("dialog", "Run this statement?", "FROM root.a.h");
    browser.press("Cancel");
    assertThat(count("root.a.h WHERE v = 5")).isEqualTo("1");

    List<String> destructive =
        """
        select `v`into root.a.h(v) from root.a.h
        SELECT *INTO root.b.h(::) FROM root.a.h
        EXPLAIN ANALYZE SELECT v INTO root.a.h(v) FROM root.a.g
        CREATE CQ c BEGIN SELECT avg(v) INTO root.a.h(v) FROM root.a.g GROUP BY (1h) END
        CREATE CONTINUOUS QUERY c BEGIN SELECT avg(v) INTO root.a.h(v) FROM root.a.g GROUP BY (1h) END
        RECOMPUTE CQ c
        RECOMPUTE SENDERS '*' CQ c
        LOAD'/import'
        DELETE FROM root.a.h.v
        /* old */ DROP DATABASE root.a
        DEACTIVATE DEVICE TEMPLATE t FROM root.a.h
        REMOVE DATANODE 1
        REPAIR SENDERS '*'
        RETIRE DEVICE root.a.h
        REVOKE SENDER site1
        SET TTL TO root.a 1d
        UNSET TTL FROM root.a.h
        SET CONFIGURATION 'sync_backlog_policy'='drop'
        ALTER DATABASE root.a WITH TTL=1000
        ALTER TIMESERIES root.a.h.v SET DATA TYPE DOUBLE
        ALTER TIMESERIES root.a.h.v UPSERT ATTRIBUTES(unit='bar')
        ALTER PIPE p WITH free_delivered=true
        ALTER SENDERS '*' SET 'ttl'='root.**=1d'
        ALTER SENDERS '*' RESET ttl
        """
            .lines()
            .toList();
    List<String> harmless =
        """
        SELECT `into` FROM root.a.h WHERE note = 'put into storage'
        EXPLAIN SELECT v INTO root.a.h(v) FROM root.a.g
        EXPLAIN ALTER SENDERS '*' SET ttl='root.**=1d'
        INSERT INTO root.a.h(time, v) VALUES (2, 5)
        RESTORE root.a FROM BACKUP INTO root.b
        SET /* into */ TIME_ZONE='UTC'
        SET STORAGE GROUP TO root.b
        SET DEVICE TEMPLATE t TO root.b
        """
            .lines()
            .toList();
    assertThat(askedAmong(destructive)).isEqualTo(destructive);
    assertThat(askedAmong(harmless)).isEqualTo(List.of());
  }

  private Object askedAmong(List<String> statements) {
    return browser.evaluate(
        "return arguments[0].filter((await import('./sql/destructive.js')).isDestructive)",
        statements);
  }

  /** Starts 40 inserts. The request of the 19th is not sent until the page calls release(). */
  private void startHeldScript(String device) {
    browser.awaitText("h1", "Query");
    browser.evaluate(
        """
        const { promise, resolve } = Promise.withResolvers();
        const send = fetch;
        window.release = resolve;
        window.fetch = async (url, request) => {
          if (request.body?.includes('(19, 19)')) {
            request.signal.addEventListener('abort', resolve);
            await promise;
          }
          return send(url, request);
        };
        document.querySelector('textarea').value = arguments[0];
        document.querySelector('textarea').dispatchEvent(new Event('input'));
        """,
        IntStream.rangeClosed(1, 40)
            .mapToObj(i -> "INSERT INTO %s(time, v) VALUES (%d, %d);".formatted(device, i, i))
            .collect(Collectors.joining("\n")));
    browser.press("Run");
    eventually(() -> assertThat(browser.text(".output")).isEqualTo("Running statement 19 of 40"));
  }

  /** ChromeDriver answers the browser's question by itself, so this looks at its cause. */
  private boolean asksBeforeUnloading() {
    return (Boolean)
        browser.evaluate("return !dispatchEvent(new Event('beforeunload', { cancelable: true }))");
  }

  private static String count(String from) throws Exception {
    return table(node, "SELECT count(v) AS n FROM " + from).only("n");
  }
}
