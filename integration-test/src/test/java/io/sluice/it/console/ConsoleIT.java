package io.sluice.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.it.HostInterfaces;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.demo.LiveFleet;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Uses the web console in Chromium, on the fleet of {@code ./sluice demo --live} with one edge.
 * With {@code -Dsluice.screenshots=DIRECTORY}, it saves what it sees in both themes.
 *
 * <p>The groups of tests share the browser and the nodes. {@link Pipes} ends by killing the edge,
 * which the cloud notices while {@link Query} runs.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Tag("fleet")
@ExtendWith(HostInterfaces.Stable.class)
class ConsoleIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final FreePorts PORTS = new FreePorts();

  private static Browser browser;
  private static LiveFleet fleet;
  private static ConsoleSteps.Setup setup;

  @BeforeAll
  static void start() throws Exception {
    browser = new Browser(CLUSTERS.folder());
    List<Integer> ports = PORTS.take(2);
    Map<String, String> mqtt =
        Map.of(
            "enable_mqtt_service",
            "true",
            "mqtt_port",
            ports.get(0).toString(),
            "mqtt_broker_topics",
            "plant/#",
            "mqtt_broker_url",
            "mqtt://127.0.0.1:" + ports.get(1));
    fleet =
        new LiveFleet(
            name -> CLUSTERS.named(name, name.equals("cloud") ? mqtt : Map.of()),
            1,
            new PrintWriter(System.err, true, UTF_8));
    fleet.start();
    try (Sql cloud = Sql.at(fleet.cloud())) {
      // The simulated edges and the pipes that the tests create have no user.
      cloud.run("SET CONFIGURATION 'ip_white_list'='127.0.0.1'");
    }
    setup = new ConsoleSteps.Setup(browser, fleet, CLUSTERS.folder());
    ConsoleSteps steps = new ConsoleSteps(setup);
    steps.logIn(fleet.cloud(), "root", "root");
    steps.logIn(fleet.edge(1), "root", "root");
  }

  @AfterAll
  static void stop() throws Exception {
    if (browser != null) {
      browser.close();
    }
    if (fleet != null) {
      fleet.close();
    }
    PORTS.close();
  }

  @AfterEach
  void thePageRaisedNoError() {
    assertThat(browser.scriptErrors()).isEmpty();
  }

  @Nested
  @Order(1)
  class Explore extends ExploreCases {
    Explore() {
      super(setup);
    }
  }

  @Nested
  @Order(1)
  class Trends extends TrendCases {
    Trends() {
      super(setup);
    }
  }

  @Nested
  @Order(2)
  class Nodes extends NodesCases {
    Nodes() {
      super(setup);
    }
  }

  @Nested
  @Order(3)
  class Users extends UsersCases {
    Users() {
      super(setup);
    }
  }

  @Nested
  @Order(4)
  class Fleet extends FleetCases {
    Fleet() {
      super(setup);
    }
  }

  @Nested
  @Order(5)
  class Pipes extends PipesCases {
    Pipes() {
      super(setup);
    }
  }

  @Nested
  @Order(6)
  class Query extends QueryCases {
    Query() {
      super(setup);
    }
  }

  @Nested
  @Order(7)
  class Outage extends OutageCases {
    Outage() {
      super(setup);
    }
  }

  @Nested
  @Order(8)
  class Collecting extends CollectorCases {
    Collecting() {
      super(setup);
    }
  }
}
