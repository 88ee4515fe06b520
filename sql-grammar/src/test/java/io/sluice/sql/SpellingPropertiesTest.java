package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeBase;
import io.sluice.sql.grammar.SqlLexer;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.refusal.SqlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * A statement does what all of its text says. The statements are those of the golden files and
 * random ones that end in an expression. {@code -Dseed} replays a run, and {@code -Dseeds} sets the
 * number of random statements.
 */
class SpellingPropertiesTest {
  private static final long SEED = Long.getLong("seed", new Random().nextLong());
  private static final int RANDOM_STATEMENTS =
      Integer.getInteger("seeds", Boolean.getBoolean("sluice.full") ? 3_000 : 100);

  private static final List<String> GAPS =
      List.of(
          " ",
          "\t",
          "\r\n",
          "\u00A0",
          " /**/ ",
          "/* it's; -- * 2 */",
          " -- b*2 'x; /*\n",
          " --note\r\n",
          "\n--5\n");

  private static final List<String> ENDS =
      List.of(";", " ;", "\n", ";;\n", " -- + 1", "; -- done", "/* OR b */", ";/* ; */");

  /** A blank beside one of these never separates the parts of a word, a number or a pattern. */
  private static final Set<String> SEPARATORS = Set.of(",", ")", "=", "<", ">", "<=", ">=", "!=");

  /** Statements with a redundant time limit, or with a clause that cannot matter. */
  private static final Pattern IGNORES_VALUES =
      Pattern.compile(
          "(?i).*(5 < time and \\(time between 1| using uri ).*|show view .*|explain .* into .*");

  private static final List<String> STATEMENTS = new ArrayList<>();

  private final Random random = new Random(SEED);

  @BeforeAll
  static void collectStatements() throws IOException {
    for (String file : List.of("page.txt", "recorded.txt", "spellings.txt", "server.txt")) {
      Files.readAllLines(Path.of("src/test/resources/golden", file)).stream()
          .filter(line -> !line.isBlank() && !line.startsWith(" ") && !line.startsWith("--"))
          .forEach(STATEMENTS::add);
    }
    var random = new Random(SEED);
    for (int i = 0; i < RANDOM_STATEMENTS; i++) {
      String start =
          pick(
              random,
              List.of(
                  "SELECT a FROM root.db.d WHERE a > ",
                  "SELECT count(a) FROM root.db.d HAVING count(a) <= ",
                  "SELECT a FROM root.db.d ORDER BY a+"));
      STATEMENTS.add(start + expression(random, 3));
    }
    STATEMENTS.removeIf(sql -> meaning(sql).isEmpty());
    assertThat(STATEMENTS).hasSizeGreaterThan(300);
  }

  private static String expression(Random random, int depth) {
    if (depth == 0 || random.nextInt(4) == 0) {
      return pick(random, List.of("b", "c2", "`d`", "2", "31", "1.5", "1e3", "e.f"));
    }
    String operator = pick(random, List.of("*", "*", "+", "-", "/", "%"));
    String text =
        expression(random, depth - 1)
            + (random.nextInt(4) == 0 ? " " + operator + " " : operator)
            + expression(random, depth - 1);
    return random.nextInt(5) == 0 ? "(" + text + ")" : text;
  }

  @Test
  void theTokensCoverTheText() {
    for (String sql : STATEMENTS) {
      String read = tokens(sql).stream().map(Token::getText).collect(Collectors.joining());
      assertThat(withoutBlanks(read)).as(replay(sql)).isEqualTo(withoutBlanks(sql));
    }
  }

  @Test
  void anotherValueGivesAnotherStatement() {
    List<String> unchanged = new ArrayList<>();
    for (String sql : STATEMENTS) {
      for (Token token : tokens(sql)) {
        String other = otherValue(token);
        String changed = with(sql, token, other);
        if (!other.equals(token.getText())
            && !IGNORES_VALUES.matcher(sql).matches()
            && meaning(changed).equals(meaning(sql))) {
          unchanged.add(other + " in " + changed);
        }
      }
    }
    assertThat(unchanged).as("-Dseed=%d", SEED).isEmpty();
  }

  @Test
  void blanksCommentsAndAFinalSemicolonChangeNothing() throws SqlException {
    for (String sql : STATEMENTS) {
      String spelled = pick(random, GAPS) + withGaps(sql) + pick(random, ENDS);

      assertThat(meaning(spelled).map(SpellingPropertiesTest::withoutBlanks))
          .as(replay(spelled))
          .isEqualTo(meaning(sql).map(SpellingPropertiesTest::withoutBlanks));
      assertThat(SqlParser.split(spelled + "\n;" + sql)).as(replay(spelled)).hasSize(2);
    }
  }

  @Test
  void blanksAroundOperatorsChangeNothing() {
    for (int i = 0; i < RANDOM_STATEMENTS; i++) {
      String query = "SELECT a FROM root.db.d WHERE a > ";
      String value = expression(random, 3);
      // Without blanks, 2-31-2 has the shape of a date.
      if (tokens(value).stream().noneMatch(token -> token.getType() == SqlLexer.DATETIME)) {
        assertThat(meaning(query + value))
            .as(replay(value))
            .isEqualTo(meaning(query + value.replaceAll("[-+*/%]", " $0 ")));
      }
    }
  }

  private String withGaps(String sql) {
    int[] text = sql.codePoints().toArray();
    var spelled = new StringBuilder();
    int end = 0;
    String before = "";
    for (Token token : tokens(sql)) {
      boolean separates = SEPARATORS.contains(before) || SEPARATORS.contains(token.getText());
      if (token.getStartIndex() > end || (separates && random.nextBoolean())) {
        spelled.append(pick(random, GAPS));
      }
      end = token.getStopIndex() + 1;
      spelled.append(new String(text, token.getStartIndex(), end - token.getStartIndex()));
      before = token.getText();
    }
    return spelled.toString();
  }

  private static String otherValue(Token token) {
    String text = token.getText();
    return switch (token.getType()) {
      case SqlLexer.INT, SqlLexer.DECIMAL, SqlLexer.EXPONENT, SqlLexer.DURATION -> "1" + text;
      case SqlLexer.ID -> text + "q";
      case SqlLexer.STRING, SqlLexer.QUOTED_ID -> text.charAt(0) + "q" + text.substring(1);
      default -> text;
    };
  }

  private static String with(String sql, Token token, String text) {
    return sql.substring(0, sql.offsetByCodePoints(0, token.getStartIndex()))
        + text
        + sql.substring(sql.offsetByCodePoints(0, token.getStopIndex() + 1));
  }

  private static List<? extends Token> tokens(String sql) {
    try {
      return new BoundedLexer(CharStreams.fromString(sql)).getAllTokens();
    } catch (ParseRefusal refusal) {
      throw new AssertionError(sql, refusal.meant());
    }
  }

  /** Returns all fields of the statement as text, or nothing if it is rejected. */
  private static Optional<String> meaning(String sql) {
    try {
      return Optional.of(fields(SqlParser.parse(sql, TimeBase.UTC_MS, Instant.EPOCH)));
    } catch (SqlException rejected) {
      return Optional.empty();
    }
  }

  /** Unlike {@code toString}, this includes passwords. */
  private static String fields(Object value) {
    return switch (value) {
      case Record one -> one.getClass().getSimpleName() + fields(componentsOf(one));
      case List<?> list -> list.stream().map(SpellingPropertiesTest::fields).toList().toString();
      case Map<?, ?> map -> fields(List.copyOf(map.keySet())) + fields(List.copyOf(map.values()));
      case byte[] bytes -> Arrays.toString(bytes);
      case null, default -> String.valueOf(value);
    };
  }

  private static List<Object> componentsOf(Record value) {
    List<Object> parts = new ArrayList<>();
    for (var component : value.getClass().getRecordComponents()) {
      try {
        parts.add(component.getAccessor().invoke(value));
      } catch (ReflectiveOperationException e) {
        throw new LinkageError(e.getMessage(), e);
      }
    }
    return parts;
  }

  /** Some statements keep a part of their text, such as the query of a pipe. */
  private static String withoutBlanks(String text) {
    return text.replaceAll("[\\s\\h]+", "");
  }

  private static Supplier<String> replay(String sql) {
    return () -> "-Dseed=" + SEED + ": " + sql;
  }

  private static String pick(Random random, List<String> texts) {
    return texts.get(random.nextInt(texts.size()));
  }
}
