package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.after;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.ContinuousQueryCommand.CreateContinuousQuery;
import io.sluice.confignode.core.command.ContinuousQueryCommand.DropContinuousQuery;
import io.sluice.confignode.core.command.ContinuousQueryCommand.PassRun;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContinuousQueryCommandTest {
  private static final ClusterImage CREATED = after(Images.cluster(1), create("hourly", false));

  private static CreateContinuousQuery create(String name, boolean discards) {
    return new CreateContinuousQuery(
        new ContinuousQuery(name, "CREATE ...", "Z", "root", 1_000, 2_000, 0, discards, 0, 0), 250);
  }

  private static void refused(Command command, int code, String text) {
    assertThatExceptionOfType(StatusException.class)
        .isThrownBy(() -> command.decide(CREATED, Images.NOW_MS))
        .withMessage(text)
        .satisfies(refusal -> assertThat(refusal.code()).isEqualTo(code));
  }

  @Test
  void refusalsAreIotdbs() {
    refused(create("hourly", true), 1402, "CQ hourly has already been created.");
    refused(new DropContinuousQuery("other"), 1400, "CQ other doesn't exist.");
    assertThat(after(CREATED, new DropContinuousQuery("hourly")).continuousQueries()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"250, 250", "0, 250", "251, 1250", "1250, 1250", "1251, 2250"})
  void theFirstRunIsAtAWholeIntervalFromTheBoundary(long nowMs, long dueMs) {
    assertThat(ContinuousQuery.firstDueMs(250, 1_000, nowMs)).isEqualTo(dueMs);
  }

  /** How long after it was due a run ended, and when the next one is due then. */
  @ParameterizedTest
  @CsvSource({
    "false, 10, 1000",
    "false, 3500, 1000",
    "true, 10, 1000",
    "true, 1000, 1000",
    "true, 3500, 4000"
  })
  void lateRunsAreMadeUpForOrDiscarded(boolean discards, long lateMs, long nextInMs)
      throws StatusException {
    ClusterImage image = after(Images.cluster(1), create("q", discards));
    ContinuousQuery query = image.continuousQueries().get("q");
    PassRun passed = new PassRun("q", query.generation(), query.dueAtMs());
    ClusterImage next = image.replay(passed.decide(image, query.dueAtMs() + lateMs));
    assertThat(next.continuousQueries().get("q").dueAtMs()).isEqualTo(query.dueAtMs() + nextInMs);
    assertThat(passed.decide(next, query.dueAtMs() + lateMs)).as("told twice").isEmpty();
  }

  @Test
  void aRunOfADroppedQueryIsNoneOfTheNextOne() throws StatusException {
    ContinuousQuery dropped = CREATED.continuousQueries().get("hourly");
    ClusterImage anew = after(CREATED, new DropContinuousQuery("hourly"), create("hourly", false));
    assertThat(
            new PassRun("hourly", dropped.generation(), dropped.dueAtMs())
                .decide(anew, Images.NOW_MS))
        .isEqualTo(List.of());
  }

  @Test
  void aQueryDoesNotPassToALaterUserOfTheSameName() {
    Command createAnn = new UserCommand.CreateUser(Images.user("ann", 1), true);
    Command annsQuery =
        new CreateContinuousQuery(
            new ContinuousQuery("q", "CREATE ...", "Z", "ann", 1_000, 2_000, 0, false, 0, 0), 0);
    ClusterImage owned = after(CREATED, createAnn, annsQuery);
    assertThat(owned.continuousQueries().get("q").active()).isTrue();

    ClusterImage dropped = after(owned, new UserCommand.DropUser("ann"));
    assertThat(dropped.continuousQueries().get("q").active()).isFalse();
    assertThat(dropped.continuousQueries().get("hourly").user()).isEqualTo("root");

    ClusterImage droppedByOlderVersion = owned.replay(List.of(new MetadataRecord.UserGone("ann")));
    assertThat(after(droppedByOlderVersion, createAnn).continuousQueries())
        .isEqualTo(dropped.continuousQueries());
  }
}
