package io.sluice.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openqa.selenium.WebElement;

/**
 * Presses each button of a page, and then each button that this has made appear. It fills in a form
 * with the examples that the form shows.
 */
final class ButtonWalk {
  private static final String SOURCES =
      "datanode/protocol/src/main/resources/io/sluice/datanode/console";
  private static final int STEPS_MAX = 15;
  private static final Pattern LABEL =
      Pattern.compile("(?:\\bbutton\\(|copyButton\\(|iconButton\\(\\s*\"\\w+\",)\\s*\"([^\"]+)\"");

  /** Waits for the page's requests, and defines what the other scripts use. */
  private static final String SETTLE =
      """
      if (window.pending === undefined) {
        const send = fetch;
        window.pending = 0;
        window.fetch = (...request) => (pending++, send(...request).finally(() => pending--));
      }
      for (let quiet = 0; quiet < 3; ) {
        await new Promise((resolve) => setTimeout(resolve, 15));
        quiet = pending > 0 || document.querySelector('.loading, [aria-busy=true]') ? 0 : quiet + 1;
      }
      const scope = [...document.querySelectorAll('dialog')].at(-1) ?? document.body;
      const labelOf = (button) => button.ariaLabel ?? button.textContent.trim();
      const buttons = [...scope.querySelectorAll('button:enabled:not(.skip)')]
        .filter((button) => button.checkVisibility());
      """;

  private static final String FILL =
      """
      for (const input of scope.querySelectorAll('dialog :is(input, textarea):enabled')) {
        const example = input.required || input.type === 'textarea' ? input.placeholder : '';
        const value = arguments[1][input.name]?.replace('#', Date.now()) ?? (input.value || example);
        if (input.type !== 'checkbox' && value !== input.value) {
          input.value = value;
          input.dispatchEvent(new Event('input', { bubbles: true }));
        }
      }
      """;

  private final Browser browser;
  private final Map<String, String> values;
  private final Set<String> pressed = new HashSet<>();
  private final Set<String> visited = new HashSet<>();
  private final Map<String, String> errors = new TreeMap<>();
  private final Set<String> spared;

  /**
   * Creates a walk.
   *
   * @param values for the inputs with these names; # stands for a new number
   * @param spared the sequences of buttons, such as "Revoke > Revoke", whose last is not pressed
   */
  ButtonWalk(Browser browser, Map<String, String> values, Set<String> spared) {
    this.spared = spared;
    this.browser = browser;
    this.values = values;
  }

  /**
   * Walks through some pages of the open console.
   *
   * @return the errors that have appeared, by the page and the sequence of buttons
   */
  Map<String, String> through(List<String> pages) {
    visited.clear();
    errors.clear();
    for (String page : pages) {
      open(page);
      explore(page, List.of());
    }
    return Map.copyOf(errors);
  }

  private void explore(String page, List<String> path) {
    List<?> found =
        (List<?>)
            browser.evaluate(
                SETTLE
                    + """
                    const alert = scope.querySelector('dialog [role=alert], .output [role=alert], .empty button');
                    const view = document.querySelector('.page-header :is([aria-label=View] [aria-pressed=true], h1 a)');
                    const place = scope.ariaLabel ?? location.hash.split('?')[0] + (view?.textContent ?? '');
                    return [alert?.parentNode.textContent ?? '', place, ...buttons.map(labelOf)];
                    """);
    if (!found.getFirst().toString().isEmpty()) {
      errors.put(page + ": " + String.join(" > ", path), found.getFirst().toString());
    }
    List<String> fresh =
        found.stream()
            .skip(2)
            .map(Object::toString)
            .filter(
                label ->
                    visited.add(
                        isEverywhere(label)
                            ? label
                            : (found.get(1) + label).replaceAll("\\d+", "0")))
            .toList();
    boolean isThere = true;
    for (String label : fresh) {
      List<String> longer = new ArrayList<>(path);
      longer.add(label);
      assertThat(longer).as("buttons that keep appearing").hasSizeLessThan(STEPS_MAX);
      if (spared.stream().noneMatch(String.join(" > ", longer)::endsWith)) {
        // An earlier button can have removed this one.
        if ((isThere || replay(page, path)) && pressIfShown(label)) {
          explore(page, longer);
        }
        isThere = false;
      }
    }
  }

  private static boolean isEverywhere(String label) {
    return label.matches("Close|Cancel|Change your password|Switch between light and dark");
  }

  private boolean replay(String page, List<String> path) {
    open(page);
    return path.stream().allMatch(this::pressIfShown);
  }

  /** Creates a page again, even if it is the current one. */
  private void open(String page) {
    browser.evaluate(
        "history.replaceState(null, '', '#/' + arguments[0]); dispatchEvent(new Event('hashchange'))",
        page);
  }

  private boolean pressIfShown(String label) {
    Object button =
        browser.evaluate(
            SETTLE + FILL + "return buttons.find((one) => labelOf(one) === arguments[0]) ?? null",
            label,
            values);
    if (button instanceof WebElement shown) {
      Browser.eventually(shown::click);
      pressed.add(label);
    }
    return button != null;
  }

  /** Presses one button of a page or its dialog, as soon as it appears. */
  void press(String label) {
    browser.press(label);
    pressed.add(label);
  }

  /** Returns the labels in the console's source that no button has had when it was pressed. */
  Set<String> neverPressed() throws IOException {
    Set<String> labels = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of(System.getProperty("sluice.root"), SOURCES))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        LABEL
            .matcher(Files.readString(file, UTF_8))
            .results()
            .forEach(one -> labels.add(one.group(1)));
      }
    }
    labels.removeAll(pressed);
    return labels;
  }
}
