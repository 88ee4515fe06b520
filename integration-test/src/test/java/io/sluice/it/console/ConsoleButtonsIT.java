package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sluice.common.net.FreePorts;
import io.sluice.it.HostInterfaces;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/**
 * Presses every button of the console, on a new cloud and then with its first edge. The tests are
 * the steps of one history.
 */
@Tag("fleet")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(HostInterfaces.Stable.class)
class ConsoleButtonsIT extends PageSteps {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final FreePorts PORTS = new FreePorts();
  private static final String SETTINGS = "fleet?view=Settings";

  /** These would end the history, or run a statement that has placeholders. */
  private static final Set<String> SPARED =
      Set.of(
          "Log out",
          "password > Change password",
          "Revoke > Revoke",
          "Drop > Drop pipe",
          "Create pipe > Create pipe",
          "Open in Query > Run");

  private static Browser shared;
  private static ButtonWalk walk;
  private static LocalNode configNode;
  private static LocalNode cloud;
  private static LocalNode edge;

  ConsoleButtonsIT() {
    super(shared);
  }

  @BeforeAll
  static void start() throws Exception {
    shared = new Browser(CLUSTERS.folder());
    LocalCluster cluster = CLUSTERS.named("cloud");
    configNode = cluster.addConfigNode();
    cloud = cluster.addDataNode();
    edge = CLUSTERS.named("edge").addStandalone();
    for (LocalNode node : List.of(cloud, edge)) {
      node.set("enable_rest_service", "true");
      node.set("rest_service_port", PORTS.take(1).getFirst().toString());
    }
    configNode.start();
    cloud.begin();
    edge.start();
    cloud.awaitReady();
    walk =
        new ButtonWalk(
            shared,
            Map.of(
                "name", "walker#",
                "password", "a-password",
                "repeated", "a-password",
                "host", "127.0.0.1",
                "port", PORTS.take(1).getFirst().toString(),
                "linger_ms", "100"),
            SPARED);
  }

  @AfterAll
  static void stop() throws Exception {
    if (shared != null) {
      shared.close();
    }
    PORTS.close();
  }

  @AfterEach
  void thePageRaisedNoError() {
    assertThat(browser.scriptErrors()).isEmpty();
  }

  @Test
  @Order(1)
  void everyButtonOfANewInstallationWorksOrNamesWhatIsMissing() {
    logIn(cloud, "root", "root");

    Map<String, String> errors =
        walk.through(List.of(SETTINGS, "fleet", "problems", "nodes", "explore", "query", "users"));

    assertThat(errors)
        .allSatisfy(
            (steps, error) ->
                assertThat(error)
                    .as(steps)
                    .containsAnyOf("has no authority", "No sender matches 'site*'"));
  }

  @Test
  @Order(2)
  void theCommandOfAddEdgeJoinsAnEdge() throws Exception {
    run(
        cloud,
        "ALTER SENDERS 'site*' REVERT TO VERSION 0",
        "CREATE AUTHORITY WITH hosts='127.0.0.1'");
    run(
        edge,
        "CREATE PIPESINK cloud AS IoTDB (heartbeat_interval_seconds=1)",
        "CREATE TIMESERIES root.plant.oven.heat DOUBLE",
        "ALTER TIMESERIES root.plant.oven.heat SET SAMPLING EVERY 1s",
        IntStream.range(0, 120)
            .mapToObj(i -> "(now() - %ds, %d, 'on')".formatted(i + (i < 60 ? 0 : 300), i))
            .collect(
                Collectors.joining(
                    ",", "INSERT INTO root.plant.oven(time, heat, state) VALUES ", "")));
    open(cloud, "fleet");
    walk.press("Add edge");
    browser.type("[name=name]", "site1");
    browser.click("dialog .checkbox:nth-child(2) input");
    join();
  }

  @Test
  @Order(3)
  void theExceptionOfOneEdgeIsReplacedAndBroughtBack() throws Exception {
    setFleetRules("# usual\n[plant/a]\nignore = true");
    openEdge();
    browser.awaitText(".configuration", "# usual");
    browser.click("[data-kind=mqtt_rules] button");
    browser.type("textarea", "# own\n[plant/b]\nignore = true");
    walk.press("Apply");
    browser.awaitText(".configuration", "# own");

    open(cloud, SETTINGS);
    walk.press("MQTT rules");
    browser.awaitText("textarea", "# usual");
    assertThat(browser.value("[name=edges]")).isEqualTo("site*");
    setFleetRules("# newer");
    browser.resize(1280, 800);
    browser.awaitText("tbody", "# own", "Replaced by");
    assertOnScreen("tbody tr:last-child button:last-child");
    screenshot("fleet-exception");

    awaitRules("# newer");
    walk.press("Bring back");
    walk.press("Dry run");
    browser.awaitText("dialog", "Now\nmqtt_rules='# newer'", "# own\n[plant/b]\nignore = true");
    screenshot("fleet-bring-back");
    walk.press("Return");
    awaitRules("# own");
    eventually(
        () ->
            assertThat(browser.text("tbody")).containsOnlyOnce("# own").doesNotContain("Replaced"));
    browser.resize(1360, 900);

    edge.pause();
    try {
      run(cloud, "ALTER SENDERS site1 SET mqtt_rules='# pending'");
      openEdge();
      browser.click("[data-kind=mqtt_rules] button");
      walk.press("Show the stored text");
      assertThat(browser.value("textarea")).isEqualTo("# pending");
    } finally {
      edge.resume();
    }
  }

  @Test
  @Order(4)
  void aFailedRequestIsSilencedAndDismissed() throws Exception {
    openEdge();
    walk.press("Recompute");
    browser.keys("unknown", Keys.TAB, "now-1h to now", Keys.ENTER);
    browser.awaitText("main .notice", "unknown");

    open(cloud, "problems");
    browser.awaitText("tbody", "CHANGE_FAILED");
    walk.press("Silence");
    screenshot("silence");
    walk.press("Silence");
    browser.click("tbody .action a");
    browser.awaitText("[aria-label=Silences]", "site1", "CHANGE_FAILED", "unknown");
    screenshot("silences");
    walk.press("End");
    walk.press("End");
    eventually(() -> assertThat(browser.text("main")).doesNotContain("CHANGE_FAILED"));

    openEdge();
    browser.awaitText("main .notice", "Dismiss");
    screenshot("fleet-dismiss");
    walk.press("Dismiss");
    walk.press("Dismiss");
    awaitNoProblem("CHANGE_FAILED");
  }

  @Test
  @Order(5)
  void aGrantGivesAccessOrSaysWhatToWrite() throws Exception {
    open(cloud, "users");
    walk.press("Create user");
    browser.keys("jo:hn", Keys.TAB, "a-password", Keys.TAB, "a-password", Keys.ENTER);
    browser.awaitText(".user", "jo:hn", "No privileges");
    walk.press("Grant access");
    Map.of(
            "root.site1", "write root.site1.**",
            "root.site1.plant.oven", "write root.site1.plant.oven.**",
            "root.site *.**", "special character",
            "root.site1.**, site2", "Begin each path with root")
        .forEach(
            (typed, advice) -> {
              browser.type("[name=pattern]", typed, Keys.ENTER);
              browser.awaitText("dialog [role=alert]", advice);
            });
    browser.type("[name=pattern]", "root.site1.**, root.site-*.**", Keys.ENTER);
    browser.awaitText("dialog", "No series matches root.site-*.** yet");
    run(cloud, "INSERT INTO root.site-2.d(time, v) VALUES (1, 2)");

    switchUser(cloud, "jo:hn", "a-password");
    open(cloud, "query");
    query("SELECT LAST ** FROM root");
    browser.awaitText(".result", "root.site1.plant.oven.heat", "root.site-2.d.v");

    run(cloud, "DROP USER `jo:hn`", "CREATE USER `jo:hn` 'another-password'");
    browser.evaluate("location.reload()");
    logIn(cloud, "jo:hn", "another-password");
    open(cloud, "query");
    browser.awaitText(".query-history", "Examples");
    switchUser(cloud, "root", "root");
  }

  @Test
  @Order(6)
  void everyButtonWorksWithAnEdge() throws Exception {
    run(
        cloud,
        "INSPECT SENDERS site1 USAGE",
        "ALTER SENDERS 'site*' SET opcua_nodes='[none]\nnodes = Objects/A'");

    openEdge();
    browser.awaitText("[aria-label=Requests]", "Show answer");
    String edgePage = browser.url().split("#/", -1)[1];
    String chart = "explore?series=root.site1.plant.oven.heat&series=root.site1.plant.oven.state";
    open(cloud, "query");
    query("SELECT * FROM root.site1.plant.oven");
    browser.press("Table");
    walk.press("Next page");
    browser.awaitText(".pager", "101–120 of 120");
    walk.press("Previous page");

    Map<String, String> errors =
        walk.through(List.of("query", chart, edgePage, "fleet", "problems", "users?user=jo:hn"));

    assertThat(errors).isEmpty();
    open(cloud, "explore");
    walk.press("Saved views");
    walk.press("Delete");
    walk.press("Delete");
    browser.awaitText("dialog", "No saved views");
  }

  @Test
  @Order(7)
  void aPipeIsCorrectedInItsDialogAndDropped() throws Exception {
    logIn(edge, "root", "root");
    open(edge, "pipes");
    walk.press("Create pipe");
    browser.type("[name=pipe]", "second", Keys.TAB, "New");
    browser.type("[name=sink]", "mistyped");
    browser.type("[name=host]", "127.0.0.1");
    browser.type("[name=port]", PORTS.take(1).getFirst().toString());
    browser.type("[name=prefix]", "not a path", Keys.ENTER);
    browser.awaitText("dialog [role=alert]", "prefix");
    assertThat(table(edge, "SHOW PIPESINKS").only("Name")).isEqualTo("cloud");
    browser.type("[name=sink]", "spare");
    browser.type("[name=prefix]", "root.second", Keys.ENTER);
    browser.awaitText(".card h2", "second");

    assertThat(walk.through(List.of("pipes?pipe=second"))).isEmpty();
    open(edge, "pipes?pipe=second");
    walk.press("Drop");
    browser.click("dialog [name=sink]");
    walk.press("Drop pipe");
    eventually(() -> assertThat(table(edge, "SHOW PIPESINKS").only("Name")).isEqualTo("cloud"));

    walk.press("Stop");
    walk.press("Start");

    run(edge, "DELETE FROM root.plant.oven.* WHERE time > now() - 5m");
    open(edge, "pipes?pipe=to_cloud");
    walk.press("Verify");
    browser.awaitText("main", "the two ends differed", "run DELETE FROM at the receiver");
    assertThat(browser.count("main .snippet")).isZero();
    screenshot("pipe-extra");
  }

  @Test
  @Order(8)
  void aRevokedEdgeIsAdmittedAgainWithoutAProblem() throws Exception {
    openEdge();
    walk.press("Revoke");
    walk.press("Revoke");
    browser.awaitText(".page-header .badge", "Revoked");
    open(cloud, "fleet");
    browser.resize(360, 740);
    assertOnScreen(".tile:last-child");
    screenshot("fleet-phone");
    browser.resize(1360, 900);

    edge.stop();
    edge.maintain("new-identity");
    edge.start();
    walk.press("Add edge");
    browser.type("[name=name]", "site1", Keys.ENTER);
    browser.awaitText("dialog [role=alert]", "Replace the existing edge");
    browser.keys(Keys.ESCAPE);
    openEdge();
    walk.press("Remove from list");
    walk.press("Remove");
    walk.press("Add edge");
    browser.type("[name=name]", "site1", Keys.ENTER);
    browser.awaitText("dialog [role=alert]", "is taken");
    browser.click("dialog .checkbox:nth-child(3) input");
    // A join that fails leaves the node with a new key and the old certificate.
    String[] wrong = table(cloud, "CREATE JOIN TOKEN").only("Command").split(" ", -1);
    assertThatIOException()
        .isThrownBy(() -> edge.maintain("join", wrong[2], wrong[3], "--name", "site1"))
        .withMessageContaining("is taken");
    edge.stop();
    edge.start();
    eventually(
        () -> assertThat(table(edge, "SHOW PROBLEMS WHERE Code = 'RENEWAL'").rows()).isNotEmpty());
    join();

    eventually(
        () -> assertThat(table(edge, "SHOW PROBLEMS WHERE Code = 'RENEWAL'").rows()).isEmpty());
    awaitNoProblem("RENEWAL");
  }

  @Test
  @Order(9)
  void aDeadConfigNodeIsShownAsDownAlsoAfterAReload() throws Exception {
    open(cloud, "nodes");
    browser.awaitText("[aria-label=Nodes] tbody tr", "ConfigNode", "Running");
    configNode.kill9();
    browser.awaitText("[aria-label=Nodes] tbody tr", "ConfigNode", "Unknown", "It is down");

    browser.evaluate("location.reload()");
    browser.awaitText("[aria-label=Nodes] tbody tr", "ConfigNode", "Unknown");
    browser.awaitText("[aria-label='This node']", "Free disk");
    screenshot("nodes-leaderless");
    open(cloud, "fleet");
    walk.press("Try again");
  }

  @Test
  @Order(10)
  void noButtonIsLeftOut() throws Exception {
    // ConsoleStatementsIT presses the first two, and ConsoleIT has a stopped device.
    assertThat(walk.neverPressed()).containsExactly("Cancel script", "Log out", "Retire");
  }

  /** Submits the dialog of Add edge, and runs its command. */
  private void join() throws Exception {
    walk.press("Create token");
    browser.awaitText(".command code", "sluice join");
    walk.press("Copy");
    edge.maintain(
        browser.text(".command code").replace("sluice ", "").replace("'", "").split(" ", -1));
    browser.keys(Keys.ESCAPE);
    browser.awaitText("[aria-label=Edges]", "Online");
  }

  private void openEdge() {
    open(cloud, "fleet");
    browser.click("[aria-label=Edges] tbody a");
    browser.awaitText("h1", "site1");
  }

  private void setFleetRules(String text) {
    browser.keys(Keys.ESCAPE);
    open(cloud, SETTINGS);
    walk.press("MQTT rules");
    browser.type("[name=edges]", "site*");
    browser.type("textarea", text);
    walk.press("Apply");
    browser.awaitText("dialog", "Accepted for 1 edge");
    browser.keys(Keys.ESCAPE);
  }

  private static void awaitRules(String start) {
    eventually(
        () ->
            assertThat(table(cloud, "SHOW SENDER CONFIGURATION site1").rows())
                .anyMatch(row -> row.contains("CURRENT") && row.toString().contains(start)));
  }

  private static void awaitNoProblem(String code) {
    eventually(
        () ->
            assertThat(table(cloud, "SHOW PROBLEMS WHERE Code = '" + code + "'").rows()).isEmpty());
  }
}
