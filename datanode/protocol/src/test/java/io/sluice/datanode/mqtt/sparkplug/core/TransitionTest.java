package io.sluice.datanode.mqtt.sparkplug.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Quality;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransitionTest {
  private static final int DOUBLE = 10;

  private final List<String> stored = new ArrayList<>();
  private final List<String> online = new ArrayList<>();
  private EdgeNode node = EdgeNode.UNKNOWN;
  private Transition.Result last;
  private boolean queued;
  private boolean fixed;
  private boolean full;
  private long nowMs;
  private long sentMs = 1;

  private Transition.Circumstances circumstances() {
    return new Transition.Circumstances(
        queued, fixed, full, nowMs, () -> 99, TimePrecision.MILLISECOND);
  }

  /** Returns the topic of a message such as NDATA or DDATA/pump. */
  private static SparkplugTopic topic(String type) {
    return SparkplugTopic.parse(type.replaceFirst("\\w+", "spBv1.0/g/$0/n")).orElseThrow();
  }

  private void receive(String type, int seq, Metric... metrics) {
    SparkplugPayload payload = new SparkplugPayload(sentMs, seq, List.of(metrics), null);
    apply(Reordering.apply(node, new Reordering.Received(topic(type), payload, circumstances())));
  }

  private void apply(Transition.Result result) {
    last = result;
    node = result.node();
    for (Point point : result.points()) {
      String name = point.device().isEmpty() ? point.name() : point.device() + "/" + point.name();
      if (!name.endsWith("@quality")) {
        (name.endsWith("@online") ? online : stored).add(name + "=" + point.value());
      }
    }
  }

  /** Defines the aliases 1, 2 and so on. */
  private static Metric[] aliases(String... names) {
    return IntStream.range(0, names.length)
        .mapToObj(i -> new Metric(i + 1L, names[i], "", DOUBLE, 1, Quality.BAD, null, true, false))
        .toArray(Metric[]::new);
  }

  private static Metric value(long alias, double value) {
    return new Metric(alias, null, "", 0, 1, Quality.GOOD, value, true, false);
  }

  private static Metric bdSeq(long number) {
    return new Metric(null, "bdSeq", "", 4, 1, Quality.GOOD, number, true, false);
  }

  private void pass(long ms) {
    nowMs += ms;
    apply(Transition.ofSilence(node, circumstances()));
  }

  private Status status() {
    return node.position().status();
  }

  @Test
  void aliasesAreResolvedAcrossTheWrapOfTheSequence() {
    receive("NBIRTH", 254, aliases("a"));
    receive("DBIRTH/d", 255, aliases("b"));
    receive("NDATA", 0, value(1, 1));
    receive("DDATA/d", 1, value(1, 2));

    assertThat(stored).containsExactly("a=1.0", "d/b=2.0");
    assertThat(status()).isEqualTo(Status.SYNCHRONIZED);
  }

  @Test
  void afterAGapValuesWaitForABirthThatAgrees() {
    receive("NBIRTH", 0, aliases("a"));
    receive("DBIRTH/d", 1, aliases("b"));
    receive(
        "DDATA/d",
        5,
        value(1, 1),
        new Metric(null, "c", "", 0, 1, Quality.GOOD, true, true, false));

    assertThat(stored).containsExactly("d/c=true");
    assertThat(status()).isEqualTo(Status.NEEDS_BIRTH);
    assertThat(node.needsBirth(nowMs, fixed)).isFalse();
    pass(Reordering.WAIT_MS);
    assertThat(node.needsBirth(nowMs, fixed)).isTrue();
    assertThat(last.notice()).contains("5 follows 1");

    receive("NBIRTH", 0, aliases("a"));
    assertThat(node.held()).hasSize(1);
    receive("DBIRTH/d", 1, aliases("b", "added"));

    assertThat(stored).containsExactly("d/c=true", "d/b=1.0");
    assertThat(node.held()).isEmpty();
    assertThat(status()).isEqualTo(Status.SYNCHRONIZED);
  }

  @Test
  void afterAGapAnIntegerIsNotCutToItsFormerWidth() {
    receive("NBIRTH", 0, new Metric(null, "count", "", 2, 1, Quality.BAD, null, true, false));
    receive("NDATA", 5, new Metric(null, "count", "", 0, 1, Quality.GOOD, 40_000, true, false));
    assertThat(stored).isEmpty();

    receive("NBIRTH", 0, new Metric(null, "count", "", 3, 1, Quality.BAD, null, true, false));
    assertThat(stored).containsExactly("@unresolved/count=40000");
  }

  @Test
  void ifAnyAliasHasMovedNoHeldValueGetsAName() {
    receive("NBIRTH", 0, aliases("a", "b", "c"));
    node = node.reconnected(true, nowMs);
    receive("NDATA", 1, value(1, 1), value(3, 3));
    receive("NBIRTH", 0, aliases("b", "a", "c"));

    assertThat(stored).containsExactly("@unresolved/1=1.0", "@unresolved/3=3.0");
    assertThat(last.unresolved()).isEqualTo(2);
  }

  @Test
  void onlyAResumedSessionWithQos1KeepsTheAliases() {
    queued = true;
    receive("NBIRTH", 0, aliases("a"));

    assertThat(node.reconnected(true, nowMs).confirmed()).isNotEmpty();
    assertThat(node.reconnected(false, nowMs).confirmed()).isEmpty();
    queued = false;
    receive("NDATA", 1);
    assertThat(node.reconnected(true, nowMs).confirmed()).isEmpty();
  }

  @Test
  void aFirstBirthNamesOnlyRecentValuesOfItsSession() {
    receive("NDATA", 7, value(1, 1));
    sentMs += Transition.BIRTH_DISTANCE_MS_MAX + 1;
    receive("NDATA", 8, value(1, 2));
    receive("NDEATH", -1);
    receive("NDATA", 9, value(1, 3));
    receive("NBIRTH", 0, aliases("a"));
    receive("DDATA/d", 1, value(1, 4));
    sentMs += Transition.BIRTH_DISTANCE_MS_MAX + 1;
    receive("DBIRTH/d", 2, aliases("b"));

    assertThat(stored)
        .containsExactly("@unresolved/1=1.0", "@unresolved/1=2.0", "a=3.0", "d/@unresolved/1=4.0");
  }

  @Test
  void anUnknownAliasDelaysNoOtherValue() {
    receive("NBIRTH", 0, aliases("a"));
    receive("NDATA", 1, value(9, 1), value(1, 2));
    receive("NDATA", 2, value(1, 3));

    assertThat(stored).containsExactly("a=2.0", "a=3.0");
    assertThat(status()).isEqualTo(Status.NEEDS_BIRTH);
  }

  @Test
  void valuesThatCannotWaitAreStoredByAlias() {
    receive("NDATA", 1, value(1, 1));
    nowMs += Transition.HOLD_MS_MAX + 1;
    receive(
        "NDATA",
        2,
        Collections.nCopies(Transition.HELD_VALUES_MAX, value(2, 2)).toArray(Metric[]::new));
    receive("NDATA", 3, value(3, 3));

    assertThat(stored).containsExactly("@unresolved/1=1.0", "@unresolved/3=3.0");
    assertThat(node.held()).hasSize(Transition.HELD_VALUES_MAX);
  }

  @Test
  void aBirthThatDoesNotFitEndsThePreviousOne() {
    receive("NBIRTH", 0);
    receive("DBIRTH/d", 1, aliases("a"));
    full = true;
    receive("DBIRTH/d", 2, aliases("b", "a"));
    assertThat(last.problem()).contains("SLUICE_HEAP");
    receive("DDATA/d", 3, value(1, 1));

    assertThat(stored).containsExactly("d/@unresolved/1=1.0");
  }

  @Test
  void fixedAliasesNeedNoConfirmation() {
    fixed = true;
    receive("NBIRTH", 0, aliases("a"));
    node = node.reconnected(false, nowMs);
    receive("NDATA", 9, value(1, 1));

    assertThat(stored).containsExactly("a=1.0");
  }

  @Test
  void unreadableDataLosesNothingElseButAnUnreadableBirthEndsTheAliases() {
    receive("NBIRTH", 0, aliases("a"));
    apply(Transition.ofUnreadable(node, topic("NDATA"), "bad", circumstances()));
    receive("NDATA", 2, value(1, 1));
    apply(Transition.ofUnreadable(node, topic("NBIRTH"), "bad", circumstances()));
    receive("NDATA", 3, value(1, 2));

    assertThat(stored).containsExactly("a=1.0");
    assertThat(node.held()).hasSize(1);
  }

  @Test
  void aDeathCountsOnlyForItsOwnBirth() {
    receive("NBIRTH", 0, bdSeq(5));
    receive("DBIRTH/d", 1, aliases("a"));
    receive("NDEATH", -1, bdSeq(4));
    receive("DDEATH/d", 2);
    receive("DDATA/d", 3, value(1, 1));
    receive("NDEATH", -1, bdSeq(5));

    assertThat(online)
        .containsExactly(
            "@online=true",
            "d/@online=true",
            "d/@online=false",
            "@online=false",
            "d/@online=false");
    assertThat(stored).isEmpty();
    assertThat(status()).isEqualTo(Status.DEAD);
  }

  @Test
  void everyOrderOfASessionGivesTheSameValuesAndStates() {
    List<Runnable> session =
        List.of(
            () -> receive("NBIRTH", 0, aliases("a")),
            () -> receive("DBIRTH/d", 1, aliases("b")),
            () -> receive("DDATA/d", 2, value(1, 2)),
            () -> receive("NDATA", 3, value(1, 3)),
            () -> receive("DDATA/d", 4, value(1, 4)),
            () -> receive("DDEATH/d", 5));
    for (int seed = 0; seed < 300; seed++) {
      node = EdgeNode.UNKNOWN;
      receive("NBIRTH", 100, aliases("a"));
      stored.clear();
      List<Integer> order = new ArrayList<>(List.of(0, 1, 2, 3, 4, 5));
      Collections.shuffle(order, new Random(seed));
      for (int next : order) {
        sentMs = next;
        session.get(next).run();
        assertThat(node.needsBirth(nowMs, fixed)).as("%s", order).isFalse();
      }
      assertThat(stored).as("%s", order).contains("d/b=2.0", "a=3.0", "d/b=4.0");
      assertThat(online)
          .filteredOn(state -> state.startsWith("d/"))
          .last()
          .isEqualTo("d/@online=false");
      assertThat(node.isWaiting()).isFalse();
    }
  }

  @Test
  void theNumbersOfASessionWhoseBirthIsLostFillNoGap() {
    receive("NBIRTH", 0, aliases("a"));
    receive("NDATA", 1);
    receive("NDATA", 1, value(1, 1));
    receive("NDATA", 2, value(1, 2));
    assertThat(stored).isEmpty();
  }

  @Test
  void aMetricThatARebirthOmitsBecomesStale() {
    receive("NBIRTH", 0, aliases("bar", "flow"));
    receive("NBIRTH", 0, aliases("pressure", "flow"));
    assertThat(last.points())
        .filteredOn(point -> point.value().equals(Quality.STALE))
        .extracting(Point::name)
        .containsExactly("bar@quality");
  }

  @Test
  void onlyADeviceThatIsMissingFromARebirthGoesOffline() {
    receive("NBIRTH", 0, bdSeq(0));
    receive("DBIRTH/gone", 1);
    receive("DBIRTH/stays", 2);
    receive("NBIRTH", 0, bdSeq(1));
    receive("DBIRTH/stays", 1);
    receive("NDEATH", -1, bdSeq(0));
    online.clear();
    pass(Presence.ANSWER_WAIT_MS);
    assertThat(online).containsExactly("gone/@online=false");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeThatStaysSilentAfterAnOutageOrAStrangeWillIsOfflineUntilItSpeaks(boolean outage) {
    receive("NBIRTH", 0, bdSeq(1));
    receive("DBIRTH/d", 1);
    online.clear();
    if (outage) {
      node = node.reconnected(false, nowMs);
    } else {
      receive("NDEATH", -1, bdSeq(0));
      assertThat(last.notice()).contains("bdSeq 0");
    }
    pass(Presence.ANSWER_WAIT_MS - 1);
    assertThat(node.needsBirth(nowMs, fixed)).isTrue();
    assertThat(online).isEmpty();
    pass(1);
    receive("DDATA/d", 2);
    assertThat(online)
        .containsExactly("@online=false", "d/@online=false", "@online=true", "d/@online=true");
  }

  @ParameterizedTest
  @CsvSource({"false, 1, a=1.0", "true, 9, a=1.0", "false, 9, @unresolved/1=1.0"})
  void aBirthWithoutNamesKeepsThoseThatAreCertain(boolean fixedAliases, int seq, String expected) {
    fixed = fixedAliases;
    receive("NBIRTH", 0, aliases("a"));
    receive("NDATA", seq);
    pass(Reordering.WAIT_MS);
    assertThat(node.needsBirth(nowMs, /* fixedAliases= */ true)).isFalse();
    receive("NBIRTH", 0, value(1, 1));
    assertThat(stored).containsExactly(expected);
  }

  @Test
  void noValueIsReorderedAcrossABirthThatMovesItsAlias() {
    receive("NBIRTH", 0);
    receive("DBIRTH/d", 1, aliases("v"));
    receive("NBIRTH", 0);
    receive("DDATA/d", 2, value(1, 2));
    receive("DBIRTH/d", 1, aliases("w", "v"));
    assertThat(stored).containsExactly("d/@unresolved/1=2.0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void messagesThatAWillHasOvertakenAreStoredButReviveNothing(boolean fixedAliases) {
    fixed = fixedAliases;
    receive("NBIRTH", 0);
    receive("DBIRTH/d", 1, aliases("v"));
    online.clear();
    receive("NDEATH", -1);
    receive("DDATA/d", 2, value(1, 2));
    receive("DBIRTH/e", 3);
    pass(Presence.ANSWER_WAIT_MS);
    assertThat(stored).containsExactly("d/v=2.0");
    assertThat(online).noneMatch(state -> state.endsWith("true"));

    receive("DDATA/d", 4);
    assertThat(online).endsWith("@online=true", "d/@online=true");
  }

  @Test
  void aLateMessageOfADeadDeviceDoesNotReviveIt() {
    receive("NBIRTH", 0);
    receive("DBIRTH/d", 1);
    receive("DDEATH/d", 3);
    pass(Reordering.WAIT_MS);
    receive("DDATA/d", 2);
    assertThat(online).endsWith("d/@online=false");
  }

  @Test
  void afterALostMessageOnlyTheSilentDevicesGoOffline() {
    receive("NBIRTH", 0);
    receive("DBIRTH/gone", 1);
    receive("DBIRTH/stays", 2);
    online.clear();
    receive("DDATA/stays", 4);
    pass(Presence.ANSWER_WAIT_MS);
    assertThat(online).containsExactly("gone/@online=false");
  }

  @Test
  void anAliasWithTwoNamesIsUndefined() {
    receive("NBIRTH", 0, aliases("a")[0], aliases("b")[0]);
    assertThat(last.problem()).isEqualTo("the metrics a and b have the same alias");
    receive("NDATA", 1, value(1, 1));

    assertThat(stored).isEmpty();
  }

  @Test
  void repeatedRebirthRequestsBecomeRarer() {
    RebirthSchedule schedule = new RebirthSchedule();

    assertThat(IntStream.range(0, 1_200).filter(s -> schedule.tryRequest("n", s * 1_000L)))
        .containsExactly(0, 2, 6, 14, 30, 62, 126, 254, 510, 810, 1_110);
    assertThat(IntStream.range(2_000, 2_003).filter(s -> schedule.tryRequest("n", s * 1_000L)))
        .containsExactly(2_000, 2_002);
  }
}
