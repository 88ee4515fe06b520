package io.sluice.datanode.write.collision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.ClaimReq;
import io.sluice.common.rpc.ClaimResp;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.routing.ForwardingRegion;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.routing.RegionLeaders;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.thrift.TException;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;

/** Three nodes, of which one leads all regions. Each device has its own region and one series. */
class ClusterCollisionsTest {
  private final Map<String, NavigableMap<Long, Object>> stored = new ConcurrentHashMap<>();
  private final Map<String, RegionAccess> regions = new ConcurrentHashMap<>();
  private final AtomicInteger calls = new AtomicInteger();
  private volatile int leader;
  private final AtomicLong term = new AtomicLong();
  private volatile long nowMs;

  /** Runs once, when the next answer of a leader is on its way. */
  private volatile Step afterAnswer = () -> {};

  private final List<ClusterCollisions> nodes =
      IntStream.range(0, 3)
          .mapToObj(
              id ->
                  new ClusterCollisions(
                      new Collisions(1 << 20), this::read, new Leaders(id), () -> nowMs))
          .toList();

  private interface Step {
    void run() throws StatusException;
  }

  private final class Leaders implements RegionLeaders {
    private final int self;

    Leaders(int self) {
      this.self = self;
    }

    @Override
    public boolean decideCollisions() {
      return true;
    }

    @Override
    public int presumedLeader(UUID region) {
      return leader;
    }

    @Override
    public long confirmedTerm(UUID region) {
      return term.get();
    }

    @Override
    public boolean beginTenures(Map<String, Long> tenures) {
      return IntStream.range(0, nodes.size())
          .allMatch(id -> id == self || nodes.get(id).beginTenures(tenures));
    }
  }

  private final class Region implements ForwardingRegion {
    private final RegionAccess region = new FakeRegionAccess();

    @Override
    public RegionAccess region() {
      return region;
    }

    @Override
    public <T> T ask(RegionRequest<T> request) {
      var node =
          (DataNodeService.Iface)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {DataNodeService.Iface.class},
                  (proxy, method, arguments) -> {
                    calls.incrementAndGet();
                    ClaimResp answer = nodes.get(leader).claim((ClaimReq) arguments[0]);
                    Step step = afterAnswer;
                    afterAnswer = () -> {};
                    step.run();
                    return answer;
                  });
      try {
        return request.ask(node, id().toString()).value().get();
      } catch (TException e) {
        throw new AssertionError(e);
      }
    }
  }

  private NavigableMap<Long, Object> points(String device) {
    return stored.computeIfAbsent(device, first -> new ConcurrentSkipListMap<>());
  }

  private void read(List<Lookup> lookups) {
    for (Lookup lookup : lookups) {
      var points = points(lookup.device());
      lookup.setEnd(points.isEmpty() ? Long.MIN_VALUE : points.lastKey() + 1);
      points.forEach((time, value) -> lookup.add(time, name -> value));
    }
  }

  private void elect(int node) {
    leader = node;
    term.incrementAndGet();
  }

  private static SentRow row(String device, long micros, Object value) {
    return SentRow.of(
        device,
        micros / 1_000,
        (int) (micros % 1_000) * 1_000,
        List.of("v"),
        List.of(value),
        Origin.NAMED);
  }

  private static SentRow row(long micros, Object value) {
    return row("d", micros, value);
  }

  private Permit admit(int node, SentRow... rows) throws StatusException {
    return nodes
        .get(node)
        .admit(
            SentRow.byDevice(List.of(rows)),
            Collisions.AUTHORIZED,
            device -> regions.computeIfAbsent(device, first -> new Region()));
  }

  /** Returns whether the row was accepted. */
  private boolean write(int node, SentRow row) throws StatusException {
    try (var _ = admit(node, row)) {
      if (!row.collides()) {
        points(row.device()).put(row.time(), row.value(0));
      }
      return !row.collides();
    }
  }

  @Test
  void oneNodeSeesWhatAnotherIsWritingOrHasWritten() throws Exception {
    write(2, row(1_250, 0.0));
    try (var _ = admit(1, row(5_250, 1.0))) {
      assertThat(write(2, row(5_500, 2.0))).isFalse();
      points("d").put(5L, 1.0);
    }

    assertThat(write(0, row(5_000, 3.0))).isFalse();
    assertThat(write(2, row(5_250, 4.0))).isTrue();
  }

  @Test
  void manyRegionsOfOneLeaderTakeOneCall() throws Exception {
    admit(1, IntStream.range(0, 50).mapToObj(i -> row("d" + i, 250, 1.0)).toArray(SentRow[]::new))
        .close();

    assertThat(calls).hasValue(1);
  }

  @Test
  void messagesOfTwoNodesDifferAlthoughTheyHaveOneNumber() throws Exception {
    for (int node : new int[] {1, 2, 2}) {
      SentRow row = SentRow.of("d", 5, 0, List.of("v"), List.of(node), Origin.UNTIMED);
      row.setMessage(1, 0);
      write(node, row);
    }

    assertThat(points("d")).isEqualTo(Map.of(5L, 1, 6L, 2));
  }

  @Test
  void aLeaderThatReturnsReadsWhatItHasMissed() throws Exception {
    var text = new Binary(new byte[100]);
    write(1, row(1_250, text));
    elect(1);
    write(1, row(5_250, text));
    elect(0);

    assertThat(write(2, row(5_500, new Binary(new byte[101])))).isFalse();
    assertThat(write(2, row(5_250, text))).isTrue();
  }

  @Test
  void aNewLeaderWaitsForTheWritesThatItsPredecessorHasAdmitted() throws Exception {
    var second = new FutureTask<>(() -> write(2, row(5_500, 2.0)));
    try (var _ = admit(1, row(5_250, 1.0))) {
      elect(2);
      Thread thread = Thread.ofPlatform().start(second);
      await().until(() -> second.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
      points("d").put(5L, 1.0);
    }

    assertThat(second.get()).isFalse();
  }

  @Test
  void anAnswerOfTheFormerLeaderDoesNotCount() throws Exception {
    afterAnswer =
        () -> {
          elect(2);
          assertThat(write(2, row(5_500, 2.0))).isTrue();
        };

    assertThat(write(1, row(5_250, 1.0))).isFalse();
  }

  @Test
  void aFailedWriteGivesUpItsClaimWithTheNextCallOrAfterAWhile() throws Exception {
    admit(1, row(5_250, 1.0)).close();
    assertThat(write(1, row(5_500, 2.0))).isTrue();

    admit(1, row(6_250, 1.0)).close();
    assertThat(write(2, row(6_500, 2.0))).isFalse();
    nowMs = LeaderClaims.UNMENTIONED_MS_MAX + 1;
    assertThat(write(2, row(6_500, 2.0))).isTrue();
  }
}
