package io.sluice.tools.storm.model;

import static io.sluice.tools.storm.model.Side.CLOUD;
import static io.sluice.tools.storm.model.Side.EDGE;
import static io.sluice.tools.storm.model.StormModel.FUTURE_MS;
import static io.sluice.tools.storm.model.StormModel.PAST_MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.time.TimePrecision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

/**
 * A query result is written as one character for each millisecond: the name of the write whose
 * value it has, or a dot for no point.
 */
class StormModelTest {
  private static final String DATABASE = "root.db";
  private static final String DEVICE = DATABASE + ".plain";
  private static final String SERIES = DEVICE + ".s0";
  private static final Selection EVERYTHING = Selection.ofTimes(Interval.ALL);
  private static final Selection OTHER_SERIES =
      new Selection(List.of("s1"), List.of("root.**"), Interval.ALL);

  private final StormModel model = new StormModel(TimePrecision.MILLISECOND);
  private final Map<Character, WriteVersion> versions = new HashMap<>();
  private long firstMs = PAST_MS;
  private String cloudSeries = SERIES;

  @Test
  void acknowledgedWritesAndDeletionsAllowExactlyOneResult() throws Exception {
    write('a', 0, 4);
    write('b', 1, 3);
    model.deletePoints(SERIES, times(2, 3), true);

    rejects(EDGE, "ab..", "aa.a", "abba", "ab.aa", "");
    sees(EDGE, "ab.a");
  }

  @Test
  void aViolationNamesThePointAndTheWrites() {
    write('a', 0, 1);
    write('b', 0, 1);

    assertThatThrownBy(() -> sees(EDGE, "a"))
        .hasMessageMatching(
            SERIES + " at " + PAST_MS + ": the edge has .* \\(from a\\), expected .* \\(from b\\)");
  }

  @Test
  void rejectsRepeatedPointsForeignValuesAndUnknownSeries() throws Exception {
    write('a', 0, 1);
    Object value = versions.get('a').valueAt(PAST_MS);
    SeriesComparison twice = model.compare(EDGE, SERIES);
    twice.point(PAST_MS, value);

    assertThatThrownBy(() -> twice.point(PAST_MS, value)).hasMessageContaining("twice");
    assertThatThrownBy(() -> model.compare(EDGE, SERIES).point(PAST_MS, 0.5))
        .hasMessageContaining("never written");
    assertThatThrownBy(() -> model.compare(EDGE, DEVICE + ".s1"))
        .isInstanceOf(ViolationException.class);
  }

  @Test
  void anUnansweredWriteMayHaveAnyOfItsPointsButTheyMustThenStay() throws Exception {
    createPipe(0, true);
    write('a', 0, 2);
    model.write(batch('b', 0, 4), false);

    rejects(EDGE, ".abb");
    sees(EDGE, "ab.b");
    rejects(EDGE, "aa.b", "bb.b", "ab..", "abbb");
    rejects(CLOUD, "aa.b", "bb.b", "ab..", "abbb");
    sees(CLOUD, "ab.b");
  }

  @Test
  void anUnansweredDeletionMustHaveTheSameEffectOnBothSides() throws Exception {
    createPipe(0, true);
    write('a', 0, 2);
    model.deletePoints(SERIES, Interval.ALL, false);

    sees(CLOUD, "a.");
    rejects(EDGE, "aa", "..");
    sees(EDGE, "a.");
  }

  @Test
  void wildcardsMatchWholeNodes() {
    for (String device : List.of("root.a.d", "root.b.d", "root.ab.e")) {
      model.newBatch("w", device, List.of("s0", "s1"), times(0, 1), 0);
    }

    assertThat(model.seriesMatching(EDGE, "root.*.d.s0"))
        .containsExactly("root.a.d.s0", "root.b.d.s0");
    assertThat(model.seriesMatching(EDGE, "root.a.**"))
        .containsExactly("root.a.d.s0", "root.a.d.s1");
    assertThat(model.seriesMatching(EDGE, "root.**.s1")).hasSize(3);
    assertThat(model.seriesMatching(EDGE, "root.*.s1")).isEmpty();
  }

  @Test
  void aPipeSendsHistoryAndNewWritesFromItsStartTime() throws Exception {
    write('a', 0, 3);
    createPipe(1, true);
    write('b', 2, 4);

    rejects(CLOUD, "aabb", "..bb", ".aab");
    sees(CLOUD, ".abb");
  }

  @Test
  void withoutSyncDelOpTheCloudGetsAndKeepsDeletedPoints() throws Exception {
    createPipe(0, false);
    write('a', 0, 2);
    model.deletePoints(SERIES, times(0, 1), true);
    model.dropDatabase(DATABASE);

    sees(EDGE, "");
    rejects(CLOUD, ".a", "");
    sees(CLOUD, "aa");
  }

  @Test
  void aNewPipeSendsNoPointsThatWereDeletedBeforeItEvenIfItIsDroppedEarly() throws Exception {
    write('a', 0, 3);
    model.deletePoints(SERIES, times(0, 2), true);
    write('b', 1, 2);
    createPipe(0, false);
    rejects(CLOUD, "aba", ".aa");

    model.dropPipe();
    rejects(CLOUD, "a..", ".a.");
    sees(CLOUD, ".b.");
  }

  @Test
  void aPipeThatADataNodeHasMissedMaySendPointsThatWereDeletedBeforeIt() throws Exception {
    write('a', 0, 3);
    model.deletePoints(SERIES, times(0, 2), true);
    model.createPipe(new PipeSettings(EVERYTHING, Prefix.NONE, false, false), false);

    rejects(CLOUD, "a..");
    sees(CLOUD, "a.a");
  }

  @Test
  void aNewPipeWithSyncDelOpSendsEarlierDeletions() throws Exception {
    deliver('a', 2, false);
    model.deletePoints(SERIES, times(0, 1), true);
    replacePipe(0, true);

    rejects(CLOUD, "aa");
    sees(CLOUD, ".a");
  }

  @Test
  void aDroppedPipeMayHaveSentAnyPartOfWhatWasInTransit() throws Exception {
    deliver('a', 1, true);
    write('b', 0, 3);
    write('c', 2, 4);
    replacePipe(3, true);

    rejects(CLOUD, ".bbc", "abb.");
    sees(CLOUD, "a.bc");
  }

  @Test
  void aDeletedSeriesLosesThePointsThatAnEarlierPipeSent() throws Exception {
    deliver('a', 1, true);
    replacePipe(1, true);
    model.deleteSeries(SERIES);
    write('b', 1, 2);

    rejects(CLOUD, "ab");
    sees(CLOUD, ".b");
  }

  @Test
  void aDeletionOfPointsIsLimitedToThePipesTimes() throws Exception {
    deliver('a', 2, true);
    replacePipe(1, true);
    model.deletePoints(SERIES, Interval.ALL, true);

    rejects(CLOUD, "..", "aa");
    sees(CLOUD, "a.");
  }

  @Test
  void aNewPipeMustNotRepeatADeletionOverPointsThatItDoesNotSendAgain() throws Exception {
    write('a', 0, 1);
    model.deleteSeries(SERIES);
    deliver('b', 2, true);
    replacePipe(1, true);

    rejects(CLOUD, ".b");
    sees(CLOUD, "bb");
  }

  @Test
  void pointsThatExpireBeforeTheyAreSentMustStillReachTheCloud() throws Exception {
    createPipe(0, true);
    write('a', 0, 1);
    model.setTtl(DATABASE);
    write('b', 1, 2);

    rejects(EDGE, "a.", ".b");
    sees(EDGE, "");
    rejects(CLOUD, "a.", ".b");
    sees(CLOUD, "ab");
  }

  @Test
  void theTtlOfADeviceEndsWithItsDatabaseAndSparesLongerNames() {
    model.setTtl(DEVICE);
    model.unsetTtl(DATABASE);

    assertThat(model.hasTtl(SERIES)).isTrue();
    assertThat(model.hasTtl(DEVICE + "2.s0")).isFalse();
    model.dropDatabase(DATABASE);
    assertThat(model.hasTtl(DEVICE)).isFalse();
  }

  @Test
  void pointsThatExpiredBeforeThePipeMayBeSentAndMayReturnAfterUnsetTtl() throws Exception {
    write('a', 0, 2);
    model.setTtl(DATABASE);
    createPipe(0, true);
    model.unsetTtl(DATABASE);
    write('b', 2, 3);

    sees(CLOUD, ".ab");
    sees(EDGE, "aab");
    sees(EDGE, "..b");
    rejects(EDGE, "aa.");
  }

  @Test
  void aTtlSparesFuturePointsAndEndsWithItsDatabase() throws Exception {
    firstMs = FUTURE_MS - 1;
    write('a', 0, 2);
    model.setTtl(DATABASE);
    rejects(EDGE, "aa", "..");
    sees(EDGE, ".a");

    model.dropDatabase(DATABASE);
    write('b', 0, 1);
    rejects(EDGE, "");
    sees(EDGE, "b");
  }

  @Test
  void editsAtTheCloudStayUntilTheyAreRepaired() throws Exception {
    deliver('a', 2, true);
    model.deleteAtCloud(SERIES, times(0, 1));
    model.writeAtCloud(batch('c', 1, 3));
    rejects(CLOUD, "acc", ".ac", ".c.");
    sees(CLOUD, ".cc");

    model.sendAgain(SERIES);
    rejects(CLOUD, ".ac", "acc", "aa.");
    sees(CLOUD, "aac");
  }

  @Test
  void aPipeCannotDeleteWhatAClientOfTheCloudWrote() throws Exception {
    deliver('a', 4, true);
    model.writeAtCloud(batch('c', 0, 3));
    write('b', 1, 3);
    model.deleteSeries(SERIES);

    rejects(CLOUD, ".cc.", "cbc.", "ccca");
    sees(CLOUD, "cc..");
  }

  @Test
  void onlyAResendMayUndoAnEditAtTheCloudAndItLosesNoPoint() throws Exception {
    deliver('a', 3, true);
    model.deleteAtCloud(SERIES, times(0, 1));
    model.writeAtCloud(batch('c', 1, 2));
    rejects(CLOUD, "aca", ".aa", "aaa");
    model.faultInjected();
    replacePipe(0, true);
    rejects(CLOUD, "..a", ".c.");
    sees(CLOUD, "aca");
  }

  @Test
  void aNewWriteReplacesAnEditUnlessAFaultMakesItPartOfARepeat() throws Exception {
    deliver('a', 1, true);
    model.writeAtCloud(batch('c', 0, 1));
    write('b', 0, 1);
    rejects(CLOUD, "c");
    model.faultInjected();
    rejects(CLOUD, "a");
    sees(CLOUD, "c");
  }

  @Test
  void aSeriesMayBeQuarantinedOnlyIfTheCloudCanStillHaveItsOldType() {
    createPipe(0, true);
    write('a', 0, 1);
    write('b', 0, 1);
    model.newBatch("other", DEVICE, List.of("s1"), times(0, 1), 0);
    model.deleteSeries(SERIES);
    model.changeType(SERIES, TSDataType.TEXT);
    assertThat(model.mayBeQuarantined(SERIES)).isFalse();

    replacePipe(0, false);
    assertThat(model.mayBeQuarantined(SERIES)).isTrue();
    assertThat(model.mayBeQuarantined(DEVICE + ".s1")).isFalse();
  }

  @Test
  void withoutSyncDelOpUnsentValuesOfAReplacedTypeMayBeSkipped() throws Exception {
    createPipe(0, false);
    write('a', 0, 1);
    model.deleteSeries(SERIES);
    model.changeType(SERIES, TSDataType.TEXT);
    write('b', 1, 2);

    assertThat(versions.get('b').valueAt(PAST_MS)).isInstanceOf(String.class);
    rejects(CLOUD, "a.");
    sees(CLOUD, ".b");
  }

  @Test
  void aSelectionLimitsHistoryWritesAndDeletionsToItsTimes() throws Exception {
    deliver('a', 4, true);
    model.dropPipe();
    write('b', 0, 2);
    createPipe(new Selection(List.of("s0", "s1"), List.of("root.*.plain"), times(1, 3)), true);
    write('c', 2, 4);
    rejects(CLOUD, "bbca", "abcc", "aaca");
    sees(CLOUD, "abca");

    model.deletePoints(SERIES, Interval.ALL, true);
    rejects(CLOUD, "a...", "...a");
    sees(CLOUD, "a..a");
  }

  @Test
  void anExcludedSeriesNeverAppearsAtTheCloud() throws Exception {
    write('a', 0, 1);
    createPipe(OTHER_SERIES, true);
    write('b', 1, 2);
    model.sendAgain(SERIES);

    rejects(CLOUD, "a", ".b");
    rejectsSchema(CLOUD, Map.of(SERIES, ""));
    model.compareSchema(CLOUD, Map.of());
  }

  @Test
  void theDeletionOfAnExcludedSeriesIsNotSent() throws Exception {
    deliver('a', 1, true);
    model.dropPipe();
    createPipe(OTHER_SERIES, true);
    model.deleteSeries(SERIES);

    rejects(CLOUD, "");
    sees(CLOUD, "a");
  }

  @Test
  void aNewPrefixGetsAllDataAndTheFormerOneNoChanges() throws Exception {
    deliver('a', 2, true);
    model.writeAtCloud(batch('c', 2, 3));
    model.dropPipe();
    model.createPipe(new PipeSettings(EVERYTHING, new Prefix("root.site"), true, false), true);
    model.deletePoints(SERIES, times(0, 1), true);
    write('b', 3, 4);

    assertThat(model.devicesByLastWrite(CLOUD)).containsExactly("root.site.db.plain", DEVICE);
    rejects(CLOUD, ".ac", "aacb");
    sees(CLOUD, "aac");
    cloudSeries = "root.site.db.plain.s0";
    rejects(CLOUD, "...b", "aa.b", ".acb");
    sees(CLOUD, ".a.b");
  }

  @Test
  void aWiderSelectionSendsOnlyTheAddedHistory() throws Exception {
    write('a', 0, 4);
    createPipe(Selection.ofTimes(times(1, 2)), false);
    model.caughtUp();
    model.writeAtCloud(batch('c', 1, 2));
    model.deletePoints(SERIES, times(3, 4), true);
    model.alterPipe(EVERYTHING);

    rejects(CLOUD, "aaa", ".ca", "ac", "acaa");
    sees(CLOUD, "aca");
  }

  @Test
  void aSeriesThatIsSelectedAgainGetsWhatItMissed() throws Exception {
    deliver('a', 2, true);
    write('b', 2, 3);
    model.alterPipe(OTHER_SERIES);
    model.deletePoints(SERIES, times(0, 1), true);
    write('c', 3, 4);
    rejects(CLOUD, ".a", "aa.c");
    sees(CLOUD, "aa");

    model.alterPipe(EVERYTHING);
    rejects(CLOUD, "aabc", ".a.c");
    sees(CLOUD, ".abc");
  }

  @Test
  void aNarrowerSelectionMayDiscardTheDeletionOfASeries() throws Exception {
    deliver('a', 2, true);
    replacePipe(1, true);
    model.deleteSeries(SERIES);
    model.alterPipe(OTHER_SERIES);

    sees(CLOUD, "aa");
  }

  @Test
  void aSeriesThatIsSelectedForTheFirstTimeNeedNotGetEarlierDeletions() throws Exception {
    deliver('a', 2, true);
    model.dropPipe();
    model.deletePoints(SERIES, Interval.ALL, true);
    createPipe(OTHER_SERIES, true);
    model.alterPipe(EVERYTHING);

    sees(CLOUD, "a.");
  }

  @Test
  void aSeriesThatWasExcludedWhenItsDatabaseWasDeletedMayStayAtTheCloud() throws Exception {
    deliver('a', 1, true);
    model.alterPipe(OTHER_SERIES);
    model.dropDatabase(DATABASE);
    write('b', 0, 1);
    model.deletePoints(SERIES, Interval.ALL, true);
    model.alterPipe(EVERYTHING);

    rejects(CLOUD, "b");
    sees(CLOUD, "a");
  }

  @Test
  void aWaitingDeletionOfADatabaseMayReachASeriesThatIsSelectedLater() throws Exception {
    deliver('a', 1, true);
    model.alterPipe(OTHER_SERIES);
    model.dropDatabase(DATABASE);
    model.alterPipe(EVERYTHING);

    sees(CLOUD, "");
  }

  @Test
  void aSentDeletionOfADatabaseDoesNotReachASeriesThatIsSelectedLater() throws Exception {
    deliver('a', 1, true);
    model.alterPipe(OTHER_SERIES);
    model.dropDatabase(DATABASE);
    model.caughtUp();
    model.alterPipe(EVERYTHING);

    rejects(CLOUD, "");
    sees(CLOUD, "a");
  }

  @Test
  void tagsReachTheCloudOnlyWithSyncProperties() throws Exception {
    deliver('a', 1, true);
    model.setTags(SERIES, "old");
    rejectsSchema(CLOUD, Map.of(SERIES, "old"));
    model.compareSchema(CLOUD, Map.of(SERIES, ""));

    model.dropPipe();
    model.createPipe(new PipeSettings(EVERYTHING, Prefix.NONE, true, true), true);
    rejectsSchema(CLOUD, Map.of(SERIES, ""));
    model.setTags(SERIES, "new");
    for (Side side : Side.values()) {
      rejectsSchema(side, Map.of(SERIES, "old"));
      rejectsSchema(side, Map.of());
      model.compareSchema(side, Map.of(SERIES, "new"));
    }

    model.deleteSeries(SERIES);
    rejectsSchema(EDGE, Map.of(SERIES, "new"));
  }

  private Interval times(int from, int to) {
    return new Interval(firstMs + from, firstMs + to);
  }

  private WriteBatch batch(char name, int from, int to) {
    WriteBatch batch =
        model.newBatch(String.valueOf(name), DEVICE, List.of("s0"), times(from, to), 8);
    versions.put(name, batch.columns().get(0).version());
    return batch;
  }

  private void write(char name, int from, int to) {
    model.write(batch(name, from, to), true);
  }

  /** Writes the first points and lets a new pipe deliver them. */
  private void deliver(char name, int count, boolean syncDeletions) {
    createPipe(0, syncDeletions);
    write(name, 0, count);
    model.caughtUp();
  }

  private void createPipe(int start, boolean syncDeletions) {
    createPipe(Selection.ofTimes(Interval.from(firstMs + start)), syncDeletions);
  }

  private void createPipe(Selection selection, boolean syncDeletions) {
    model.createPipe(new PipeSettings(selection, Prefix.NONE, syncDeletions, false), true);
  }

  private void rejectsSchema(Side side, Map<String, String> tagsByPath) {
    assertThatThrownBy(() -> model.compareSchema(side, tagsByPath))
        .isInstanceOf(ViolationException.class);
  }

  private void replacePipe(int start, boolean syncDeletions) {
    model.dropPipe();
    createPipe(start, syncDeletions);
  }

  private void sees(Side side, String result) throws ViolationException {
    SeriesComparison comparison = model.compare(side, side == EDGE ? SERIES : cloudSeries);
    for (int i = 0; i < result.length(); i++) {
      if (result.charAt(i) != '.') {
        comparison.point(firstMs + i, versions.get(result.charAt(i)).valueAt(firstMs + i));
      }
    }
    comparison.end();
  }

  private void rejects(Side side, String... results) {
    for (String result : results) {
      assertThatThrownBy(() -> sees(side, result), "%s: '%s'", side, result)
          .isInstanceOf(ViolationException.class);
    }
  }
}
