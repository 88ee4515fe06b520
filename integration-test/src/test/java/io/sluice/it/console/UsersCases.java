package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Logins, the Users page, and what a user with few privileges sees. */
abstract class UsersCases extends ConsoleSteps {
  UsersCases(Setup setup) {
    super(setup);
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
    assertThat(browser.text("nav"))
        .contains("Explore", "Query")
        .doesNotContain("Fleet", "Pipes", "Nodes", "Users");
    assertThat(browser.text(".banner")).isEmpty();
    screenshot("no-access");

    run(fleet.cloud(), "ALTER USER ann SET PASSWORD 'second-password'");
    open(fleet.cloud(), "nodes");
    browser.awaitText(".login", "Your session has ended");
    logIn(fleet.cloud(), "root", "root");
  }

  @Test
  void aUserIsCreatedReadsAPartOfASharedLinkAndIsDropped() throws Exception {
    open(fleet.cloud(), "users");
    browser.press("Create user");
    browser.keys("cleo", Keys.TAB, "it's-a-secret", Keys.TAB, "it's-a-secret", Keys.ENTER);
    browser.awaitText(".user", "cleo", "No privileges");
    browser.press("Grant access");
    browser.type("[name=pattern]", "root.site01.plant.oven.**");
    screenshot("users-grant");
    browser.keys(Keys.ENTER);
    browser.awaitText("[aria-label=Privileges]", "root.site01.plant.oven.**", "READ_TIMESERIES");
    run(fleet.cloud(), "CREATE ROLE watcher", "GRANT ROLE watcher PRIVILEGES SHOW_PIPES");
    browser.press("Grant access");
    browser.click("[name=access] option:last-child");
    browser.press("Grant");
    browser.awaitText("[aria-label=Privileges]", "SHOW_PIPES", "watcher");
    screenshot("users");

    switchUser(fleet.cloud(), "cleo", "it's-a-secret");
    browser.awaitText("tbody", "site01");
    assertThat(browser.text(".page-header"))
        .doesNotContain("Add edge", "Change settings", "Join tokens");
    openEdge();
    assertThat(browser.count("main button")).isZero();
    open(
        fleet.cloud(),
        "explore?series=root.site01.plant.pump.pressure&series=root.site01.plant.oven.power");
    browser.awaitText("[aria-label='root.site01.plant.oven.power']", "points · loaded in");
    browser.awaitText("[aria-label='root.site01.plant.pump.pressure']", "Status 803");
    screenshot("explore-forbidden");

    switchUser(fleet.cloud(), "root", "root");
    open(fleet.cloud(), "users?user=cleo");
    for (int left = 1; left >= 0; left--) {
      browser.click("[aria-label=Privileges] button");
      browser.click("dialog .danger");
      int expected = left;
      eventually(
          () -> assertThat(browser.count("[aria-label=Privileges] button")).isEqualTo(expected));
    }
    browser.press("Drop user");
    browser.click("dialog .danger");
    eventually(() -> assertThat(browser.text(".users")).contains("root").doesNotContain("cleo"));
  }

  @Test
  void aWatcherCannotOperateAPipe() throws Exception {
    run(fleet.edge(1), "CREATE USER dora 'a-password'", "GRANT USER dora PRIVILEGES SHOW_PIPES");
    switchUser(fleet.edge(1), "dora", "a-password");
    open(fleet.edge(1), "pipes");
    browser.awaitText(".figures", "Live lag");
    assertThat(browser.text("main")).doesNotContain("Create pipe", "Verify", "Stop");
    switchUser(fleet.edge(1), "root", "root");
  }
}
