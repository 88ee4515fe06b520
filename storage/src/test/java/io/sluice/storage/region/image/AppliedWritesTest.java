package io.sluice.storage.region.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.image.AppliedWrites.Known;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fails with each of these bugs: a writer that was forgotten taken for a new one; a number below
 * the floor taken for new.
 */
@Tag("storage")
@Tag("essential")
class AppliedWritesTest {
  private static final UUID WRITER = WriteId.newWriter();

  private static WritePart write(UUID writer, long number) {
    return WritePart.of(new WriteId(writer, number, false), 0, 1);
  }

  /** Writes arrive in any order, and some never; an applied one must never be regarded as new. */
  @Test
  void whatWasAppliedIsKnownOrForgotten() {
    for (long seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      List<Long> order = new ArrayList<>();
      for (long number = 0; number < 4_000; number++) {
        order.add(number);
      }
      for (int from = 0; from < order.size(); from += 20) {
        Collections.shuffle(order.subList(from, from + 20), random);
      }
      int lostOneOf = 2 + random.nextInt(20);
      AppliedWrites writes = AppliedWrites.NONE;
      Set<Long> applied = new HashSet<>();
      for (long number : order) {
        assertThat(writes.of(write(WRITER, number))).isEqualTo(Known.NOT_APPLIED);
        if (random.nextInt(lostOneOf) != 0) {
          writes = writes.with(write(WRITER, number), number);
          applied.add(number);
        }
      }
      for (long number : order) {
        Known known = writes.of(write(WRITER, number));
        Known exact = applied.contains(number) ? Known.APPLIED : Known.NOT_APPLIED;
        assertThat(known).as("seed %d", seed).isIn(exact, Known.FORGOTTEN);
      }
      assertThat(writes.writers().get(WRITER).spans())
          .hasSizeLessThanOrEqualTo(AppliedWrites.SPANS_MAX);
    }
  }

  @Test
  void theWriterThatWroteLongestAgoIsForgotten() {
    AppliedWrites writes = AppliedWrites.NONE;
    List<UUID> writers = new ArrayList<>();
    for (int i = 0; i <= AppliedWrites.WRITERS_MAX; i++) {
      writers.add(WriteId.newWriter());
      writes = writes.with(write(writers.get(i), 0), i);
    }
    assertThat(writes.writers()).hasSize(AppliedWrites.WRITERS_MAX);
    assertThat(writes.of(write(writers.get(0), 0))).isEqualTo(Known.FORGOTTEN);
    assertThat(writes.of(write(writers.get(1), 0))).isEqualTo(Known.APPLIED);
  }

  @Test
  void aLargeWriteIsAppliedPartByPart() {
    WriteId large = new WriteId(WRITER, 5, false);
    AppliedWrites writes = AppliedWrites.NONE.with(WritePart.of(large, 0, 3), 1);
    assertThat(writes.of(WritePart.of(large, 0, 3))).isEqualTo(Known.APPLIED);
    assertThat(writes.of(WritePart.of(large, 1, 3))).isEqualTo(Known.NOT_APPLIED);
    writes = writes.with(WritePart.of(large, 1, 3), 2).with(WritePart.of(large, 2, 3), 3);
    writes = writes.with(write(WRITER, 6), 4);
    assertThat(writes.writers().get(WRITER).spans()).as("no gap behind it").hasSize(1);
  }

  @Test
  void aPartIsReadFromItsLogEntry() {
    WriteId write = new WriteId(WRITER, 1L << 40, true);
    for (int index = 0; index < 3; index++) {
      WritePart part = WritePart.of(write, index, 3);
      assertThat(part.callId()).isPositive();
      assertThat(WritePart.of(part.writer(), part.callId())).isEqualTo(part);
    }
    assertThat(WritePart.of(UUID.randomUUID(), 7)).as("an entry without identity").isNull();
  }
}
