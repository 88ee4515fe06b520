package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SinkRouteTest {
  @ParameterizedTest
  @CsvSource({
    "10.0.0.1:6667, 10.0.0.1:6667, true",
    "10.0.0.1:6667, 10.0.0.1:6667 10.0.0.2:6668, true",
    "10.0.0.1:6667, cloud-1:6667 cloud-2:6667, true",
    "127.0.0.2:6667, 127.0.0.1:6667 127.0.0.1:6668, true",
    "192.0.2.1:6667, 10.0.0.1:6667, false",
    "192.0.2.1:16667, 10.0.0.1:6667 10.0.0.2:6667, false",
    "127.0.0.1:6717, 127.0.0.1:6667 127.0.0.1:6668, false",
    "127.0.0.1:6667, 10.0.0.1:6667 10.0.0.2:6667, false",
    "[::1]:6667, [2001:db8::1]:6667 [2001:db8::2]:6667, false"
  })
  void onlyADirectSinkLeadsToOtherAddresses(String sink, String addresses, boolean direct) {
    List<HostPort> named = Stream.of(addresses.split(" ", -1)).map(HostPort::parse).toList();

    assertThat(SinkRoute.usable(HostPort.parse(sink), named)).isEqualTo(direct ? named : List.of());
  }
}
