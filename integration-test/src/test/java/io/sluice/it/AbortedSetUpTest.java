package io.sluice.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class AbortedSetUpTest {
  @Test
  void directAndNestedTestsAreSkipped() {
    var listener = new SummaryGeneratingListener();

    LauncherFactory.create()
        .execute(request().selectors(selectClass(WithoutProgram.class)).build(), listener);

    assertThat(listener.getSummary().getFailures()).isEmpty();
    assertThat(listener.getSummary().getTestsSkippedCount()).isEqualTo(2);
  }

  static class WithoutProgram {
    private static String program;

    @BeforeAll
    static void findProgram() {
      program = abort("not installed");
    }

    @Test
    void direct() {
      assertThat(program).isNotEmpty();
    }

    @Nested
    class Group {
      private final String command = requireNonNull(program);

      @Test
      void nested() {
        assertThat(command).isNotEmpty();
      }
    }
  }
}
