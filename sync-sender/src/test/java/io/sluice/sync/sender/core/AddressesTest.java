package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Fails with each of these bugs: a named address used before the sink that works, the sink not
 * tried or what never worked tried when all are aside.
 */
class AddressesTest {
  private static final HostPort SINK = new HostPort("sink", 6667);
  private static final HostPort ONE = new HostPort("10.0.0.1", 6667);
  private static final HostPort TWO = new HostPort("10.0.0.2", 6667);
  private static final HostPort THREE = new HostPort("10.0.0.3", 6667);
  private static final List<HostPort> ALL = List.of(ONE, TWO, THREE);

  private final Addresses addresses = new Addresses(new UUID(3, 4), SINK);

  private static HostPort placeOf(UUID region, List<HostPort> named) {
    Addresses of = new Addresses(region, SINK);
    of.learn(named);
    return of.better(0).orElseThrow();
  }

  @Test
  void regionsAreSpreadEvenlyInWhateverOrderNodesAreNamed() {
    Random random = new Random(1);
    Map<HostPort, Integer> feeds = new HashMap<>();
    for (int i = 0; i < 3_000; i++) {
      UUID region = new UUID(random.nextLong(), random.nextLong());
      List<HostPort> shuffled = new ArrayList<>(ALL);
      Collections.shuffle(shuffled, random);
      HostPort place = placeOf(region, ALL);
      assertThat(placeOf(region, shuffled)).isEqualTo(place);
      feeds.merge(place, 1, Integer::sum);
    }
    assertThat(feeds.values()).allSatisfy(count -> assertThat(count).isBetween(900, 1_100));
  }

  @Test
  void consecutiveUuidsOnNeighbouringPortsAreSpreadToo() {
    List<HostPort> ports = new ArrayList<>();
    for (int port = 6667; port < 6670; port++) {
      ports.add(new HostPort("127.0.0.1", port));
    }
    Map<HostPort, Integer> feeds = new HashMap<>();
    for (int i = 0; i < 3_000; i++) {
      feeds.merge(placeOf(new UUID(0, i), ports), 1, Integer::sum);
    }
    assertThat(feeds.values()).allSatisfy(count -> assertThat(count).isBetween(900, 1_100));
  }

  @Test
  void aNodeThatComesOrGoesMovesOnlyTheRegionsOfItsOwn() {
    Random random = new Random(2);
    for (int i = 0; i < 1_000; i++) {
      UUID region = new UUID(random.nextLong(), random.nextLong());
      HostPort before = placeOf(region, List.of(ONE, TWO));
      HostPort after = placeOf(region, ALL);
      assertThat(after).isIn(before, THREE);
    }
  }

  @Test
  void theSinkIsUsedUntilANamedAddressHasAnswered() {
    addresses.learn(ALL);
    assertThat(addresses.choose(0)).isEqualTo(SINK);
    HostPort better = addresses.better(0).orElseThrow();
    addresses.answers(better);
    assertThat(addresses.choose(0)).isEqualTo(better);
    assertThat(addresses.better(0)).isEmpty();
  }

  @Test
  void whenTheOneInUseFailsTheNextIsTakenAndTheSinkBeforeWhatNeverAnswered() {
    addresses.learn(ALL);
    HostPort first = addresses.better(0).orElseThrow();
    addresses.answers(first);
    addresses.choose(0);
    addresses.leaveAside(first, 0);
    assertThat(addresses.choose(0)).isEqualTo(SINK);
    addresses.leaveAside(SINK, 0);
    HostPort second = addresses.choose(0);
    assertThat(second).isIn(ALL).isNotEqualTo(first);
  }

  @Test
  void whatIsAsideIsTriedAgainLaterAndLessOftenEachTime() {
    addresses.learn(ALL);
    HostPort first = addresses.better(0).orElseThrow();
    assertThat(addresses.leaveAside(first, 0)).isEqualTo(5_000);
    assertThat(addresses.better(4_999)).isNotEqualTo(java.util.Optional.of(first));
    assertThat(addresses.better(5_000)).contains(first);
    assertThat(addresses.leaveAside(first, 5_000)).isEqualTo(10_000);
    long waitMs = 0;
    for (int i = 0; i < 20; i++) {
      waitMs = addresses.leaveAside(first, 20_000);
    }
    assertThat(waitMs).isEqualTo(60_000);
    addresses.takesData(first);
    assertThat(addresses.leaveAside(first, 0)).as("it worked meanwhile").isEqualTo(5_000);
  }

  @Test
  void withEverythingAsideTheSinkAndWhatWorkedTakeTurns() {
    addresses.learn(ALL);
    addresses.answers(ONE);
    long now = 0;
    for (HostPort address : List.of(TWO, THREE, ONE, SINK)) {
      addresses.leaveAside(address, now++);
    }
    List<HostPort> tried = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      HostPort chosen = addresses.choose(now);
      tried.add(chosen);
      addresses.leaveAside(chosen, now++);
    }
    assertThat(tried).containsExactly(ONE, SINK, ONE, SINK);
  }

  @Test
  void aReceiverOfOneNodeIsLeftWhereItWasFound() {
    addresses.learn(List.of(ONE));
    assertThat(addresses.better(0)).isEmpty();
    addresses.leaveAside(SINK, 0);
    assertThat(addresses.choose(0)).as("better than nothing").isEqualTo(ONE);
  }

  @Test
  void aReceiverThatNamesOthersMakesTheFormerOnesForgotten() {
    addresses.learn(ALL);
    addresses.answers(THREE);
    addresses.learn(List.of(ONE, TWO));
    addresses.leaveAside(SINK, 0);
    assertThat(addresses.choose(0)).isIn(ONE, TWO);
    assertThat(addresses.size()).isEqualTo(3);
  }
}
