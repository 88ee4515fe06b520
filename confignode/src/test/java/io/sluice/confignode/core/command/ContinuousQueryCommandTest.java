package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.after;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultState;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.confignode.core.command.ContinuousQueryCommand.CreateContinuousQuery;
import io.sluice.confignode.core.command.ContinuousQueryCommand.DropContinuousQuery;
import io.sluice.confignode.core.command.ContinuousQueryCommand.PassRun;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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

  private static ContinuousQuery hourly(ClusterImage image) {
    return image.continuousQueries().get("hourly");
  }

  private static PassRun run(ClusterImage image, long nowMs) {
    long atMs = hourly(image).latestRunMs(nowMs);
    return new PassRun(hourly(image), atMs, Optional.of(QueryProgress.from(atMs)));
  }

  @ParameterizedTest
  @CsvSource({"10, 1000", "1000, 2000", "3500, 4000", "-3500, -3000"})
  void theNextRunFollowsTheClockInWholeIntervals(long lateMs, long nextInMs) {
    long dueAtMs = hourly(CREATED).dueAtMs();
    PassRun passed = run(CREATED, dueAtMs + lateMs);

    ClusterImage next = after(CREATED, passed);

    assertThat(hourly(next).dueAtMs()).isEqualTo(dueAtMs + nextInMs);
    assertThat(passed.decide(next, 0)).as("told twice").isEmpty();
    assertThat(hourly(ClusterImage.EMPTY.replay(next.asRecords()))).isEqualTo(hourly(next));
  }

  @Test
  void onlyAQueryThatHasRunFollowsAClockThatWasSetBack() {
    long dueAtMs = hourly(CREATED).dueAtMs();
    ContinuousQuery started = hourly(after(CREATED, run(CREATED, dueAtMs)));

    assertThat(hourly(CREATED).isDue(dueAtMs - 5_000)).isFalse();
    assertThat(started.isDue(dueAtMs)).isFalse();
    assertThat(started.isDue(dueAtMs - 5_000)).isTrue();
  }

  @Test
  void aRestoreOfAClusterWithoutSinksLosesNoPeriod() {
    long dueAtMs = hourly(CREATED).dueAtMs();
    ClusterImage backup = after(CREATED, run(CREATED, dueAtMs));

    ContinuousQuery restored =
        hourly(
            backup.replay(
                ContinuousQueryCommand.afterRestore(
                    backup, dueAtMs - 10, OptionalLong.empty(), 0)));

    assertThat(restored.isDue(dueAtMs)).isTrue();
    assertThat(restored.progress()).contains(QueryProgress.from(dueAtMs - 10));
  }

  @Test
  void aRecomputationIsDueAtOnceAndSurvivesARunThatBeganBeforeIt() {
    long dueAtMs = hourly(CREATED).dueAtMs();
    ClusterImage ran = after(CREATED, run(CREATED, dueAtMs));
    ClusterImage asked =
        after(
            ran,
            new ContinuousQueryCommand.Recompute(
                "hourly", new ResultState.Recomputation(new TimeRange(1, 2), /* force= */ false)));

    assertThat(hourly(asked).isDue(dueAtMs + 1)).isTrue();
    assertThat(run(ran, dueAtMs + 1).decide(asked, 0)).isEmpty();
    assertThat(hourly(after(asked, run(asked, dueAtMs + 1)))).isEqualTo(hourly(ran));
  }

  @Test
  void aRunOfADroppedQueryIsNoneOfTheNextOne() {
    ClusterImage anew = after(CREATED, new DropContinuousQuery("hourly"), create("hourly", false));

    assertThat(run(CREATED, Images.NOW_MS).decide(anew, Images.NOW_MS)).isEmpty();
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
