package io.sluice.common.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class StoredPatternsTest {
  private static final List<String> GLOBS =
      List.of("*", "p*", "*p", "*p*", "p*2", "*2", "1*", "p2*", "p**", "p2", "`p 2`", "`p*`");
  private static final List<String> NODES =
      List.of("p", "p2", "`p 2`", "`p2 x`", "`x p`", "`12`", "`p``2`", "`p*`", "`p.2`", "x", "1p");

  /** The matcher of version 0.6.0, for which backquotes are characters. */
  private static boolean matchedIn060(String glob, String text) {
    return glob.startsWith("`")
        ? glob.equals(text)
        : Pattern.matches(glob.replace("*", ".*"), text);
  }

  @Test
  void aStoredTextMeansWhatItMeantAndANewPatternMatchesNames() {
    for (String glob : GLOBS) {
      PathPattern fresh = PathPattern.parse(glob);
      String stored = StoredPatterns.write(fresh);
      String widened = StoredPatterns.writeWidened(List.of(fresh)).get(0);
      assertThat(StoredPatterns.read(stored)).isEqualTo(fresh).hasToString(glob);
      assertThat(StoredPatterns.write(StoredPatterns.read(glob))).isEqualTo(glob);

      for (String node : NODES) {
        boolean before = matchedIn060(glob, node);
        boolean byName = matchedIn060(glob, glob.startsWith("`") ? node : PathPattern.nameOf(node));
        assertThat(List.of(StoredPatterns.read(glob).matches(node), matchedIn060(stored, node)))
            .as("%s and %s in 0.6.0", glob, node)
            .containsOnly(before);
        assertThat(fresh.matches(node)).as("%s and %s", glob, node).isEqualTo(byName);
        assertThat(!byName || matchedIn060(widened, node)).as("%s and %s", widened, node).isTrue();
      }
    }
  }

  @Test
  void comparisonsAgreeWithMatchingInBothMeanings() {
    List<PathPattern> all = new ArrayList<>(StoredPatterns.read(GLOBS));
    GLOBS.forEach(glob -> all.add(PathPattern.parse(glob)));
    for (PathPattern one : all) {
      assertThat(one.includes(one.skippingQuoted())).isTrue();
      for (PathPattern other : all) {
        List<String> matched = NODES.stream().filter(other::matches).toList();
        String pair = StoredPatterns.write(List.of(one, other)).toString();
        assertThat(!one.includes(other) || matched.stream().allMatch(one::matches))
            .as(pair)
            .isTrue();
        assertThat(one.overlaps(other) || matched.stream().noneMatch(one::matches))
            .as(pair)
            .isTrue();
      }
    }
  }

  @Test
  void aListIsShownAsItWasWritten() {
    String list = "root.a.p*.** ,root.`x*, y*`.*t, root.*.*p*";
    assertThat(StoredPatterns.mark(list))
        .isEqualTo("root.a.p***.** ,root.`x*, y*`.***t, root.*.*p*");
    assertThat(StoredPatterns.unmark(StoredPatterns.mark(list))).isEqualTo(list);
  }

  @Test
  void onlyANewCoverageClaimsNamesInBackquotes() throws IOException {
    String series = "root.a.`pump 2`.kw";
    assertThat(reread(StoredPatterns.read("root.a.pump*.*")).times().apply(series).empty())
        .isTrue();
    assertThat(reread(PathPattern.parse("root.a.pump*.*")).times().apply(series).empty()).isFalse();
  }

  private static Coverage reread(PathPattern pattern) throws IOException {
    var selection = new PipeSelection(List.of(pattern), TimeRange.ALL);
    byte[] bytes = new Coverage(PathPrefix.NONE, "root.a", selection, List.of(), 0).bytes();
    return Coverage.read(new DataInputStream(new ByteArrayInputStream(bytes)));
  }
}
