package io.sluice.datanode.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is known about plain MQTT values when a regular series stops. */
class PausesTest extends OutageFixture {
  private Peer source(boolean viaBroker) throws Exception {
    if (viaBroker) {
      subscribe();
    }
    return viaBroker ? broker(false) : connect(clean());
  }

  /** Publishes a value of {@code p/d/x} in each second of a range. */
  private void run(Peer peer, int from, int to, IntToDoubleFunction values) throws Exception {
    for (int second = from; second < to; second++) {
      at(second);
      peer.publish("p/d/x", "" + values.applyAsDouble(second));
    }
  }

  private static double noisy(int second) {
    return second % 2 == 0 ? 49 : 51;
  }

  /** Returns aggregates of {@code root.p.d} in three windows of 100 seconds. */
  private List<String> windows(String columns) throws Exception {
    return rows(
        "SELECT %s FROM root.p.d GROUP BY ([%d, %d), 100s)"
            .formatted(columns, NOW_MS, NOW_MS + 300_000));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theMeanOfANoisyValueThatMayHaveRestedIsUnknown(boolean viaBroker) throws Exception {
    Peer peer = source(viaBroker);
    run(peer, 0, 121, second -> second == 120 ? 0 : noisy(second));
    run(peer, 180, 300, PausesTest::noisy);
    at(300);

    assertThat(windows("round(avg(x), 1), count(x)"))
        .containsExactly("50.0 100", "- 41", "50.0 100");
    assertThat(rows("SHOW SAMPLING root.p.d.x"))
        .containsExactly("root.p.d.x unclear 1s automatic true");

    rows("ALTER TIMESERIES root.p.d.x SET SAMPLING ON CHANGE");
    assertThat(windows("avg(x)")).containsExactly("50.0", "20.0", "50.0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOutageOfAPeriodicValueIsNeverFilled(boolean viaBroker) throws Exception {
    Peer peer = source(viaBroker);
    run(peer, 0, 120, second -> second);
    assertThat(held("d.x")).isNotEmpty();
    run(peer, 180, 300, second -> second);
    at(300);

    assertThat(windows("coverage(x)")).containsExactly("1.0", "0.49", "1.0");
    assertThat(held("d.x")).contains("119=119.0 129=- 180=180.0");
  }

  @ParameterizedTest
  @CsvSource({"300, sampled, 149.5", "330, unclear, -"})
  void aRepetitionAtTheUsualIntervalShowsThatASeriesIsSampled(
      int repeatedAt, String sampling, String mean) throws Exception {
    Peer peer = source(true);
    run(peer, 0, 120, second -> second);
    run(peer, 180, 300, second -> second);
    assertThat(windows("round(avg(x), 1)")).containsExactly("49.5", "-", "249.5");

    run(peer, repeatedAt, repeatedAt + 1, second -> 299);
    at(400);

    assertThat(rows("SHOW SAMPLING root.p.d.x"))
        .containsExactly("root.p.d.x " + sampling + " 1s automatic true");
    assertThat(windows("round(avg(x), 1)")).containsExactly("49.5", mean, "249.5");
  }

  @ParameterizedTest
  @CsvSource({"true, unclear, -", "false, sampled, 100.0"})
  void aValueThatAccompaniesANoisyOneIsUnclearToo(boolean together, String sampling, String mean)
      throws Exception {
    Peer peer = source(true);
    for (int second = 0; second < 300; second += second == 120 ? 60 : 1) {
      at(second);
      String rpm = "'rpm':" + (second == 120 && together ? 0 : 100);
      String x = "'x':" + noisy(second);
      if (together) {
        peer.publish("p/d", "{" + rpm + "," + x + "}");
      } else {
        peer.publish("p/d", "{" + rpm + "}");
        nowMs.addAndGet(5);
        peer.publish("p/d", "{" + x + "}");
      }
    }
    at(300);

    assertThat(windows("avg(rpm)")).containsExactly("100.0", mean, "100.0");
    assertThat(rows("SHOW SAMPLING root.p.d.rpm"))
        .containsExactly("root.p.d.rpm " + sampling + " 1s automatic true");

    peer.publish("p/d", "{'rpm':100,'x':51}");
    at(301);
    assertThat(rows("SHOW SAMPLING root.p.d.*")).allMatch(row -> row.contains(" sampled "));
  }

  /** One of x and y changes in each message, until the machine rests for a minute. */
  @ParameterizedTest
  @ValueSource(strings = {"{'rpm':%d,'x':%d,'y':%d}", "{'rpm':%d,'motor':{'x':%d,'y':%d}}"})
  void onlyAMessageWithoutAnyChangeShowsThatItsValuesAreSampled(String message) throws Exception {
    Peer peer = source(true);
    for (int second = 0; second < 300; second += second == 120 ? 60 : 1) {
      at(second);
      peer.publish("p/d", message.formatted(second == 120 ? 0 : 100, second / 2, (second + 1) / 2));
    }
    at(300);

    assertThat(windows("avg(rpm)")).containsExactly("100.0", "-", "100.0");
    assertThat(rows("SHOW SAMPLING root.p.d.**"))
        .hasSize(3)
        .allMatch(row -> row.contains(" unclear "));

    peer.publish("p/d", message.formatted(100, 149, 150));
    at(301);
    assertThat(rows("SHOW SAMPLING root.p.d.**")).allMatch(row -> row.contains(" sampled "));
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "true, 0", "false, 0"})
  void aDeviceHasFailedIfItsPeriodicValueStops(boolean viaBroker, int step) throws Exception {
    Peer peer = source(viaBroker);
    peer.publish("p", "{'d':{'running':true},'d2':{'running':true}}");
    run(peer, 0, 30, second -> step * second);
    at(36);
    peer.publish("p/d3/running", "true");
    at(38);
    assertThat(marks()).isEmpty();
    at(40);
    assertThat(held("d.running")).isEqualTo("0=true 29=-");

    run(peer, 100, 102, second -> step * second);

    assertThat(held("d.running")).isEqualTo("0=true 29=-");
    assertThat(held("d2.running")).isEqualTo("0=true");
    assertThat(marks())
        .containsExactly(step == 0 ? "root.p.d.@quality" : "root.p.d.running@quality");
  }

  @ParameterizedTest
  @CsvSource({"'', d, 0=true 1140=-", "sensor, other, 0=true 1140=-", "'', other, 0=true"})
  void visitsBelongTogetherByTheirDeviceOrTheirClientId(String id, String device, String expected)
      throws Exception {
    connect(clean()).publish("p/d/connected", "1");
    for (int minute = -1; minute < 20; minute++) {
      at(Math.max(0, 60 * minute));
      Peer peer = connect(clean().clientId(id));
      peer.publish(minute < 0 ? "p/" + device + "/open" : "p/d/x", minute < 0 ? "true" : "21");
      close(peer);
    }
    at(1_280);
    assertThat(marks()).isEmpty();
    at(1_300);

    assertThat(held(device + ".open")).isEqualTo(expected);
    assertThat(held("d.connected")).isEqualTo("0=1.0");
  }

  @ParameterizedTest
  @CsvSource({"1, 0=70.0", "0, 0=70.0 29=-"})
  void anUnclearValueThatStopsTogetherWithAChangeOfStateIsNoFailure(int step, String expected)
      throws Exception {
    Peer peer = source(true);
    peer.publish("p/d", "{'setpoint':70,'running':true}");
    run(peer, 0, 30, second -> step * second);
    peer.publish("p/d/running", "false");
    at(100);

    assertThat(held("d.setpoint")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"30, 100, 0=true", "60, 100, 0=true 29=-", "60, 0, 0=true 29=-"})
  void theTimestampsOfDelayedReadingsDecide(int resumed, int arrival, String expected)
      throws Exception {
    Peer peer = source(true);
    peer.publish("p/d/running", "true");
    for (int second = 0; second < 30; second++) {
      peer.publish("p/d", dated(second, "'x':21"));
    }
    at(arrival);
    peer.publish("p/d", dated(resumed, "'x':21"));
    at(arrival + 1);
    nowMs.set(NOW_MS + 200_000);

    assertThat(held("d.running")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"true, 0=70.0 32=- 1009=70.0", "false, 0=70.0 29=-"})
  void aSessionContinuesAfterATimeoutUnlessItsPeriodicValueStaysAway(
      boolean returns, String expected) throws Exception {
    Peer before = connect(persistent());
    before.publish("p/d/setpoint", "70");
    run(before, 0, 30, second -> 21);
    at(32);
    before.packets().send(MqttMessage.PINGREQ);
    before.packets().expect(MqttMessageType.PINGRESP);
    at(50);
    assertThat(marks()).isNotEmpty();
    at(1_000);
    Peer after = connect(persistent());
    if (returns) {
      run(after, 1_001, 1_015, second -> 21);
    }
    at(1_015);
    at(1_016);

    assertThat(held("d.setpoint")).isEqualTo(expected);
  }
}
