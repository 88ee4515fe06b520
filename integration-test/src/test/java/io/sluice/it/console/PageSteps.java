package io.sluice.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.tools.demo.LiveFleet;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.openqa.selenium.Keys;

/** The steps in the console that need only one node. */
class PageSteps {
  final Browser browser;

  PageSteps(Browser browser) {
    this.browser = browser;
  }

  void logIn(LocalNode node, String user, String password) {
    open(node, "fleet");
    browser.type("[name=user]", user, Keys.TAB, password, Keys.ENTER);
    browser.awaitText(".sidebar footer", user);
  }

  void switchUser(LocalNode node, String user, String password) {
    open(node, "fleet");
    browser.click("[aria-label='Log out']");
    logIn(node, user, password);
  }

  void open(LocalNode node, String page) {
    browser.open(LiveFleet.console(node) + "#/" + page);
  }

  void query(String script) {
    browser.type("textarea", script, Keys.chord(Keys.CONTROL, Keys.ENTER));
  }

  static void run(LocalNode node, String... statements) throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run(statements);
    }
  }

  static Sql.Table table(LocalNode node, String query) throws Exception {
    try (Sql sql = Sql.at(node)) {
      return sql.table(query);
    }
  }

  void screenshot(String name) throws IOException {
    String target = System.getProperty("sluice.screenshots");
    for (String theme : target == null ? List.<String>of() : List.of("dark", "light")) {
      browser.evaluate("(await import('./app/theme.js')).toggleTheme()");
      browser.saveScreenshot(Path.of(target, name + "-" + theme + ".png"));
    }
  }

  /** Asserts that an element is completely visible without any scrolling. */
  void assertOnScreen(String selector) {
    String script =
        """
        const { left, right, top, bottom } = document.querySelector(arguments[0]).getBoundingClientRect();
        return left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
        """;
    Browser.eventually(
        () -> assertThat(browser.evaluate(script, selector)).as(selector).isEqualTo(true));
  }
}
