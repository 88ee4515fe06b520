package io.sluice.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Build;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that each test class runs in {@code mvn verify} or in a shard, and with its area. */
class TestSelectionTest {
  private static final String SOURCES = "/src/test/java/";
  private static final String ESSENTIAL = "essential";
  private static final Pattern CLASS_TAG = Pattern.compile("(?m)^@Tag\\(\"([^\"]+)\"\\)");
  private static final Pattern ANY_TAG = Pattern.compile("(?m)^ *@([\\w.]+\\.)?Tags?\\(");
  private static final Pattern TEST =
      Pattern.compile("(?m)^ +@(\\w*Test|TestFactory|TestTemplate|Nested)\\b");
  private static final Pattern ABSTRACT = Pattern.compile("(?m)^(public )?abstract class");

  /** A row of the table of areas in the manual. */
  private static final Pattern AREA = Pattern.compile("(?m)^\\| `-Darea=(\\w+)`");

  private static final List<Source> ALL = new ArrayList<>();

  private record Source(String name, String text) {
    List<String> tags() {
      return matches(CLASS_TAG, text);
    }

    boolean hasTestName() {
      return name.endsWith("Test") || name.endsWith("IT");
    }

    boolean isUnitTest() {
      return name.endsWith("Test") && !ANY_TAG.matcher(text).find();
    }

    boolean isSimulation() {
      return name.endsWith("SimulationTest");
    }

    @Override
    public String toString() {
      return name;
    }
  }

  @BeforeAll
  static void readSources() throws IOException {
    for (Path file : JavaSources.all()) {
      String path = file.toString();
      if (path.contains(SOURCES)) {
        String name = path.replaceAll(".*" + SOURCES + "|\\.java$", "").replace('/', '.');
        ALL.add(new Source(name, Files.readString(file)));
      }
    }
  }

  @Test
  void theShardsHoldEachRemainingClassOnce() throws Exception {
    Process script =
        new ProcessBuilder(Build.root().resolve(".ci/shards").toString())
            .redirectErrorStream(true)
            .start();
    List<String> sharded;
    try (BufferedReader shards = script.inputReader()) {
      sharded = shards.lines().flatMap(shard -> Stream.of(shard.split(" ", -1))).toList();
    }

    assertThat(script.waitFor()).isZero();
    assertThat(
            slowClasses()
                .filter(source -> source.isSimulation() || !source.tags().contains(ESSENTIAL))
                .map(Source::name))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(sharded);
  }

  @Test
  void eachSlowClassHasAnArea() throws IOException {
    List<String> areas = areas();

    assertThat(slowClasses().filter(source -> source.tags().stream().noneMatch(areas::contains)))
        .as("Tag these classes with one of %s", areas)
        .isEmpty();
  }

  /** A misspelled area would otherwise select no test, and pass. */
  @Test
  void theRequestedAreasExist() throws IOException {
    assertThat(matches(Pattern.compile("(\\w+)"), System.getProperty("area", "")))
        .as("-Darea")
        .isSubsetOf(areas());
  }

  @Test
  void eachSimulationIsEssential() {
    assertThat(slowClasses().filter(Source::isSimulation))
        .isNotEmpty()
        .allMatch(source -> source.tags().contains(ESSENTIAL));
  }

  @Test
  void mavenFindsEachClassThatHasTests() {
    assertThat(ALL)
        .filteredOn(source -> TEST.matcher(source.text()).find())
        .filteredOn(source -> !ABSTRACT.matcher(source.text()).find())
        .as("The name of a test class must end in Test or IT")
        .allMatch(Source::hasTestName);
  }

  @Test
  void noClassInheritsATagThatTheShardsCannotSee() {
    assertThat(ALL)
        .filteredOn(source -> !source.hasTestName() && ANY_TAG.matcher(source.text()).find())
        .extracting(Source::name)
        .containsExactly("io.sluice.it.containers.NeedsEngine");
  }

  private static List<String> areas() throws IOException {
    return matches(AREA, Files.readString(Build.root().resolve("docs/testing.md")));
  }

  private static Stream<Source> slowClasses() {
    return ALL.stream().filter(source -> source.hasTestName() && !source.isUnitTest());
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
