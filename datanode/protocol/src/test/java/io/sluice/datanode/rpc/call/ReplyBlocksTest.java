package io.sluice.datanode.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.storage.read.QueryMemory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BinaryColumn;
import org.apache.tsfile.read.common.block.column.IntColumn;
import org.apache.tsfile.read.common.block.column.TimeColumn;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;

/** How rows are cut into replies. */
class ReplyBlocksTest {
  private static TsBlock texts(int rows, int bytesEach) {
    long[] times = new long[rows];
    Binary[] values = new Binary[rows];
    for (int i = 0; i < rows; i++) {
      times[i] = i;
      values[i] = new Binary(new byte[bytesEach]);
    }
    return new TsBlock(
        new TimeColumn(rows, times), new BinaryColumn(rows, Optional.empty(), values));
  }

  @Test
  void blocksHoldOnlyTypesOldClientsKnow() throws Exception {
    TsBlock day =
        new TsBlock(
            new TimeColumn(1, new long[] {5}),
            new IntColumn(1, Optional.empty(), new int[] {20_240_501}, TSDataType.DATE));
    ReplyBlocks reply = new ReplyBlocks(1, Reservation.uncounted());
    reply.accept(day);
    ByteBuffer old = reply.blocks().get(0);
    assertThat(old.get(old.position() + Integer.BYTES)).isEqualTo(TSDataType.INT32.getType());
  }

  @Test
  void largeRowsAreSpreadOverReplies() throws Exception {
    TsBlock left = texts(40, 2 << 20);
    List<Long> times = new ArrayList<>();
    int replies = 0;
    while (left != null) {
      ReplyBlocks reply = new ReplyBlocks(10_000, Reservation.uncounted());
      int taken;
      while (left != null && (taken = reply.accept(left)) > 0) {
        left = taken == left.getPositionCount() ? null : left.subTsBlock(taken);
      }
      long bytes = 0;
      for (ByteBuffer block : reply.blocks()) {
        bytes += block.remaining();
        TsBlock read = new TsBlockSerde().deserialize(block);
        for (int i = 0; i < read.getPositionCount(); i++) {
          times.add(read.getTimeByIndex(i));
        }
      }
      assertThat(bytes)
          .isPositive()
          .isLessThan(ReplyBlocks.BLOCK_BYTES_MAX + ReplyBlocks.FETCH_BYTES);
      replies++;
    }
    assertThat(times).hasSize(40).isSorted().doesNotHaveDuplicates();
    assertThat(replies).isGreaterThan(3);
  }

  @Test
  void aRowLargerThanAReplyIsRefused() {
    TsBlock huge = texts(2, ReplyBlocks.BLOCK_BYTES_MAX + 1);
    assertThatThrownBy(() -> new ReplyBlocks(10, Reservation.uncounted()).accept(huge))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("exceeds the maximum size of a response");
  }

  @Test
  void aReplyIsReservedBeforeItIsWrittenAndOutlastsItsQuery() throws Exception {
    var memory = new QueryMemory(new QueryMemory.Options(16 << 20, 0, 0));
    QueryMemory.Share share = memory.share();
    try (Reservation reserved = share.forReply()) {
      var reply = new ReplyBlocks(1_000, reserved);

      assertThat(reply.accept(texts(40, 1 << 20))).isEqualTo(4);
      share.close();
      assertThat(memory.usedBytes()).isGreaterThanOrEqualTo(reply.blocks().get(0).remaining());
      assertThatThrownBy(() -> new ReplyBlocks(1, reserved).accept(texts(1, 13 << 20)))
          .hasMessageContaining("dn_query_memory_bytes_max");
    }
    assertThat(memory.usedBytes()).isZero();
  }
}
