package io.sluice.sync.receiver.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.sync.frame.RowContent;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.RowDecoder;
import io.sluice.common.sync.rows.RowEncoder;
import io.sluice.common.sync.rows.RowFormat;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.sync.receiver.core.SessionEffect;
import io.sluice.sync.receiver.core.SessionEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;

/** The limits on streamed rows that wait at a receiver, and content that is malformed. */
class IncomingRowsTest {
  private static final int PART_BYTES = 32 << 10;
  private static final StoredSeries SERIES =
      new StoredSeries(
          "root.a.d", "s", false, TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZ4);
  private static final List<SeriesPoints> COLUMNS =
      List.of(new SeriesPoints(SERIES, new long[] {1, 2}, new long[] {3, 4}, 2));

  private final List<SessionEvent> events = new ArrayList<>();

  private List<Refusal> refusalsAfter(int parts, IncomingRows rows) {
    for (int i = 0; i < parts && events.isEmpty(); i++) {
      rows.receive(new Frame.RowPart(ByteBuffer.allocate(PART_BYTES)));
    }
    return events.stream().map(event -> ((SessionEvent.Failed) event).why()).toList();
  }

  @Test
  void endlessChangesetEndsItsSessionAndFreesItsMemory() {
    var memory = new RowMemory();
    int permits = memory.encodedBytes().availablePermits();
    var rows = new IncomingRows(memory, null, events::add, Opening.VERSION);
    assertThat(refusalsAfter(RowContent.UNAPPLIED_BYTES_MAX / PART_BYTES + 1, rows))
        .containsExactly(Refusal.PROTOCOL);
    rows.close();
    assertThat(memory.encodedBytes().availablePermits()).isEqualTo(permits);
  }

  @Test
  void allSessionsShareOneLimit() {
    var memory = new RowMemory(new Semaphore(3 * PART_BYTES), new Semaphore(0));
    assertThat(refusalsAfter(2, new IncomingRows(memory, null, events::add, Opening.VERSION)))
        .isEmpty();
    assertThat(refusalsAfter(2, new IncomingRows(memory, null, events::add, Opening.VERSION)))
        .containsExactly(Refusal.UNAVAILABLE);
  }

  @Test
  void rowsThatWaitForMemoryEndWithTheirSession() {
    var rows =
        new IncomingRows(
            new RowMemory(new Semaphore(0), new Semaphore(0)), null, events::add, Opening.VERSION);
    rows.split(new SessionEffect.SplitRows(7, 1, Set.of()));
    assertThat(events).isEmpty();
    rows.close();
    assertThat(events).containsExactly(new SessionEvent.NotSplit(7));
  }

  @Test
  void rowsAreDecodedAheadOnlyWhileMemoryIsPlentiful() throws IOException {
    var memory = new RowMemory();
    int permits = memory.decodedWeight().availablePermits();
    var rows = new IncomingRows(memory, null, events::add, Opening.VERSION);
    Frame.RowRange range = encode();
    rows.receive(range);
    assertThat(memory.decodedWeight().availablePermits()).isEqualTo(permits - range.weight());
    rows.close();
    assertThat(memory.decodedWeight().availablePermits()).isEqualTo(permits);

    memory.decodedWeight().acquireUninterruptibly(permits / 2);
    new IncomingRows(memory, null, events::add, Opening.VERSION).receive(encode());
    assertThat(memory.decodedWeight().availablePermits()).isEqualTo(permits / 2);
  }

  @Test
  void malformedRowsDoNotEndTheSessionBeforeTheirTurn() {
    var memory = new RowMemory();
    int permits = memory.decodedWeight().availablePermits();
    var rows = new IncomingRows(memory, null, events::add, Opening.VERSION);
    rows.receive(new Frame.RowRange(0, 1, 1, 100, ByteBuffer.wrap(new byte[] {9, 9})));
    assertThat(events).singleElement().isInstanceOf(SessionEvent.Received.class);
    assertThat(memory.decodedWeight().availablePermits()).isEqualTo(permits);
  }

  private static Frame.RowRange encode() throws IOException {
    List<RowBatch> batches = RowContent.batches(COLUMNS).orElseThrow();
    return (Frame.RowRange)
        RowContent.encode(new RowEncoder(RowFormat.VERSION_6), 0, 1, 1, batches).get(0);
  }

  @Test
  void contentIsRejectedIfItOutweighsItsAnnouncementOrIsCutShort() throws IOException {
    Frame.RowRange range = encode();
    byte[] content = new byte[range.content().remaining()];
    range.content().get(content);
    assertThat(RowContent.decode(new RowDecoder(RowFormat.VERSION_6), content, range.weight()))
        .isEqualTo(COLUMNS);
    assertThatIOException()
        .isThrownBy(
            () ->
                RowContent.decode(
                    new RowDecoder(RowFormat.VERSION_6), content, range.weight() - 1));
    assertThatIOException()
        .isThrownBy(
            () ->
                RowContent.decode(
                    new RowDecoder(RowFormat.VERSION_6),
                    Arrays.copyOf(content, content.length - 1),
                    range.weight()));
  }
}
