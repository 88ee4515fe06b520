package io.sluice.common.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class PathPrefixTest {
  @Test
  void keepsBackQuotesOnlyWhereTheyAreRequired() {
    assertThat(PathPrefix.parse("root.`eu`.`17`.`a.b`").nodes())
        .containsExactly("eu", "`17`", "`a.b`");
    assertThat(PathPrefix.parse("root.site17")).hasToString("root.site17");
  }

  @Test
  void anIllegalPrefixIsRejectedWithItsCause() {
    assertIllegal("root", "no node after root");
    assertIllegal("site17", "does not start with root");
    assertIllegal("", "empty node");
    assertIllegal("root.a.", "empty node");
    assertIllegal("root.`a", "unclosed back-quote");
    assertIllegal("root.site*", "wildcard");
    assertIllegal("root.**", "wildcard");
    assertIllegal("root.17", "17 must be enclosed in back-quotes");
    assertIllegal("root.`a`b`c`", "not doubled");
    assertIllegal("root." + "a".repeat(251), "more than 255 characters");
  }

  private static void assertIllegal(String prefix, String cause) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PathPrefix.parse(prefix))
        .withMessageContaining(cause);
  }

  @Test
  void mapsPathsToTheReceiverAndBack() {
    PathPrefix prefix = PathPrefix.parse("root.`a.b`.工厂");

    assertThat(prefix.map("root.line.root")).isEqualTo("root.`a.b`.工厂.line.root");
    assertThat(prefix.unmap("root.`a.b`.工厂.line.root")).isEqualTo("root.line.root");
    assertThat(prefix.unmap("root.`a.b`.工厂2.line")).isEqualTo("root.`a.b`.工厂2.line");
    assertThat(PathPrefix.NONE.map("root.line")).isEqualTo("root.line");
    assertThat(PathPrefix.NONE.unmap("root.line")).isEqualTo("root.line");
  }

  @Test
  void aNodeWithAHyphenNeedsNoBackquotes() {
    assertThat(PathPrefix.parse("root.`site-18`.a"))
        .hasToString("root.site-18.a")
        .isEqualTo(PathPrefix.parse("root.site-18.a"));
  }
}
