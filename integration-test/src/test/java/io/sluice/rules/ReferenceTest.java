package io.sluice.rules;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.datanode.query.aggregate.AggregateFunctions;
import io.sluice.datanode.query.plan.DefaultFunction;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.it.Build;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the reference pages are complete. */
class ReferenceTest {
  private static final Path REFERENCE = Build.root().resolve("docs/reference");

  /** The generated part of the configuration reference starts with this line. */
  private static final String GENERATED =
      "<!-- Generated from the parameters by ReferenceTest. Do not edit below this line. -->\n";

  @Test
  void everyFunctionIsDescribed() throws IOException {
    String page = Files.readString(REFERENCE.resolve("functions.md"));

    assertThat(
            Stream.of(
                    ScalarFunctions.all().stream(),
                    AggregateFunctions.all().stream(),
                    Stream.of(DefaultFunction.values())
                        .map(one -> one.name().toLowerCase(Locale.ROOT)))
                .flatMap(names -> names))
        .isNotEmpty()
        .allSatisfy(function -> assertThat(page).contains("`" + function + "("));
  }

  @Test
  void everyStatusCodeForClientsIsDescribed() throws Exception {
    String page = Files.readString(REFERENCE.resolve("status-codes.md"));
    List<Integer> described =
        Pattern.compile("(?m)^\\| ([\\d, ]+) \\|")
            .matcher(page)
            .results()
            .flatMap(row -> Pattern.compile(", ").splitAsStream(row.group(1)))
            .map(Integer::valueOf)
            .toList();
    List<Integer> defined = new ArrayList<>();
    for (Field constant : StatusCode.class.getFields()) {
      int code = constant.getInt(null);
      boolean internal = code >= 1190 && code < 1200;
      if (!internal) {
        defined.add(code);
      }
    }

    assertThat(described).containsAll(defined);
  }

  @Test
  void everySinkAttributeHasARowThatSaysWhetherItIsRemote() throws IOException {
    String page = Files.readString(REFERENCE.resolve("sink-attributes.md"));
    for (SinkAttribute attribute : SinkAttribute.values()) {
      assertThat(page)
          .containsPattern(
              "(?m)^\\|[^|]*`%s`[^|]*\\|[^|]*\\| %s \\|"
                  .formatted(
                      attribute.key(), attribute.is(SinkAttribute.Trait.REMOTE) ? "yes" : "no"));
    }
  }

  @Test
  void everyProblemCodeIsDescribedAndTheCriticalOnesAreBold() throws IOException {
    String page = Files.readString(REFERENCE.resolve("causes.md"));
    for (ProblemCode code : ProblemCode.values()) {
      if (code.severity() != ProblemCode.Severity.NONE) {
        String name = "`" + code + "`";
        assertThat(page).contains(name);
        assertThat(page.contains("**" + name + "**"))
            .as(name)
            .isEqualTo(code.severity() == ProblemCode.Severity.CRITICAL);
      }
    }
  }

  /** Run with {@code -Dsluice.conf.write=true} to generate the page again. */
  @Test
  void theConfigurationReferenceMatchesTheParameters() throws IOException {
    Path path = REFERENCE.resolve("configuration.md");
    String page = Files.readString(path);
    assertThat(page).contains(GENERATED);
    String expected =
        page.substring(0, page.indexOf(GENERATED))
            + GENERATED
            + Stream.of(Parameter.ConfFile.values()).map(ReferenceTest::section).collect(joining());

    if (Boolean.getBoolean("sluice.conf.write")) {
      Files.writeString(path, expected);
    }
    assertThat(Files.readString(path)).isEqualTo(expected);
  }

  private static String section(Parameter.ConfFile file) {
    return "\n## "
        + file.fileName()
        + "\n\n| Parameter | Default | Values | Reload | Description |\n|---|---|---|---|---|\n"
        + Parameters.ALL.stream()
            .filter(parameter -> parameter.file() == file)
            .map(ReferenceTest::row)
            .collect(joining());
  }

  private static String row(Parameter<?> parameter) {
    return Stream.of(
            "`" + parameter.key() + "`",
            parameter.defaultText().isEmpty() ? "empty" : "`" + parameter.defaultText() + "`",
            escaped(parameter.type().range()),
            parameter.reload() == Parameter.Reload.AT_LOAD_CONFIGURATION ? "yes" : "no",
            escaped(parameter.meaning()))
        .collect(joining(" | ", "| ", " |\n"));
  }

  /** Escapes the characters that have a meaning in a Markdown table. */
  private static String escaped(String text) {
    return text.replaceAll("[|*<]", "\\\\$0");
  }
}
