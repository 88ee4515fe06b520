package io.sluice.datanode.pipe.history;

import static io.sluice.datanode.pipe.history.Site.DAY;
import static io.sluice.datanode.pipe.history.Site.HOUR;
import static io.sluice.datanode.pipe.history.Site.MINUTE;
import static io.sluice.datanode.pipe.history.Site.SECOND;
import static io.sluice.sync.sender.sim.LinkProfile.MOBILE;
import static io.sluice.sync.sender.sim.LinkProfile.MODEM;
import static io.sluice.sync.sender.sim.LinkProfile.SATELLITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.sender.sim.LinkProfile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks each of the five rules of ADR 92 under the conditions that strain it most. */
@Tag("pipes")
class LinkRulesSimulationTest extends SiteCases {

  private static Optional<Certificates> tls;

  /** The ways in which much data becomes due at once. */
  enum Transfer {
    WRITE,
    REPAIR,
    ALTER,
    FILE
  }

  @BeforeAll
  static void issueCertificates() throws Exception {
    tls = Optional.of(Certificates.create(folder));
  }

  private void open(LinkProfile link, String sink) throws IOException {
    open(link, sink, tls);
  }

  static Stream<Arguments> links() {
    return combinations(
        List.of(
            MODEM,
            MODEM.withOneQueue(),
            MODEM.resetAfter(40 * SECOND),
            MOBILE.resetAfter(8 * SECOND),
            SATELLITE,
            SATELLITE.resetAfter(45 * SECOND),
            new LinkProfile(8_000, 10 * SECOND, 0, true)),
        List.of(5, 1));
  }

  @ParameterizedTest
  @MethodSource("links")
  @Tag("essential")
  void everySettingDeliversWhereTheDefaultDoes(LinkProfile link, int databases) throws Exception {
    long limitMs = HOUR;
    for (String sink : List.of(IN_ORDER, LIVE, PRIORITY, BOTH)) {
      open(link, sink);
      devices(databases).forEach(device -> plant.noise(device, 30_000 / databases));
      plant.noise(ALARM, 10);
      site.edge.flush();
      pipe.start();
      long tookMs = site.deliver(limitMs);

      limitMs = sink.equals(IN_ORDER) ? 3 * tookMs + MINUTE : limitMs;
    }
  }

  static Stream<Arguments> transfers() {
    return combinations(List.of(Transfer.values()), List.of(IN_ORDER, LIVE, PRIORITY));
  }

  @ParameterizedTest
  @MethodSource("transfers")
  void aTransferContinuesWithTheNextBudget(Transfer transfer, String sink) throws Exception {
    open(new LinkProfile(100_000, 100, 0, true), sink);
    pipe.heartbeatEvery(3_600);
    Runnable begin = prepare(transfer);
    pipe.alterSink("byte_budget=200kB/day");
    begin.run();
    site.loop.every(12 * HOUR, () -> plant.noise(ALARM, 1));
    assertThat(site.cost(DAY - HOUR)).as("the cost of the first day").isBetween(195_000L, 240_000L);
    site.deliver(DAY + 2 * HOUR);
  }

  @ParameterizedTest
  @MethodSource("transfers")
  @Tag("essential")
  void aTransferContinuesAfterResetsAndPauses(Transfer transfer, String sink) throws Exception {
    open(MOBILE.resetAfter(15 * SECOND), sink);
    prepare(transfer).run();
    long before = pipe.receiver.contentBytes();
    for (int pause = 0; pause < 2; pause++) {
      site.loop.run(20 * SECOND);
      pipe.alterSink("rate_schedule=daily 00-24 pause");
      plant.noise("root.db0.door", 1);
      site.loop.run(MINUTE);
      pipe.alterSink("rate_schedule=");
    }
    site.deliver(10 * MINUTE);
    assertThat(pipe.receiver.contentBytes() - before).isLessThan(530_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {LIVE, PRIORITY, BOTH + " & byte_budget=100kB/day"})
  void aLargeValueContinuesAfterNewRowsHaveOvertakenIt(String sink) throws Exception {
    open(MOBILE.resetAfter(10 * SECOND), sink, Optional.empty());
    pipe.heartbeatEvery(3_600);
    byte[] photo = new byte[150_000];
    new Random(1).nextBytes(photo);
    var camera = new SeriesKey("root.db0.camera", "photo");
    plant.noise("root.db0.boiler", 10);
    site.edge
        .region(OVEN)
        .apply(
            new LogEntry.InsertRows(
                List.of(
                    new LogEntry.Row(
                        camera.device(),
                        false,
                        1,
                        List.of(Writes.spec("photo", TSDataType.BLOB)),
                        List.of(new Binary(photo))))));
    site.edge.flush();
    pipe.start();
    for (int turn = 0; turn < 4; turn++) {
      site.loop.run(9 * SECOND);
      pipe.stop();
      pipe.link.reset();
      plant.noise(OVEN, 6_000);
      site.edge.flush();
      site.loop.run(turn == 1 && pipe.usedUp() ? DAY : SECOND);
      pipe.start();
    }
    assertThat(site.cloud.read(camera, TimeRange.ALL)).containsEntry(1L, new Binary(photo));
    pipe.alterSink("byte_budget=");
    site.deliver(10 * MINUTE);
  }

  /** Starts the pipe, and returns what makes 480 kB due. */
  private Runnable prepare(Transfer transfer) {
    pipe.select(
        "root.*.alarm.*",
        "root.*.door.*",
        transfer == Transfer.ALTER ? "root.none.**" : OVEN + ".*");
    plant.noise(ALARM, 1);
    Runnable write = () -> plant.noise(OVEN, 60_000);
    if (transfer == Transfer.ALTER || transfer == Transfer.REPAIR) {
      write.run();
    }
    site.edge.flush();
    pipe.start();
    site.await("the start", HOUR, pipe::caughtUp);
    return switch (transfer) {
      case FILE ->
          () -> {
            write.run();
            site.edge.flush();
          };
      case WRITE -> write;
      case ALTER -> () -> pipe.select("root.**");
      case REPAIR ->
          () -> {
            Site.clear(site.cloud, OVEN);
            pipe.repair(OVEN);
          };
    };
  }

  @ParameterizedTest
  @MethodSource("settings")
  @Tag("essential")
  void aUsedUpBudgetCostsOnlyHeartbeats(String sink) throws Exception {
    open(MOBILE, sink + " & byte_budget=50kB/month");
    devices(5).forEach(device -> plant.noise(device, 10_000));
    pipe.start();
    Runnable stop =
        site.loop.every(SECOND, () -> devices(5).forEach(device -> plant.noise(device, 1)));
    site.loop.every(10 * MINUTE, site.edge::flush);
    site.loop.run(2 * MINUTE);
    int connections = pipe.link.connections();
    assertThat(site.cost(HOUR)).isLessThan(120 * 300);
    assertThat(pipe.link.connections()).isEqualTo(connections);
    if (sink.contains(PRIORITY)) {
      site.expectWithin(5 * SECOND, plant.noise(ALARM, 1));
      assertThat(site.cost(10 * MINUTE)).isLessThan(20_000);
    }
    assertThat(pipe.budget().orElseThrow().usedBytes() - pipe.link.bytes())
        .isBetween(-5_000L, 5_000L);
    stop.run();
    pipe.alterSink("byte_budget=");
    site.deliver(HOUR);
  }

  @ParameterizedTest
  @MethodSource("settings")
  void aBadCertificateCostsLittleWithManyDatabases(String sink) throws Exception {
    open(MOBILE, sink.equals(BOTH) ? BOTH + " & byte_budget=10kB/day" : sink);
    devices(5).forEach(device -> plant.noise(device, 1));
    Plant.Write alarm = plant.noise(ALARM, 1);
    pipe.trustCertificate(false);
    pipe.start();
    assertThat(site.cost(HOUR)).isLessThan(700_000);
    assertThat(site.cost(2 * HOUR)).isLessThan(170_000);
    pipe.trustCertificate(true);
    site.await("the alarm", 10 * MINUTE, () -> plant.hasArrived(alarm, site.cloud));
  }

  @ParameterizedTest
  @MethodSource("settings")
  @Tag("essential")
  void bytesThatAnOutageDiscardsAreNotCharged(String sink) throws Exception {
    open(MOBILE, sink + " & byte_budget=1GB/day");
    pipe.start();
    Runnable stop = site.loop.every(SECOND, () -> plant.noise(OVEN, 100));
    for (int outage = 0; outage < 5; outage++) {
      site.loop.run(MINUTE);
      pipe.link.goDown();
      site.loop.run(3 * MINUTE);
      pipe.link.comeUp();
    }
    stop.run();
    site.deliver(HOUR);
    assertThat(pipe.budget().orElseThrow().usedBytes() - pipe.link.bytes())
        .isBetween(-20_000L, 20_000L);
  }

  @ParameterizedTest
  @CsvSource({"1, true, false", "5, true, false", "5, false, false", "1, true, true"})
  void newRowsOvertakeABacklogThatFillsTheLink(int databases, boolean fair, boolean deadband)
      throws Exception {
    open(fair ? MOBILE : MOBILE.withOneQueue(), LIVE);
    if (deadband) {
      var sdt =
          new SeriesProperties(null, Map.of(), Map.of(), Map.of("loss", "sdt", "compdev", "1"));
      site.edge
          .region(OVEN)
          .apply(
              new LogEntry.CreateSeries(
                  List.of(Writes.series("root.db0.tank", "level", TSDataType.INT64).with(sdt)),
                  false));
      site.loop.every(
          10 * SECOND,
          () ->
              site.edge
                  .region(OVEN)
                  .apply(Writes.row("root.db0.tank", "level", pipe.epochMs(), 1)));
    }
    pipe.start();
    long backAtMs = 3 * MINUTE;
    Runnable stop =
        site.loop.every(
            SECOND,
            () -> {
              for (String device : devices(databases)) {
                Plant.Write row = plant.readings(device, 1_000 / databases);
                // The first rows also wait for the handshakes.
                long sinceMs = row.atMs() - backAtMs;
                if (sinceMs > 0) {
                  site.expectWithin(Math.max(5 * SECOND, 10 * SECOND - sinceMs), row);
                }
              }
            });
    site.loop.run(10 * SECOND);
    pipe.link.goDown();
    site.loop.run(MINUTE);
    devices(databases).forEach(device -> plant.noise(device + "2", 50_000 / databases));
    site.loop.run(backAtMs - site.loop.nowMs());
    pipe.link.comeUp();
    assertThat(site.cost(MINUTE)).isGreaterThan(60 * MOBILE.bytesPerSecond() * 85 / 100);
    stop.run();
    site.deliver(10 * MINUTE);
  }

  static Stream<Arguments> urgentSettings() {
    return combinations(List.of(Transfer.values()), List.of(LIVE, PRIORITY, BOTH));
  }

  @ParameterizedTest
  @MethodSource("urgentSettings")
  @Tag("essential")
  void anAlarmWaitsForNoTransfer(Transfer transfer, String sink) throws Exception {
    open(MOBILE.withOneQueue(), sink);
    prepare(transfer).run();
    for (int second = 0; second < 70; second++) {
      site.loop.run(SECOND);
      site.expectWithin(5 * SECOND, plant.noise(ALARM, 1));
    }
    site.loop.run(5 * SECOND);
    site.deliver(MINUTE);
  }

  @ParameterizedTest
  @ValueSource(strings = {LIVE, PRIORITY, BOTH})
  @Tag("essential")
  void anAlarmWaitsForNoSeriesOfWrites(String sink) throws Exception {
    open(MOBILE.withOneQueue(), sink);
    pipe.start();
    for (int second = 0; second < 120; second++) {
      Plant.Write alarm = plant.noise(ALARM, 1);
      // Without a priority, the alarm of that second is no more urgent than the writes.
      if (second >= 10 && (second != 20 || sink.contains(PRIORITY))) {
        site.expectWithin(5 * SECOND, alarm);
      }
      for (int write = 0; write < 20 && second == 20; write++) {
        devices(3).forEach(device -> plant.noise(device, 1_000));
      }
      site.loop.run(SECOND);
    }
    site.loop.run(5 * SECOND);
    site.deliver(MINUTE);
  }

  @ParameterizedTest
  @ValueSource(strings = {LIVE, PRIORITY})
  @Tag("essential")
  void anIdleDatabaseConnectsInTimeForItsAlarm(String sink) throws Exception {
    open(MOBILE.withOneQueue(), sink);
    List<String> alarms =
        IntStream.range(1, 7).mapToObj(number -> "root.db" + number + ".alarm").toList();
    alarms.forEach(device -> plant.noise(device, 1));
    Runnable begin = prepare(Transfer.WRITE);
    site.loop.run(2 * MINUTE);
    begin.run();
    for (String device : alarms) {
      site.loop.run(3_300);
      Plant.Write alarm = plant.noise(device, 1);
      site.await("rule 4: " + device, 5 * SECOND, () -> plant.hasArrived(alarm, site.cloud));
    }
  }

  static Stream<Arguments> lateAlarms() {
    return combinations(
        List.of("root.db0.trip", "root.other.trip"), List.of(IN_ORDER, LIVE, PRIORITY));
  }

  @ParameterizedTest
  @MethodSource("lateAlarms")
  @Tag("essential")
  void aChangedPriorityAppliesToTheBacklogOfAllDatabases(String device, String sink)
      throws Exception {
    open(MOBILE, sink);
    devices(4).forEach(bulk -> plant.noise(bulk, 20_000));
    Plant.Write trips = plant.noise(device, 10_000);
    site.edge.flush();
    pipe.start();
    site.loop.run(10 * SECOND);
    pipe.alterSink("priority=root.*.trip.*");
    // The trips alone take ten seconds, and everything ninety.
    site.expectWithin(20 * SECOND, trips);
    site.deliver(5 * MINUTE);
  }

  @ParameterizedTest
  @MethodSource("settings")
  @Tag("essential")
  void bothEndsShowTheTrueLag(String sink) throws Exception {
    open(MODEM, sink);
    pipe.heartbeatEvery(10);
    pipe.start();
    site.loop.run(30 * SECOND);
    Runnable stop =
        site.loop.every(
            SECOND, () -> IntStream.range(0, 50).forEach(oven -> plant.noise(OVEN + oven, 6)));
    int heartbeats = 0;
    long[] recentMs = new long[10];
    for (int second = 0; second < 200; second++) {
      site.loop.run(SECOND);
      long lagMs = plant.lagMs(site.cloud);
      recentMs[second % recentMs.length] = lagMs;
      long highestMs = LongStream.of(recentMs).max().orElseThrow() + 10 * SECOND;
      assertThat(pipe.shownLagMs()).as("at the edge").isBetween(lagMs - 2 * SECOND, highestMs);
      Optional<SenderBacklog> shown = pipe.receiver.takeHeartbeat();
      if (shown.isPresent()) {
        heartbeats++;
        assertThat(shown.get().getSeconds() * SECOND)
            .as("at the cloud")
            .isBetween(lagMs - 10 * SECOND, highestMs);
      }
    }
    assertThat(heartbeats).isGreaterThan(15);
    assertThat(plant.lagMs(site.cloud)).isGreaterThan(MINUTE);
    stop.run();
    site.deliver(HOUR);
    assertThat(pipe.shownLagMs()).isZero();
  }

  @Test
  @Tag("essential")
  void alteringAStoppedPipeDuringAnOutageKeepsItsLag() throws Exception {
    open(MOBILE, IN_ORDER);
    plant.noise(OVEN, 10);
    site.edge.flush();
    pipe.start();
    site.loop.run(10 * MINUTE);
    pipe.link.goDown();
    pipe.stop();
    pipe.select(OVEN + ".*");
    site.edge.region(OVEN).apply(Writes.row(OVEN, "withoutClock", 1, 1));
    site.loop.run(5 * MINUTE);
    pipe.start();
    site.loop.run(SECOND);
    assertThat(pipe.shownLagMs()).isBetween(5 * MINUTE, 5 * MINUTE + 2 * SECOND);
  }

  @Test
  void aDeferralAmongLostChangesetsRepeatsNothing() throws Exception {
    startWithBacklog();
    long endMs = site.deliver(HOUR);
    for (long downAtMs = endMs - 5_200; downAtMs <= endMs; downAtMs += 500) {
      startWithBacklog();
      Runnable stop = site.loop.every(SECOND, () -> plant.noise(ALARM, 1));
      site.loop.run(downAtMs);
      pipe.link.goDown();
      site.loop.run(300);
      // The pipe defers these 80 kB before it notices the outage.
      plant.noise("root.db0.boiler", 10_000);
      stop.run();
      site.loop.run(3 * MINUTE);
      pipe.link.comeUp();
      site.deliver(HOUR);
      assertThat(pipe.receiver.contentBytes()).as("outage at %d ms", downAtMs).isLessThan(420_000);
    }
  }

  /** Starts the pipe with 320 kB in four files. */
  private void startWithBacklog() throws IOException {
    open(LIVE);
    for (int file = 0; file < 4; file++) {
      plant.noise(OVEN, 10_000);
      site.edge.flush();
    }
    pipe.start();
  }

  @Test
  @Tag("essential")
  void theFirstReportAfterARestartShowsTheLag() throws Exception {
    open(MOBILE, IN_ORDER);
    plant.noise(OVEN, 10);
    pipe.start();
    site.loop.run(MINUTE);
    pipe.link.goDown();
    plant.noise(OVEN, 1);
    site.loop.run(5 * MINUTE);
    pipe.restartSender();
    site.loop.run(1);
    assertThat(pipe.shownLagMs()).isGreaterThanOrEqualTo(5 * MINUTE);
  }

  private static List<String> devices(int databases) {
    return IntStream.range(0, databases).mapToObj(number -> "root.db" + number + ".oven").toList();
  }

  private static Stream<Arguments> combinations(List<?> firsts, List<?> seconds) {
    return sample(
        firsts.stream()
            .flatMap(first -> seconds.stream().map(second -> Arguments.of(first, second)))
            .toList());
  }

  /** The short run takes a sample that begins with the first case. */
  private static <T> Stream<T> sample(List<T> cases) {
    int stride = SimulationSize.of("link.stride", 17, 1);
    return IntStream.range(0, cases.size()).filter(i -> i % stride == 0).mapToObj(cases::get);
  }

  static Stream<String> settings() {
    return sample(List.of(BOTH, IN_ORDER, LIVE, PRIORITY));
  }
}
