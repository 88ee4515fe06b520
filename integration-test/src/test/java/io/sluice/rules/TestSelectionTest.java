package io.sluice.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.ci.ChangedAreas;
import io.sluice.ci.JavaSources;
import io.sluice.ci.Shard;
import io.sluice.ci.Stage;
import io.sluice.ci.TestDurations;
import io.sluice.ci.TestSource;
import io.sluice.it.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each test class runs in {@code mvn verify} or in a shard, within their budgets. */
class TestSelectionTest {
  /** The seconds of classes that fit into the budget of {@code mvn verify}. Several run at once. */
  private static final int ESSENTIAL_SECONDS = 1_550;

  private static final Pattern TEST =
      Pattern.compile("(?m)^ +@(\\w*Test|TestFactory|TestTemplate|Nested)\\b");
  private static final Pattern ABSTRACT = Pattern.compile("(?m)^(public )?abstract class");

  /** A row of the table of areas in the manual. */
  private static final Pattern AREA = Pattern.compile("(?m)^\\| `-Darea=(\\w+)`");

  private static final List<TestSource> ALL = new ArrayList<>();

  @BeforeAll
  static void readSources() throws IOException {
    ALL.addAll(TestSource.all());
  }

  @ParameterizedTest
  @EnumSource
  void eachSlowClassHasADuration(Stage stage) throws IOException {
    TestDurations durations = TestDurations.read();
    assertThat(
            slowClasses()
                .filter(
                    source ->
                        source.runsIn(stage) != (durations.seconds(source.name(), stage) > 0)))
        .as("Run .ci/measure with these classes")
        .isEmpty();
    assertThat(durations.classes()).isSubsetOf(ALL.stream().map(TestSource::name).toList());
  }

  @Test
  void theEssentialTestsFitTheirAllowance() throws IOException {
    TestDurations durations = TestDurations.read();
    assertThat(
            durations.classes().stream()
                .mapToInt(name -> durations.seconds(name, Stage.VERIFY))
                .sum())
        .as("Make an essential test faster, or leave one to the shards")
        .isLessThanOrEqualTo(ESSENTIAL_SECONDS);
  }

  @Test
  void eachRemainingClassFitsAShard() throws IOException {
    TestDurations durations = TestDurations.read();
    assertThat(slowClasses().filter(source -> !Shard.canSelect(source, ALL, durations)))
        .as("Split these classes")
        .isEmpty();
  }

  @Test
  void eachMainSourceBelongsToAnArea() throws IOException {
    List<String> areas = areas();
    assertThat(JavaSources.all())
        .map(file -> Build.root().relativize(file).toString())
        .filteredOn(path -> path.contains("/src/main/"))
        .allSatisfy(path -> assertThat(ChangedAreas.of(path)).isNotEmpty().isSubsetOf(areas));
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
    assertThat(slowClasses().filter(TestSource::isSimulation))
        .isNotEmpty()
        .allMatch(source -> source.runsIn(Stage.VERIFY));
  }

  @Test
  void mavenFindsEachClassThatHasTests() {
    assertThat(ALL)
        .filteredOn(source -> TEST.matcher(source.text()).find())
        .filteredOn(source -> !ABSTRACT.matcher(source.text()).find())
        .as("The name of a test class must end in Test or IT")
        .allMatch(TestSource::hasTestName);
  }

  @Test
  void noClassInheritsATagThatTheShardsCannotSee() {
    assertThat(ALL)
        .filteredOn(source -> !source.hasTestName() && source.hasTag())
        .extracting(TestSource::name)
        .containsExactly("io.sluice.it.containers.NeedsEngine");
  }

  private static List<String> areas() throws IOException {
    return matches(AREA, Files.readString(Build.root().resolve("docs/testing.md")));
  }

  private static Stream<TestSource> slowClasses() {
    return ALL.stream().filter(TestSource::isSlow);
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }

  @Test
  void theSourcesOfEachModuleAreFound() throws IOException {
    try (Stream<Path> directories =
        Files.find(Build.root(), 5, (path, attributes) -> path.endsWith("src/test/java"))) {
      assertThat(directories.map(Build.root()::relativize))
          .isNotEmpty()
          .allMatch(
              directory ->
                  ALL.stream().anyMatch(source -> source.path().startsWith(directory.toString())));
    }
  }
}
