package io.sluice.common.sync.manage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AnswerTableTest {
  @Test
  void aLargeTableIsCutAtTheChosenEnd() throws IOException {
    var random = new Random(1);
    List<List<String>> rows =
        IntStream.range(0, 3_000)
            .mapToObj(i -> List.of(new BigInteger(400, random).toString(36)))
            .toList();
    var table = new AnswerTable(List.of("Line"), rows);
    assertThat(table.bounded(true).encode().remaining())
        .isBetween(AnswerTable.BYTES_MAX / 2, AnswerTable.BYTES_MAX);
    assertThat(AnswerTable.decode(table.bounded(true).encode().array()).rows())
        .last()
        .isEqualTo(rows.get(2_999));
    assertThat(table.bounded(false).rows()).first().isEqualTo(rows.get(0));
  }

  @Test
  void bytesThatExpandBeyondTheLimitAreRejected() throws IOException {
    var table =
        new AnswerTable(List.of("Line"), Collections.nCopies(1_000, List.of("x".repeat(1_000))));
    assertThatThrownBy(() -> AnswerTable.decode(table.encode().array()))
        .isInstanceOf(IOException.class);
    assertThat(AnswerTable.decode(table.bounded(false).encode().array()).rows())
        .hasSizeGreaterThan(200);
  }
}
