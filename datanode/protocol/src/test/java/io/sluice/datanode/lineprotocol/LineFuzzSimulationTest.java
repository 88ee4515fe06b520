package io.sluice.datanode.lineprotocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.FuzzCases;
import io.sluice.common.FuzzCases.Case;
import io.sluice.common.path.InvisibleCharacters;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.statement.schema.LegalPath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;

/** Generated and damaged texts of line protocol. */
class LineFuzzSimulationTest {
  private static final long NOW = 77;
  private static final String LETTERS = "ab1 ,=\".`#*\\é温😀";
  private static final String[] TOKENS =
      " |,|=|\"|=\"|\\|\n|\r|\t|#|`|.|-|+|i|u|e|e999|t|9|99999999999999999999|nan|\0|\ufeff|\u200b"
          .split("\\|", -1);

  /** The grammar of a line once more, over its bytes. A backslash protects the next delimiter. */
  private static final String NAME = "(?:[^%1$s\\n]|(?<=\\\\)[%1$s])++";

  private static final String TAG =
      ",(" + NAME.formatted(", =") + ")=(" + NAME.formatted(", ") + ")";
  private static final String FIELD =
      "(" + NAME.formatted(", =") + ")=(\"(?:[^\"\\\\]|\\\\.)*+\"|[^,\\x00- ]++)";
  private static final Pattern TAGS = Pattern.compile("\\G" + TAG);
  private static final Pattern FIELDS = Pattern.compile("\\G,?" + FIELD, Pattern.DOTALL);
  private static final Pattern LINE =
      Pattern.compile(
          ("(?:\u00ef\u00bb\u00bf)?+[ \\t\\r]*+(?:#[^\\n]*+|(?<name>%s)(?<tags>(?:%s)*+) [ \\t\\r]*+"
                  + "(?<fields>%3$s(?:,%3$s)*+)(?:[ \\t\\r]++(?<time>-?\\d++))?[ \\t\\r]*+)?(?:\\n|\\z)")
              .formatted(NAME.formatted(", "), TAG, FIELD),
          Pattern.DOTALL);

  private static final Pattern SKIPPED = Pattern.compile("no line up to (\\d+) was read");

  /** A line by the names of its device's nodes. */
  private record Reading(List<String> device, Map<String, Object> fields, long time) {}

  private record Parsed(Map<Integer, Reading> lines, Map<Integer, String> errors) {}

  @Test
  void aValidTextIsReadExactly() throws Exception {
    FuzzCases.run(
        getClass(),
        1_000,
        random -> {
          List<Reading> readings = new ArrayList<>();
          byte[] text = random.show(text(random, readings));

          Parsed parsed = parse(text, text.length);

          assertThat(parsed.errors()).isEmpty();
          assertThat(parsed.lines().values()).containsExactlyElementsOf(readings);
        });
  }

  @Test
  void eachLineOfADamagedTextIsReadAsItStandsOrReported() throws Exception {
    FuzzCases.run(
        getClass(),
        5_000,
        random -> {
          byte[] bytes = random.mutate(text(random, new ArrayList<>()), TOKENS);

          Parsed parsed = parse(bytes, bytes.length);

          List<String> lines = List.of(new String(bytes, ISO_8859_1).split("\n", -1));
          int accounted = 0;
          for (int number = 1; number <= lines.size(); number++) {
            String error = parsed.errors().get(number);
            if (error != null) {
              accounted++;
              Matcher skipped = SKIPPED.matcher(error);
              number = skipped.find() ? Integer.parseInt(skipped.group(1)) : number;
              continue;
            }
            Matcher line = LINE.matcher(String.join("\n", lines.subList(number - 1, lines.size())));
            assertThat(line.lookingAt()).as("line %d is valid or reported", number).isTrue();
            if (line.group("name") != null) {
              accounted++;
              assertThat(parsed.lines().get(number)).as("line %d", number).isEqualTo(read(line));
              number += (int) line.group("fields").chars().filter(c -> c == '\n').count();
            }
          }
          assertThat(parsed.lines().size() + parsed.errors().size()).isEqualTo(accounted);
        });
  }

  /** A body lies at the start of a larger buffer, and a client can end it anywhere. */
  @Test
  void aTextThatIsSplitAtAnyByteDoesNotDependOnItsRest() throws Exception {
    FuzzCases.run(
        getClass(),
        50,
        random -> {
          byte[] text = random.show(text(random, new ArrayList<>()));
          Map<Integer, Reading> whole = parse(text, text.length).lines();
          for (int split = 0; split <= text.length; split++) {
            Parsed first = parse(text, split);

            assertThat(first)
                .as("at %d", split)
                .isEqualTo(parse(Arrays.copyOf(text, split), split));
            if (split > 0 && text[split - 1] == '\n' && first.errors().isEmpty()) {
              byte[] rest = Arrays.copyOfRange(text, split, text.length);
              List<Reading> both = new ArrayList<>(first.lines().values());
              both.addAll(parse(rest, rest.length).lines().values());
              assertThat(both).as("at %d", split).containsExactlyElementsOf(whole.values());
            }
          }
        });
  }

  private static Parsed parse(byte[] text, int length) throws StatusException {
    var parsed = new Parsed(new TreeMap<>(), new TreeMap<>());
    var parser =
        new LineParser(
            text,
            length,
            "root",
            Precision.NANOSECONDS,
            TimePrecision.NANOSECOND,
            () -> NOW,
            parsed.errors()::put);
    for (List<Line> batch = parser.nextBatch(); !batch.isEmpty(); batch = parser.nextBatch()) {
      for (Line line : batch) {
        TypedRow row = line.toRow();
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < row.values().size(); i++) {
          String node = LegalPath.measurement(row.measurements().get(i));
          fields.put(PathPattern.nameOf(node), row.values().get(i));
        }
        List<String> device =
            PathPattern.split(LegalPath.of(row.device())).stream()
                .skip(1)
                .map(PathPattern::nameOf)
                .toList();
        parsed.lines().put(line.number, new Reading(device, fields, row.time()));
      }
    }
    return parsed;
  }

  private static Reading read(Matcher line) {
    Map<String, String> tags = new TreeMap<>();
    TAGS.matcher(line.group("tags"))
        .results()
        .forEach(
            tag ->
                assertThat(tags.put(name(tag.group(1), ",= "), name(tag.group(2), ",= ")))
                    .isNull());
    Map<String, Object> fields = new LinkedHashMap<>();
    FIELDS
        .matcher(line.group("fields"))
        .results()
        .forEach(
            field ->
                assertThat(fields.put(name(field.group(1), ",= "), value(field.group(2))))
                    .isNull());
    long time = line.group("time") == null ? NOW : Long.parseLong(line.group("time"));
    return new Reading(device(name(line.group("name"), ", "), tags), fields, time);
  }

  private static String name(String bytes, String escapable) {
    byte[] plain = bytes.replaceAll("\\\\([" + escapable + "])", "$1").getBytes(ISO_8859_1);
    return InvisibleCharacters.removeFrom(new String(plain, UTF_8));
  }

  private static Object value(String text) {
    if (text.startsWith("\"")) {
      String inner = text.substring(1, text.length() - 1);
      return new Binary(inner.replaceAll("\\\\([\"\\\\])", "$1").getBytes(ISO_8859_1));
    } else if (text.matches("[tT]|[tT]rue|TRUE|[fF]|[fF]alse|FALSE")) {
      return text.matches("(?i)t.*");
    } else if (text.matches("-?\\d+i|\\d+u")) {
      return Long.parseLong(text.substring(0, text.length() - 1));
    }
    assertThat(text).matches("[-+.\\deE]+");
    return Double.parseDouble(text);
  }

  private static List<String> device(String measurement, Map<String, String> sortedTags) {
    List<String> nodes = new ArrayList<>(List.of(measurement));
    sortedTags.forEach((key, value) -> nodes.addAll(List.of(key, value)));
    return nodes;
  }

  /** Returns a valid text, and adds its lines to a list. */
  private static String text(Case random, List<Reading> readings) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(1, 5); left > 0; left--) {
      if (random.oneIn(6)) {
        text.append(random.oneOf("", "  ", "# a=\"b", "\r")).append('\n');
      }
      text.append(line(random, readings)).append(random.oneOf("\n", "\r\n", " \n"));
    }
    return random.oneIn(2) ? text.toString() : text.substring(0, text.length() - 1);
  }

  private static String line(Case random, List<Reading> readings) {
    String measurement = random.oneIn(2) ? "m" : name(random);
    StringBuilder line = new StringBuilder(measurement.replaceAll("[, ]", "\\\\$0"));
    Map<String, String> tags = new TreeMap<>();
    for (int left = random.nextInt(3); left > 0; left--) {
      String key = name(random) + left;
      tags.put(key, name(random));
      line.append(',').append(escape(key)).append('=').append(escape(tags.get(key)));
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      String key = (random.oneIn(2) ? "f" : name(random)) + left;
      line.append(fields.isEmpty() ? ' ' : ',').append(escape(key)).append('=');
      fields.put(key, appendValue(random, line));
    }
    long time = random.oneOf(NOW, random.nextLong(), Long.MIN_VALUE, Long.MAX_VALUE);
    readings.add(new Reading(device(measurement, tags), fields, time));
    return time == NOW ? line.toString() : line + " " + time;
  }

  private static Object appendValue(Case random, StringBuilder line) {
    String text = random.text(LETTERS + "\n\r", 6);
    Object value =
        random.<Object>oneOf(random.number(), random.nextLong(), random.nextBoolean(), text);
    line.append(
        switch (value) {
          case Long number -> number + (number >= 0 && random.oneIn(2) ? "u" : "i");
          case Boolean flag -> flag ? random.oneOf("t", "TRUE") : random.oneOf("F", "false");
          case Double number -> number.toString();
          default -> '"' + text.replaceAll("[\"\\\\]", "\\\\$0") + '"';
        });
    return value instanceof String ? new Binary(text, UTF_8) : value;
  }

  /** The protocol cannot express a name that ends with a backslash. */
  private static String name(Case random) {
    return random.oneOf("a", "7", "é") + random.text(LETTERS, 4) + random.oneOf("z", " ", "`");
  }

  private static String escape(String name) {
    return name.replaceAll("[,= ]", "\\\\$0");
  }
}
