package io.sluice.datanode.lineprotocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimePrecision;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineParserTest {
  /** Run with {@code -Dsluice.lines.seed=N} for other random texts. */
  private static final long SEED = Long.getLong("sluice.lines.seed", 1);

  private static final int ROUNDS = Integer.getInteger("seeds", 3_000);

  private final Random random = new Random(SEED);
  private final Map<Integer, String> errors = new TreeMap<>();

  private List<Line> parse(byte[] text) {
    errors.clear();
    LineParser parser =
        new LineParser(
            text,
            text.length,
            "root.db",
            Precision.NANOSECONDS,
            TimePrecision.MILLISECOND,
            () -> 77,
            errors::put);
    List<Line> lines = new ArrayList<>();
    for (List<Line> batch = parser.nextBatch(); !batch.isEmpty(); batch = parser.nextBatch()) {
      assertThat(batch.size()).isLessThanOrEqualTo(LineParser.BATCH_LINES);
      lines.addAll(batch);
    }
    return lines;
  }

  private List<Line> parse(String text) {
    return parse(text.getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cpu v=1                    | root.db.cpu.v
          cpu,z=1,host=a v=1         | root.db.cpu.host.a.z.`1`.v
          a\\ b\\,c,k\\==\\  f\\=g=1 | root.db.`a b,c`.`k=`.` `.`f=g`
          disk,path=C:\\x 5=1        | root.db.disk.path.`C:\\x`.`5`
          a.b,k=`.* **=1             | root.db.`a.b`.k.```.*`.`**`
          温度,k="q" é=1              | root.db.温度.k.`"q"`.é
          """)
  void mapsEachNameToOneNode(String text, String path) {
    Line line = parse(text).get(0);
    assertThat(line.device() + "." + line.fields.names().get(0)).isEqualTo(path);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          m                          | has no fields
          ,k=v f=1                   | has no measurement
          m,k f=1                    | is not a tag
          m,k= f=1                   | is not a tag
          m,k=1,k=2 f=1              | tag k twice
          m f                        | is not a field
          m f=1,                     | is not a field
          m f=                       | has no value
          m f=1,f=2                  | field f twice
          m f=NaN                    | is not a number
          m f=0x10                   | is not a number
          m f=1d                     | is not a number
          m f=-                      | is not a number
          m f=1e999                  | range of DOUBLE
          m f=1.5i                   | is not an integer
          m f=9223372036854775808u   | range of INT64
          m f=-1u                    | is not a number
          m f=tru                    | is not a boolean
          m f="a"b                   | should end
          m f=1 1.5                  | is not an integer
          m f=1 1 2                  | should end
          """)
  void aMalformedLineRejectsOnlyItself(String text, String problem) {
    assertThat(parse("ok v=1\n" + text + "\nok v=2"))
        .map(line -> line.number)
        .containsExactly(1, 3);
    assertThat(errors).containsOnlyKeys(2);
    assertThat(errors.get(2)).contains(problem);
  }

  @Test
  void countsCommentsBlankLinesAndLineBreaksInStrings() {
    List<Line> lines = parse("# a \"note\r\n\r\n  m s=\"a\nb\" -1\r\nm  v=1  \r\n");
    assertThat(errors).isEmpty();
    assertThat(lines).map(line -> line.number).containsExactly(3, 5);
    assertThat(lines).map(line -> line.time()).containsExactly(-1L, 77L);
  }

  @Test
  void theStringOfARejectedLineIsNotReadAsLines() {
    assertThat(parse("m a=x,s=\"\ninside v=1\n\"\nok v=1"))
        .map(line -> line.device())
        .containsExactly("root.db.ok");
    assertThat(parse("m s=\"open\ninside v=1")).isEmpty();
    assertThat(errors.get(1)).contains("no closing quote");
    assertThat(parse("m a=x,s=\"open\nm v=1\nm v=2")).isEmpty();
    assertThat(errors.get(1)).contains("is not a number", "no line up to 3 was read");
  }

  @Test
  void limitsAreNamed() {
    String longText = "x".repeat(LineParser.LINE_BYTES_MAX);
    String manyFields = "f=1,".repeat(FieldSet.FIELDS_MAX) + "f=1";
    String longKey = "x".repeat(LineParser.SERIES_KEY_BYTES_MAX + 1);
    assertThat(parse("m s=\"" + longText + "\"\nm " + manyFields + "\n" + longKey + " v=1"))
        .isEmpty();
    assertThat(errors.values()).hasSize(3).allMatch(problem -> problem.contains("the limit of"));
    assertThat(parse("m v=1\n".repeat(12_000))).hasSize(12_000);
  }

  @Test
  void numbersAreRoundedAsTheJdkRoundsThem() {
    for (int round = 0; round < ROUNDS; round++) {
      double magnitude = random.nextGaussian() * Math.pow(10, random.nextInt(-6, 16));
      String number =
          String.format(Locale.ROOT, "%." + random.nextInt(18) + "fe".charAt(round % 2), magnitude);
      assertThat(parse("m v=" + number).get(0).toRow().values())
          .as(number)
          .containsExactly(Double.parseDouble(number));
    }
  }
}
