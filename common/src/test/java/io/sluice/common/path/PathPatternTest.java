package io.sluice.common.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathPatternTest {
  @ParameterizedTest
  @CsvSource({
    "root.**, root.a, true",
    "root.**, root, false",
    "root.**, root.a.b.c, true",
    "root.*, root.a.b, false",
    "root.*.s1, root.d.s1, true",
    "root.**.s1, root.a.b.s1, true",
    "root.**.s1, root.s1, false",
    "root.d*.s, root.d12.s, true",
    "root.d*.s, root.e12.s, false",
    "root.a*c.s, root.abbc.s, true",
    "root.`a.b`.s, root.`a.b`.s, true",
    "root.`a*`.s, root.`ab`.s, false",
  })
  void matches(String pattern, String path, boolean expected) {
    assertThat(PathPattern.parse(pattern).matches(path)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "root.**, root.**, true, true",
    "root.**, root.a.*, true, true",
    "root.a.*, root.**, false, true",
    "root.a.*, root.a.**, false, true",
    "root.a.**, root.a.b, true, true",
    "root.a.**, root.a, false, false",
    "root.a.**, root.ab.**, false, false",
    "root.*.s, root.a.*, false, true",
    "root.*.s, root.a.t, false, false",
    "root.**.s, root.a.b.**.s, true, true",
    "root.**.s, root.a.b.**, false, true",
    "root.**.s, root.a, false, false",
    "root.**.s.*, root.**.*.t, false, true",
    "root.**.s.t, root.**.t.s, false, false",
    "root.d*, root.d1*, true, true",
    "root.d1*, root.d*, false, true",
    "root.d*1, root.e*1, false, false",
    "root.d*1, root.d*2, false, false",
    "root.d*, root.*, false, true",
    "root.`a.b`.*, root.`a.b`.s, true, true",
  })
  void comparesPatterns(String one, String other, boolean includes, boolean overlaps) {
    PathPattern first = PathPattern.parse(one);
    PathPattern second = PathPattern.parse(other);
    assertThat(first.includes(second)).isEqualTo(includes);
    assertThat(first.overlaps(second)).isEqualTo(overlaps);
    assertThat(second.overlaps(first)).isEqualTo(overlaps);
  }

  @Test
  void knowsWhatCouldStillMatchBelowAPrefix() {
    PathPattern pattern = PathPattern.parse("root.a.*.s1");
    assertThat(pattern.couldMatchBelow(List.of("root", "a"))).isTrue();
    assertThat(pattern.couldMatchBelow(List.of("root", "b"))).isFalse();
    assertThat(pattern.couldMatchBelow(List.of("root", "a", "x", "s1", "y"))).isFalse();
  }

  @Test
  void refusesEmptyNodesAndOpenQuotes() {
    for (String bad : List.of("", "root..a", "root.", ".a", "root.`a")) {
      assertThatThrownBy(() -> PathPattern.parse(bad)).isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void slotsNeverMove() {
    assertThat(SeriesSlot.of("root.vehicle.d0", 10_000))
        .isEqualTo(SeriesSlot.of("root.vehicle.d0", 10_000));
    assertThat(
            List.of(
                SeriesSlot.of("root.vehicle.d0", 10_000), SeriesSlot.of("root.vehicle.d1", 10_000)))
        .isEqualTo(List.of(SLOT_D0, SLOT_D0 + 1));
  }

  private static final int SLOT_D0 = goldenSlot();

  /** BKDR with seed 131 over the characters, worked out apart from the code under test. */
  private static int goldenSlot() {
    long hash = 0;
    for (char c : "root.vehicle.d0".toCharArray()) {
      hash = (hash * 131 + c) & 0xffff_ffffL;
    }
    return (int) ((hash & 0x7fff_ffffL) % 10_000);
  }

  @Test
  void aPlainNodeHasLettersAndDigitsOfAnyScriptAndAFewMarks() {
    assertThat(List.of("s1", "1s", "A_$@#{x}:-", "température", "温度", "٣"))
        .allMatch(PathPattern::plain);
    assertThat(List.of("", "12", "a b", "a.b", "a*", "`a`", "a/b", "温 度", "é!"))
        .noneMatch(PathPattern::plain);
  }

  @Test
  @Timeout(10)
  void manyWildcardsAndLevelsNeedNeitherExponentialTimeNorADeepStack() {
    PathPattern deep = PathPattern.parse("root" + ".a".repeat(50_000));

    assertThat(PathPattern.parse("root" + ".**".repeat(30) + ".b").includes(deep)).isFalse();
    assertThat(PathPattern.parse("root.**.a").overlaps(deep)).isTrue();
    assertThat(deep.includes(deep.sibling("a"))).isTrue();
    assertThat(PathPattern.parse("*a".repeat(30) + "*b").matches("a".repeat(500))).isFalse();
  }

  @Test
  void matchingAgreesWithRegularExpressions() {
    List<String> nodes = List.of("a", "ab", "aba", "*", "**", "a*", "*a", "a*a", "*b*");
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      List<String> pattern =
          random.ints(1 + random.nextInt(4), 0, nodes.size()).mapToObj(nodes::get).toList();
      List<String> path = random.ints(1 + random.nextInt(5), 0, 3).mapToObj(nodes::get).toList();
      boolean expected =
          String.join("/", path)
              .matches(String.join("/", pattern).replace("**", ".+").replace("*", "[^/]*"));

      assertThat(PathPattern.of(pattern).matches(path))
          .as("%s %s", pattern, path)
          .isEqualTo(expected);
      assertThat(PathPattern.of(pattern).overlaps(PathPattern.of(path))).isEqualTo(expected);
      assertThat(PathPattern.of(path).overlaps(PathPattern.of(pattern))).isEqualTo(expected);
    }
  }
}
