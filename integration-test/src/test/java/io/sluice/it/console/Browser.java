package io.sluice.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.remote.RemoteWebDriver;

/**
 * Headless Chromium from the PATH. Every action waits until the page allows it. A test class that
 * uses it needs the extension {@link io.sluice.it.HostInterfaces.Stable}.
 */
public final class Browser implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(45);

  private final ChromeDriverService service;
  private final RemoteWebDriver driver;

  /** Starts a browser that keeps its profile and its downloads in {@code directory}. */
  public Browser(Path directory) throws IOException {
    this(directory, Map.of());
  }

  /** Starts a browser with further environment variables. */
  Browser(Path directory, Map<String, String> environment) throws IOException {
    ExternalProgram.assumeInstalled(ExternalProgram.CHROMIUM, ExternalProgram.CHROMEDRIVER);
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(ExternalProgram.CHROMIUM.path().toFile())
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--window-size=1360,900",
                "--user-data-dir=" + directory.resolve("profile"))
            .setExperimentalOption(
                "prefs", Map.of("download.default_directory", directory.toString()));
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(ExternalProgram.CHROMEDRIVER.path().toFile())
            .withEnvironment(environment)
            .build();
    service.start();
    try {
      driver = new RemoteWebDriver(service.getUrl(), options, /* enableTracing= */ false);
    } catch (WebDriverException e) {
      service.stop();
      throw e;
    }
  }

  /** Repeats an assertion or an action until it succeeds. */
  public static void eventually(ThrowingRunnable attempt) {
    await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(WebDriverException.class)
        .untilAsserted(attempt);
  }

  public void open(String url) {
    driver.get(url);
  }

  String url() {
    return driver.getCurrentUrl();
  }

  void click(String selector) {
    eventually(() -> find(selector).click());
  }

  /**
   * Clicks the last button that has this text or label, which is the one in a dialog if there are
   * two.
   */
  public void press(String text) {
    By button =
        By.xpath(
            "(//button[normalize-space()='" + text + "' or @aria-label='" + text + "'])[last()]");
    eventually(() -> driver.findElement(button).click());
  }

  /** Chooses the option of a drop-down list that has this text. */
  public void choose(String selector, String text) {
    By option = By.xpath("option[normalize-space()='" + text + "']");
    eventually(() -> find(selector).findElement(option).click());
  }

  void back() {
    driver.navigate().back();
  }

  /** Runs some steps in a new tab, and then closes it. */
  void inAnotherTab(Runnable steps) {
    String first = driver.getWindowHandle();
    driver.switchTo().newWindow(WindowType.TAB);
    try {
      steps.run();
    } finally {
      driver.close();
      driver.switchTo().window(first);
    }
  }

  /** Resizes the window. */
  void resize(int width, int height) {
    driver.manage().window().setSize(new Dimension(width, height));
  }

  /** Moves the mouse to an offset from the center of an element. */
  void point(String selector, int right, int down) {
    eventually(() -> actions().moveToElement(find(selector), right, down).perform());
  }

  /** Replaces the text of an input. */
  public void type(String selector, CharSequence... keys) {
    eventually(() -> find(selector).clear());
    find(selector).sendKeys(keys);
  }

  /** Sends keys to the element that has the focus. */
  void keys(CharSequence... keys) {
    actions().sendKeys(keys).perform();
  }

  /** Moves the mouse to the center of an element. */
  public void hover(String selector) {
    eventually(
        () ->
            actions().moveToElement(find(selector), 5, 0).moveToElement(find(selector)).perform());
  }

  /** Drags the mouse from the center of an element to the right. */
  void drag(String selector, int pixels) {
    eventually(() -> actions().dragAndDropBy(find(selector), pixels, 0).perform());
  }

  /** Waits until the first matching element contains all the texts. */
  public void awaitText(String selector, String... texts) {
    eventually(() -> assertThat(text(selector)).contains(texts));
  }

  public String text(String selector) {
    return find(selector).getText();
  }

  /** Returns the text in an input. */
  String value(String selector) {
    return find(selector).getDomProperty("value");
  }

  int count(String selector) {
    return driver.findElements(By.cssSelector(selector)).size();
  }

  /** Runs the body of an async function in the page, and returns its result. */
  Object evaluate(String script, Object... arguments) {
    return driver.executeScript("return (async () => {" + script + "})()", arguments);
  }

  /** Returns the exceptions and policy violations since the last call. */
  public List<String> scriptErrors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .filter(entry -> entry.getLevel().equals(Level.SEVERE))
        .map(LogEntry::getMessage)
        // The browser also logs every API call that returns an error.
        .filter(message -> !message.matches("\\S+/api/v1/\\S+ - Failed to load resource.*"))
        .toList();
  }

  void saveScreenshot(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
  }

  private WebElement find(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  private Actions actions() {
    return new Actions(driver);
  }

  @Override
  public void close() {
    try {
      driver.quit();
    } finally {
      // Closing the service would leave the process running.
      service.stop();
    }
  }
}
