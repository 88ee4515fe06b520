package io.sluice.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.ci.JavaSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Conventions that can only be checked in the source. Each message says what to do instead. */
class TidyTest {
  private static final Path ROOT =
      Path.of(System.getProperty("sluice.root", "..")).toAbsolutePath().normalize();

  /** A link from a package's description to a class of this project. */
  private static final Pattern LINK =
      Pattern.compile("\\{@link (io\\.sluice\\.[a-z\\d.]+[A-Z]\\w*)");

  private record Habit(String pattern, Predicate<String> files, String instead) {}

  private static final Predicate<String> EVERYWHERE = path -> true;
  private static final Predicate<String> TESTS = path -> path.contains("/src/test/");
  private static final Predicate<String> OUTSIDE_THIS_TEST =
      path -> !path.endsWith("/TidyTest.java");

  private static final List<Habit> HABITS =
      List.of(
          new Habit(
              "\\.ordinal\\(\\)",
              EVERYWHERE,
              "give the constant a code of its own: an ordinal moves"),
          new Habit(
              "catch\\s*\\([^)]*\\)\\s*\\{\\s*\\}",
              EVERYWHERE,
              "handle it, rethrow it, or say in the block why nothing is to be done"),
          new Habit("\\.printStackTrace\\(", EVERYWHERE, "log it or throw it"),
          new Habit(
              "getMessage\\(\\)\\s*\\.\\s*(contains|equals|startsWith|endsWith|matches)\\(",
              EVERYWHERE,
              "branch on a type or a code, not on words"),
          new Habit("Thread\\.sleep\\(|TimeUnit\\.\\w+\\.sleep\\(", TESTS, "await a condition"),
          new Habit(
              "System\\.(currentTimeMillis|nanoTime)\\(|Instant\\.now\\(\\)|LocalDateTime\\.now\\(\\)",
              path ->
                  path.contains("/src/main/")
                      && !path.contains("/time/")
                      && !path.contains("/cli/")
                      && !path.contains("/tools/"),
              "be handed a clock of io.sluice.common.time"));

  @Test
  void sourcesKeepTheHabits() throws IOException {
    List<String> breaches = new ArrayList<>();
    for (Path source : JavaSources.all()) {
      String path = source.toString();
      String text = Files.readString(source);
      for (Habit habit : HABITS) {
        if (OUTSIDE_THIS_TEST.test(path) && habit.files().test(path)) {
          Matcher matcher = Pattern.compile(habit.pattern()).matcher(text);
          while (matcher.find()) {
            long line = text.substring(0, matcher.start()).lines().count() + 1;
            breaches.add(
                ROOT.relativize(source)
                    + ":"
                    + line
                    + " "
                    + matcher.group().strip()
                    + " -> "
                    + habit.instead());
          }
        }
      }
    }
    assertThat(breaches).isEmpty();
  }

  @Test
  void everyPackageSaysWhatItIsFor() throws IOException {
    List<String> silent =
        JavaSources.all().stream()
            .filter(path -> path.toString().contains("/src/main/java/"))
            .map(Path::getParent)
            .distinct()
            .filter(folder -> !Files.exists(folder.resolve("package-info.java")))
            .map(folder -> ROOT.relativize(folder).toString())
            .toList();
    assertThat(silent).as("packages without package-info.java").isEmpty();
  }

  @Test
  void everyPackageNamesClassesThatExist() throws IOException {
    Set<String> classes = new TreeSet<>();
    List<Path> packages = new ArrayList<>();
    for (Path source : JavaSources.all()) {
      String path = source.toString().replace('\\', '/');
      classes.add(
          path.replaceFirst(".*/src/\\w+/java/", "").replace(".java", "").replace('/', '.'));
      if (path.endsWith("/package-info.java")) {
        packages.add(source);
      }
    }
    List<String> dead = new ArrayList<>();
    for (Path each : packages) {
      Matcher links = LINK.matcher(Files.readString(each).replaceAll("\\n \\*\\s+", " "));
      while (links.find()) {
        if (!classes.contains(links.group(1))) {
          dead.add(ROOT.relativize(each) + ": " + links.group(1));
        }
      }
    }
    assertThat(dead).isEmpty();
  }
}
