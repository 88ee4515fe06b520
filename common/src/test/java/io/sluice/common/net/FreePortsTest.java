package io.sluice.common.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  /** Fails if blocks of ports are not locked. Two instances stand for two processes. */
  @Test
  void thoseWhoLookAtTheSameTimeNeverGetTheSamePort() throws IOException {
    try (FreePorts one = new FreePorts();
        FreePorts other = new FreePorts()) {
      Set<Integer> taken = new HashSet<>();
      for (int round = 0; round < 50; round++) {
        taken.addAll(one.take(4));
        taken.addAll(other.take(3));
      }

      assertEquals(50 * 7, taken.size());
    }
  }
}
