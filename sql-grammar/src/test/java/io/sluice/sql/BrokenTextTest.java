package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.refusal.SqlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any text must either give a statement or the one checked exception with a message. */
@Tag("queries")
class BrokenTextTest {
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
  private static final Path GOLDEN = Path.of("src/test/resources/golden");
  private static final int RANDOM_TEXTS = Integer.getInteger("seeds", 20_000);
  private static final long SEED = Long.getLong("seed", new Random().nextLong());

  @Test
  void statementsCutShort() throws IOException {
    for (String sql : statements()) {
      for (int length = 0; length <= sql.length(); length++) {
        parse(sql.substring(0, length));
        parse(sql.substring(length));
      }
    }
  }

  @Test
  void statementsWithRandomChanges() throws IOException {
    List<String> statements = statements();
    Random random = new Random(SEED);
    for (int i = 0; i < RANDOM_TEXTS; i++) {
      StringBuilder text = new StringBuilder(pick(statements, random));
      for (int change = random.nextInt(4); change >= 0; change--) {
        int at = random.nextInt(text.length() + 1);
        switch (random.nextInt(4)) {
          case 2 -> text.insert(at, pick(List.of("--", "/*", "*/", "*", "\n", "'"), random));
          case 0 -> text.insert(at, (char) random.nextInt(random.nextBoolean() ? 128 : 65536));
          case 1 -> text.delete(at, Math.min(text.length(), at + random.nextInt(5)));
          default -> text.insert(at, pick(List.of(pick(statements, random).split(" ")), random));
        }
      }
      parse(text.toString());
    }
  }

  @Test
  void randomWordsAndCharacters() throws IOException {
    List<String> words = new ArrayList<>();
    statements().forEach(sql -> words.addAll(List.of(sql.split("(?<=\\W)|(?=\\W)"))));
    Random random = new Random(SEED);
    for (int i = 0; i < RANDOM_TEXTS; i++) {
      StringBuilder text = new StringBuilder(random.nextBoolean() ? "select " : "");
      for (int word = random.nextInt(20); word > 0; word--) {
        text.append(pick(words, random)).append(random.nextBoolean() ? " " : "");
      }
      parse(text.toString());
    }
  }

  private static List<String> statements() throws IOException {
    List<String> statements = new ArrayList<>();
    for (String file : List.of("page.txt", "recorded.txt", "spellings.txt")) {
      Files.readAllLines(GOLDEN.resolve(file)).stream()
          .filter(line -> !line.isBlank() && !line.startsWith(" ") && !line.startsWith("--"))
          .forEach(statements::add);
    }
    return statements;
  }

  private static String pick(List<String> texts, Random random) {
    return texts.get(random.nextInt(texts.size()));
  }

  private static void parse(String sql) {
    try {
      assertThat(SqlParser.parse(sql, new TimeBase(ZONE, TimePrecision.MILLISECOND), Instant.EPOCH))
          .isNotNull();
      // A script must see the same single statement.
      assertThat(SqlParser.split(sql + "\n;")).as("-Dseed=%d: %s", SEED, sql).hasSize(1);
    } catch (SqlException refusal) {
      assertThat(refusal.code())
          .as(sql)
          .isIn(
              SqlException.SYNTAX,
              SqlException.SEMANTIC,
              SqlException.CONTINUOUS_QUERY,
              SqlException.TABLE_MODEL);
      assertThat(refusal.getMessage()).as(sql).isNotBlank();
      if (refusal.code() == SqlException.SYNTAX) {
        assertThat(refusal.getMessage()).as(sql).containsPattern("line \\d+:\\d+ ");
      }
    } catch (RuntimeException | StackOverflowError bug) {
      throw new AssertionError("-Dseed=" + SEED + ", text: " + sql, bug);
    }
  }
}
