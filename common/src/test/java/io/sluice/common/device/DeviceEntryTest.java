package io.sluice.common.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.device.DeviceEntry.Source;
import io.sluice.common.device.DeviceEntry.State;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeviceEntryTest {
  private static DeviceEntry entry(String device, String series) {
    return new DeviceEntry(device, series, State.SILENT, Source.PLAIN, 3_000, 4_000, 0);
  }

  @Test
  void aListIsReadBack() throws IOException {
    var entries =
        List.of(entry("root.a.`Öl 1`", ""), entry("root.a.`Öl 1`", "`s.1`"), entry("root.b", ""));
    assertThat(DeviceEntry.decode(DeviceEntry.encode(entries))).isEqualTo(entries);
  }

  @Test
  void malformedNamesAreRejected() {
    for (DeviceEntry malformed :
        List.of(
            entry("", ""),
            entry("plant.m1", ""),
            entry("root.`a", ""),
            entry("root.a\0b", ""),
            entry("root.a", "b.c"),
            entry("root." + "a".repeat(1_000), ""))) {
      assertThatThrownBy(() -> DeviceEntry.decode(DeviceEntry.encode(List.of(malformed))))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void aListThatInflatesBeyondTheLimitIsRejected() {
    ByteBuffer huge = DeviceEntry.encode(Collections.nCopies(100_000, entry("root.a", "s")));
    assertThatThrownBy(() -> DeviceEntry.decode(huge)).isInstanceOf(IOException.class);
  }
}
