package io.sluice.datanode.mqtt.rule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.FuzzCases;
import io.sluice.common.FuzzCases.Case;
import io.sluice.common.config.SettingsException;
import io.sluice.common.path.InvisibleCharacters;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.lineprotocol.Precision;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

/** Generated and damaged files of MQTT rules. */
class RulesFuzzSimulationTest {
  private static final String[] TOKENS =
      ("[|]|=|#| #|+|/|{|}|{#}|{9}|{}|`|``|.|,|*| |\t|\n|\r|\0|\ufeff|\u00a0|root|none|type.|spBv1.0/"
              + "|99999999999999999999|\ntype.`v` = TEXT\n|\ntime_key = none\n|\nignore = true\n")
          .split("\\|", -1);

  @Test
  void aValidFileIsReadExactly() throws Exception {
    FuzzCases.run(
        getClass(),
        1_000,
        random -> {
          List<Rule> rules = new ArrayList<>();
          String text = text(random, rules);
          random.show(text);

          assertThat(Rules.parse(text).list()).isEqualTo(rules);
        });
  }

  /** If a setting is read, the file means something else with another value for it. */
  @Test
  void aDamagedFileIsRefusedByLineOrEachOfItsSettingsCounts() throws Exception {
    FuzzCases.run(
        getClass(),
        2_000,
        random -> {
          String text = new String(random.mutate(text(random, new ArrayList<>()), TOKENS), UTF_8);

          Optional<List<Rule>> rules = parse(text);

          List<String> lines = text.lines().toList();
          for (int i = 0; rules.isPresent() && i < lines.size(); i++) {
            String line = InvisibleCharacters.strip(lines.get(i));
            if (!line.isEmpty() && !line.startsWith("#")) {
              List<String> without = new ArrayList<>(lines);
              without.set(i, "");
              assertThat(parse(String.join("\n", without))).as(line).isNotEqualTo(rules);
            }
          }
        });
  }

  /** An editor can be interrupted, and a node can read the file meanwhile. */
  @Test
  void aFileThatEndsAtAnyByteKeepsItsCompleteRules() throws Exception {
    FuzzCases.run(
        getClass(),
        20,
        random -> {
          List<Rule> rules = new ArrayList<>();
          byte[] text = random.show(text(random, rules));
          for (int end = 0; end <= text.length; end++) {
            List<Rule> read = parse(new String(text, 0, end, UTF_8)).orElse(List.of());

            int complete = Math.max(0, read.size() - 1);
            assertThat(read.subList(0, complete)).isEqualTo(rules.subList(0, complete));
          }
        });
  }

  private static Optional<List<Rule>> parse(String text) {
    try {
      return Optional.of(Rules.parse(text).list());
    } catch (SettingsException e) {
      assertThat(e.getMessage()).matches("line \\d+: \\S.{10,}").doesNotContain("Exception");
      return Optional.empty();
    }
  }

  /** Returns a valid file, and adds its rules to a list. No setting has its default value. */
  private static String text(Case random, List<Rule> rules) {
    List<String> lines = new ArrayList<>();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      if (random.oneIn(3)) {
        lines.add(random.oneOf("", " \t", "# [a] = b"));
      }
      List<String> levels = List.of("t" + left, random.oneOf("+", "a b", "é", "", "=]"), "#");
      lines.add("[" + String.join("/", levels) + "]");
      int line = lines.size();
      List<String> settings = new ArrayList<>();
      Mapping mapping = mapping(random, settings);
      boolean mapped = !settings.isEmpty();
      boolean ignored = maybe(random, settings, "ignore", "true", true, false);
      Rule.Retained retained =
          maybe(
              random,
              settings,
              "retained",
              "changed",
              Rule.Retained.CHANGED,
              Rule.Retained.DEFAULT);
      Collections.shuffle(settings, random);
      lines.addAll(settings);
      rules.add(
          new Rule(
              new TopicFilter(levels),
              line,
              ignored,
              retained,
              false,
              Rule.Timestamps.AUTO,
              mapped ? mapping : null,
              Rule.DEFAULT.sampling()));
    }
    return random.oneOf("", "\ufeff") + String.join(random.oneOf("\n", "\r\n"), lines);
  }

  private static Mapping mapping(Case random, List<String> settings) {
    JsonKey tag = key(random);
    JsonKey time = key(random);
    JsonKey array = key(random);
    JsonKey first = key(random);
    JsonKey second = key(random);
    String name = name(random);
    var path =
        new PathTemplate(
            List.of(
                new PathTemplate.Name("root"),
                new PathTemplate.Name(name),
                new PathTemplate.Levels(1, 2),
                new PathTemplate.Key(tag),
                new PathTemplate.Levels(2, Integer.MAX_VALUE)));
    return new Mapping(
        maybe(
            random,
            settings,
            "path",
            "root.%s.{2}.{%s}.{#}".formatted(quoted(name), text(tag)),
            path,
            null),
        new Mapping.Time(
            false,
            maybe(random, settings, "time_key", text(time), time, null),
            maybe(random, settings, "time_unit", "us", Precision.MICROSECONDS, Precision.GUESSED),
            maybe(random, settings, "time_zone", "Asia/Tokyo", ZoneId.of("Asia/Tokyo"), null),
            maybe(random, settings, "time_not_before", "1970-01-02", 86_400_000L, Long.MIN_VALUE)),
        maybe(random, settings, "array_key", text(array), array, null),
        maybe(
            random,
            settings,
            "value_keys",
            text(first) + ", " + text(second),
            List.of(first, second),
            List.of()),
        maybe(random, settings, "omit", quoted(name), Set.of(name), Set.of()),
        maybe(random, settings, "type", "FLOAT", TSDataType.FLOAT, null),
        maybe(
            random,
            settings,
            "type.v",
            "INT32",
            Map.of(LinePaths.node("v"), TSDataType.INT32),
            Map.of()));
  }

  /** Adds a setting in half of the calls, and returns what it means or else the default. */
  private static <T> T maybe(
      Case random, List<String> settings, String name, String text, T meaning, T absent) {
    if (random.oneIn(2)) {
      return absent;
    }
    settings.add(random.oneOf("", "  ") + name + random.oneOf("=", " = ", "\t=") + text);
    return meaning;
  }

  private static JsonKey key(Case random) {
    return new JsonKey(random.oneIn(2) ? List.of(name(random)) : List.of(name(random), "0"));
  }

  private static String name(Case random) {
    return "k" + random.text("ab1 ,=.`/*+[]é温", 4);
  }

  private static String text(JsonKey key) {
    return key.names().stream().map(RulesFuzzSimulationTest::quoted).collect(joining("."));
  }

  private static String quoted(String name) {
    return name.matches("\\w+") ? name : "`" + name.replace("`", "``") + "`";
  }
}
