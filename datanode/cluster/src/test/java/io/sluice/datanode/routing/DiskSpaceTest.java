package io.sluice.datanode.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DiskSpaceTest {
  private final AtomicLong nowMs = new AtomicLong();
  private final AtomicLong free = new AtomicLong(100);

  private long free() throws IOException {
    if (free.get() < 0) {
      throw new IOException("no such disk");
    }
    return free.get();
  }

  @Test
  void aNearlyFullDiskIsReadOnlyUntilThereIsRoomAgain() {
    DiskSpace disk = new DiskSpace(this::free, 50, nowMs::get);
    assertThat(disk.readOnly()).isFalse();
    assertThat(disk.freeBytes()).isEqualTo(100);
    free.set(49);
    assertThat(disk.readOnly()).as("asked a moment ago").isFalse();
    nowMs.addAndGet(1_000);
    assertThat(disk.readOnly()).isTrue();
    assertThat(disk.freeBytes()).isEqualTo(49);
    free.set(-1);
    nowMs.addAndGet(1_000);
    assertThat(disk.readOnly()).as("not known: stays").isTrue();
    free.set(50);
    nowMs.addAndGet(1_000);
    assertThat(disk.readOnly()).isFalse();
  }

  @Test
  void roomIsKeptForWhatIsInMemoryAndMadeByWritingItOut() {
    DiskSpace disk = new DiskSpace(this::free, 50, nowMs::get);
    AtomicLong inMemory = new AtomicLong(60);
    disk.keepRoomFor(
        new DiskSpace.Memory() {
          @Override
          public long bytes() {
            return inMemory.get();
          }

          @Override
          public void sealSoon() {
            inMemory.set(0);
          }
        });
    assertThat(disk.refusal()).hasValueSatisfying(why -> assertThat(why).contains("nearly full"));
    nowMs.addAndGet(1_000);
    assertThat(disk.refusal()).isEmpty();
  }

  @Test
  void whatPipesHaveToSendIsNamedAndLimited() {
    DiskSpace disk = new DiskSpace(this::free, 50, nowMs::get);
    AtomicBoolean full = new AtomicBoolean(true);
    disk.limit(
        new DiskSpace.Backlog() {
          @Override
          public boolean full() {
            return full.get();
          }

          @Override
          public String text() {
            return "; pipe p";
          }
        });
    assertThat(disk.refusal()).hasValueSatisfying(why -> assertThat(why).endsWith("; pipe p"));
    full.set(false);
    nowMs.addAndGet(1_000);
    assertThat(disk.refusal()).isEmpty();
    free.set(10);
    nowMs.addAndGet(1_000);
    assertThat(disk.refusal())
        .hasValueSatisfying(why -> assertThat(why).endsWith("nearly full; pipe p"));
  }
}
