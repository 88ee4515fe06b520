package io.sluice.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.tools.demo.LiveFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;

/** The steps that the groups of {@link ConsoleIT} have in common. */
class ConsoleSteps extends PageSteps {
  static final String MARKUP = "<img src=x onerror=alert(1)>";

  final LiveFleet fleet;

  /** Receives the browser's downloads. */
  final Path directory;

  record Setup(Browser browser, LiveFleet fleet, Path directory) {}

  ConsoleSteps(Setup setup) {
    super(setup.browser());
    this.fleet = setup.fleet();
    this.directory = setup.directory();
  }

  /** Opens the page of the edge at the cloud. */
  void openEdge() {
    open(fleet.cloud(), "fleet?search=site01");
    browser.click("tbody a");
    browser.awaitText("h1", "site01");
  }

  /** Downloads the table of the Explore page with a row for each of some windows. */
  List<String> download(String every, String name) throws IOException {
    Path file = directory.resolve(name);
    browser.press("Download");
    browser.choose("[name=every]", every);
    browser.press("Download CSV");
    Browser.eventually(() -> assertThat(file).isNotEmptyFile());
    return Files.readAllLines(file);
  }

  /**
   * Returns where each stretch of a line begins in a horizontal strip of the first chart. All
   * figures are shares of the plot's size, and count from its top left corner.
   */
  List<Double> paintedColumns(double top, double bottom) {
    Object starts =
        browser.evaluate(
            """
            await new Promise(requestAnimationFrame);
            const [top, bottom] = arguments;
            const { offsetLeft, offsetTop, offsetWidth: width, offsetHeight: height } = document.querySelector('.u-over');
            const { data } = document.querySelector('.chart canvas').getContext('2d')
              .getImageData(offsetLeft, offsetTop + top * height, width, (bottom - top) * height);
            const columns = new Set();
            for (let i = 0; i < data.length; i += 4) {
              const color = [...data.slice(i, i + 3)];
              if (data[i + 3] > 150 && Math.max(...color) - Math.min(...color) > 90) {
                columns.add((i / 4) % width);
              }
            }
            return [...columns].filter((x) => !columns.has(x - 1)).sort((a, b) => a - b).map((x) => x / width);
            """,
            top, bottom);
    return ((List<?>) starts).stream().map(at -> ((Number) at).doubleValue()).toList();
  }

  /** Runs some steps in a window as narrow as a phone. */
  void onAPhone(ThrowingRunnable steps) throws Throwable {
    browser.resize(390, 844);
    try {
      steps.run();
    } finally {
      browser.resize(1360, 900);
    }
  }
}
